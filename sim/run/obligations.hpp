// What a scenario asks for, and what one run has done about it. A pass is earned: each fault, kind of operation, limit
// and named property is an obligation, and only a count above zero meets it. A run draws no conclusion from that,
// because another run may meet what this one did not. The tally (tools/engine/verdict/tally.hpp) adds the counts.
#pragma once

#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// Fills `result.remarks` with the obligations, the evidence and the warnings of a run that has ended. REQUIRES: the
/// rest of `result` is complete.
void collect_obligations(const Plan& plan, const World& world, RunResult& result);

}  // namespace orrery::sim
