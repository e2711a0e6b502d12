// Parses YAML into the same document type as JSON. Every value keeps its position, for error messages.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/json_document.hpp"

namespace orrery::tools {

/// A value with one of these tags is read as an object whose only key is the tag.
inline constexpr std::string_view reset_tag = "!reset";
inline constexpr std::string_view override_tag = "!override";

/// Returns the documents of a text, at least one. Unquoted scalars are always strings, so `0022` and `yes` stay as
/// written, and `True` becomes `true`; only `null`, `~` and an empty value are null. Aliases are copied, and the
/// members of a merge key (`<<`) are added to its siblings. `file` is used only in messages. Throws BadScenario.
[[nodiscard]] std::vector<scenario::JsonValue> read_yaml(std::string file, std::string_view text);

}  // namespace orrery::tools
