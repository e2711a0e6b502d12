// Reads the entries of `show` from a scenario's key `draw`. They are the subject of the run's summary as well as of its
// diagram. Errors are BadInput, and start with `place` or `prefix`, such as `crash.json: draw.`.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/load.hpp"

namespace orrery::tools {

/// The scenario's `draw.show`, checked.
[[nodiscard]] std::vector<std::string> entries_of(const scenario::Scenario& scenario);
/// Throws for an entry that is not well formed.
void check_entries(const std::vector<std::string>& entries, const std::string& prefix);

/// The text of a string or a number.
[[nodiscard]] std::string single_word(const std::string& place, const scenario::JsonValue& value);
/// A single value, the items of a list, or the members of an object as KEY=VALUE.
[[nodiscard]] std::vector<std::string> listed_words(const std::string& place, const scenario::JsonValue& value);
[[nodiscard]] bool is_one_line_of_utf8(std::string_view text);

}  // namespace orrery::tools
