// The faults of a scenario that `orrery new --programs` generates.
#pragma once

#include "sim/trace/json_value.hpp"
#include "tools/intercept/commands/programs_scenario.hpp"

namespace orrery::tools {

/// The scenario's `faults`. Each has a `chance`, so none has to fire: a role may never have a node.
[[nodiscard]] trace::Json default_faults(const ProgramsPlan& plan);

}  // namespace orrery::tools
