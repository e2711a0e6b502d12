// Workload measures: what a run's history says of how well a workload was served: how long operations took, how long
// nobody was answered, which share ended ok, how often clients asked again, and which writes were lost.
#pragma once

#include <map>
#include <string>

#include "sim/measure/statistics.hpp"
#include "sim/plan/plan.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// By name: latency, goodput and unavailability, and those that the plan expects or draws. REQUIRES: the world keeps
/// its history. Complexity: operations for each name; what a system says of lost writes is its own.
[[nodiscard]] std::map<std::string, Measurement> workload_measures(const Plan& plan, const World& world,
                                                                   const Chunked<Duration>& fault_starts);

}  // namespace orrery::sim
