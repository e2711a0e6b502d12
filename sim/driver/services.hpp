// Collects the services of a world, and feeds their records with the operations of its workloads.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/service.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// What the records are for.
enum class ServiceUse : std::uint8_t {
  recovery,    ///< without the operations of clients that are down or partitioned now, to whom nothing is owed
  measurement  ///< with those; and an operation that had to wait for its client is asked when it was due
};

/// They are valid while the world does not change. Complexity: linear in the number of operations.
[[nodiscard]] std::vector<Service> services_of(const World& world, ServiceUse use = ServiceUse::recovery);

/// `append_to` for the type AppendTo.
[[nodiscard]] std::string kind_of_operation(std::string_view type);

}  // namespace orrery::sim
