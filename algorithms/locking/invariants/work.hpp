// What the work of a lock may cost in messages.
#pragma once

#include <cstdint>
#include <memory>

#include "algorithms/locking/protocol/lease/options.hpp"
#include "algorithms/locking/protocol/service/lock_options.hpp"
#include "algorithms/process/message_budget.hpp"

namespace orrery::locking {

inline constexpr ClaimInfo work_claim = titled(
    "Messages are proportional to the work",
    {"lock.bounded_messages", ClaimKind::always,
     "An operation costs the few requests of its protocol, again after each retry interval, redirect or wakeup. A lock "
     "or a session costs one request per `renew` and server, and a change of a lease one message per replica."});

[[nodiscard]] std::shared_ptr<const MessageBudget> lease_budget(const NodeConfigs<LeaseConfig>& configs,
                                                                std::uint64_t clients);
/// Bounds the requests of clients. What the servers send each other is Raft's work.
[[nodiscard]] std::shared_ptr<const MessageBudget> service_budget(const NodeConfigs<LockConfig>& configs,
                                                                  LockService service, std::uint64_t clients);

}  // namespace orrery::locking
