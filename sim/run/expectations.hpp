// Expectations: whether a run ended as its scenario said it would.
#pragma once

#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"
#include "sim/scripting/evaluate.hpp"

namespace orrery::sim {

/// One line for each thing expected; the first is always the outcome. Figures over all runs are judged only if the plan
/// has no more than this one, and never had.
[[nodiscard]] std::vector<ExpectationReport> judge_expectations(const Plan& plan, const RunResult& result,
                                                                const Evaluator& at_end);

}  // namespace orrery::sim
