// The result of a run, from its world as that has ended: for whoever has turned the crank.
#pragma once

#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// `ending` has what the world does not know: the seed, how it ended unless by a violation, and the questions.
/// REQUIRES: the director of the world is that of the plan.
[[nodiscard]] RunResult result_of(const Plan& plan, const World& world, RunResult ending);

}  // namespace orrery::sim
