// The scenario of an orrery::Test is also its fault model: the protocol may rely on whatever the scenario rules out. So
// a minimized run must be one that the scenario could produce, or it may fail on correct code. Other systems accept
// all.
#pragma once

#include "tools/engine/shrink/recorded.hpp"

namespace orrery::tools {

[[nodiscard]] bool has_own_fault_model(const sim::Plan& plan);
/// Whether the original is such a scenario. Only pass::shrink_acts may then turn it into steps.
[[nodiscard]] bool has_fixed_faults(const Recorded& original);
/// Whether the file has the original's machines, duration and bounds on faults.
[[nodiscard]] bool is_within_fault_model(const Json& file, const Recorded& original);

}  // namespace orrery::tools
