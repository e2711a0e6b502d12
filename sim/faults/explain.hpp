// Explain: why a condition holds or does not, in words: the parts of it that decide, with the values that were found.
#pragma once

#include <string>

#include "sim/faults/evaluate.hpp"

namespace orrery::sim {

/// "n1.term is 3, n1 is follower"; the text of the condition where there is nothing better to say. REQUIRES: the
/// condition does not hold now.
[[nodiscard]] std::string why_false(const World& world, const Plan& plan, const RunState& state,
                                    const Condition& condition, const Director::Happening& happening = {});
/// The same of one that holds now.
[[nodiscard]] std::string why_true(const World& world, const Plan& plan, const RunState& state,
                                   const Condition& condition, const Director::Happening& happening);

}  // namespace orrery::sim
