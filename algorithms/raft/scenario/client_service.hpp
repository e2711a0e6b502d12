// The service behind raft.progress, for the systems whose workloads use Raft directly.
#pragma once

#include <cstdint>
#include <functional>
#include <utility>

#include "algorithms/process/service.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::raft {

/// With more clients than `sessions_max`, they evict each other's sessions, which fails their operations.
[[nodiscard]] inline std::function<Service(const WorldView&, Duration)> client_service(const SystemSetup& setup,
                                                                                       std::uint64_t sessions_max) {
  using enum Service::Role;
  Service::Workloads workloads{{"membership", disruptive}, {"transactions", conflicting}};
  if (sessions_max > 0 && sessions_max < setup.clients.size())
    for (const char* const kind : {"kv", "redis", "transactions"}) workloads[kind] = competing;
  return [workloads = std::move(workloads)](const WorldView&, Duration) {
    return Service{.property = "raft.progress", .has_own_condition = true, .workloads = workloads};
  };
}

}  // namespace orrery::raft
