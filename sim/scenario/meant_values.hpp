// "Did you mean" suggestions for nodes, links, messages and numbers in other notations ("n1,n2 | n3", "10%"). Used only
// for values that failed to parse.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sim/scenario/json_document.hpp"
#include "sim/scenario/vocabulary.hpp"

namespace orrery::scenario {

/// An action's target, rewritten as members in this format: `"cut": "[n1,n2]<->[n3]"`. Returns nullopt if the value is
/// already valid or cannot be guessed.
[[nodiscard]] std::optional<std::string> meant_whom(sim::FaultTarget whom, std::string_view verb,
                                                    const JsonValue& value);

/// A hint on how to write a value where a number is expected, such as 3 without quotes, or 10% as 0.1; empty if there
/// is no good guess. `share`: the number is a fraction from 0 to 1.
[[nodiscard]] std::string meant_number(const JsonValue& value, bool share);

}  // namespace orrery::scenario
