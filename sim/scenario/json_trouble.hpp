// JSON trouble: what is wrong with a text that is no JSON, in the words of somebody who wants to mend it: what does not
// fit, where it stands, and what was probably forgotten.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/source_text.hpp"

namespace orrery::scenario {

struct JsonTrouble {
  Place place;
  std::string message;  // without a full stop
  bool cut = false;     // the text ends within its value, as that of a file that was copied in part
};

/// What no JSON has where it stands in the text, up to the first thing that leaves open how to read on; at most 20.
/// Nothing if the grammar has no fault to find. REQUIRES: the text is UTF-8. O(n).
[[nodiscard]] std::vector<JsonTrouble> json_troubles(std::string_view text);
/// The first of them.
[[nodiscard]] std::optional<JsonTrouble> json_trouble(std::string_view text);

/// Why a file that a program wrote is no JSON, in a few words with the line: `the file was cut off (line 3)`.
[[nodiscard]] std::string why_no_json(std::string_view text);

}  // namespace orrery::scenario
