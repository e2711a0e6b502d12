// Writes a list of Acts as a scenario. Each becomes one step, and the choices of a first boot a setting of its node.
#pragma once

#include <span>

#include "algorithms/process/fault_rules.hpp"
#include "sim/explore/move.hpp"
#include "sim/plan/plan.hpp"
#include "sim/shrink/act_shrinker.hpp"
#include "sim/trace/json_value.hpp"

namespace orrery::tools {

using trace::Json;

/// For an operation, the step's `op` is null and the caller must fill it in. REQUIRES: it is no boot.
[[nodiscard]] Json step_for(const sim::Plan& plan, const explore::Act& act);
void add_act(Json& file, const sim::Plan& plan, const explore::Act& act);

/// A scenario of the system in `original` in which only these acts happen, each as early as the rules allow.
[[nodiscard]] Json file_of_acts(const Json& original, const sim::Plan& plan, const FaultRules& rules,
                                std::span<const explore::Act> acts);
/// Boots the world of such a scenario. Throws BadScenario.
[[nodiscard]] sim::ActShrinker::Boot boot_for_acts(const Json& original, const sim::Plan& plan,
                                                   const FaultRules& rules);

}  // namespace orrery::tools
