// A run ends at its first violation, which hides any later one. Excluding that property lets the run go on, and changes
// nothing before the violation.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "sim/plan/plan.hpp"

namespace orrery::campaign {

void ignore_property(sim::Plan& plan, const std::string& property);

/// Whether unmodified binaries are worth watching after this failure: it is a rule of state records. After an exit or a
/// failed job they are not.
[[nodiscard]] bool can_go_past(std::string_view property);

/// The command-line option that excludes these properties.
[[nodiscard]] std::string option_to_go_past(const std::set<std::string>& properties);

}  // namespace orrery::campaign
