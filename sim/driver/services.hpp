// Collects the services of a world, and feeds their records with the operations of its workloads.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/service.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// What the records are for.
enum class ServiceUse : std::uint8_t {
  recovery,    ///< without the operations of clients that are down or partitioned now, to whom nothing is owed
  measurement  ///< with those and with the ones that never began; each is asked when it was due
};

/// They are valid while the world does not change. Complexity: linear in the number of operations.
[[nodiscard]] std::vector<Service> services_of(const World& world, ServiceUse use = ServiceUse::recovery);

/// A sentence about a client of the service with this property that falls further behind its `rate` throughout the
/// second half of the time since the faults. Nothing if there is none.
[[nodiscard]] std::optional<std::string> growing_backlog(const World& world, std::string_view property);

/// `append_to` for the type AppendTo.
[[nodiscard]] std::string kind_of_operation(std::string_view type);

}  // namespace orrery::sim
