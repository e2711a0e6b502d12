// Collects the services of a world, and feeds their records with the operations of its workloads.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/service.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// They are valid while the world does not change. Complexity: linear in the number of operations.
[[nodiscard]] std::vector<Service> services_of(const World& world);

/// `append_to` for the type AppendTo.
[[nodiscard]] std::string kind_of_operation(std::string_view type);

}  // namespace orrery::sim
