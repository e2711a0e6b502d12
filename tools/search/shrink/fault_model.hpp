// The scenario of an orrery::Test is also its fault model: the protocol may rely on whatever the scenario rules out. So
// a minimized run must be one that the scenario could produce, or it may fail on correct code. Other systems accept
// all.
#pragma once

#include "tools/search/shrink/recorded.hpp"

namespace orrery::tools {

[[nodiscard]] bool has_own_fault_model(const sim::Plan& plan);
/// In a list of steps any message or timer can be late, and any node can crash and stay down.
[[nodiscard]] bool fault_model_allows_steps(const Recorded& original);
/// Whether the file, which fails at this time, has the original's machines, duration and bounds on faults, and only its
/// kinds of step.
[[nodiscard]] bool is_within_fault_model(const Json& file, Duration fails_at, const Recorded& original);

}  // namespace orrery::tools
