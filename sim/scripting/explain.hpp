// Explains in words why a condition is true or false: the parts that decide it, with the values that were found.
#pragma once

#include <string>

#include "sim/scripting/evaluate.hpp"

namespace orrery::sim {

/// Why the condition is false, such as "n1.term is 3, n1 is follower", or else the condition's text. REQUIRES: the
/// condition does not hold now.
[[nodiscard]] std::string why_false(const World& world, const Plan& plan, const RunState& state,
                                    const Condition& condition, const Director::Happening& happening = {});
/// The same for a condition that is true now.
[[nodiscard]] std::string why_true(const World& world, const Plan& plan, const RunState& state,
                                   const Condition& condition, const Director::Happening& happening);

}  // namespace orrery::sim
