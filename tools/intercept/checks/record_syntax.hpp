// The notations in which loggers wrap a record. Nothing here knows what records mean.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/trace/json_value.hpp"

namespace orrery::programs {

/// The text as valid UTF-8, without the escape sequences of terminals and without carriage returns.
[[nodiscard]] std::string without_colors(std::string_view text);

/// How many more braces the text opens than it closes, outside of strings.
[[nodiscard]] int open_braces(std::string_view text);

// These two remove what they read from the front of `text`. If they return nothing, it is unchanged.
/// A JSON object. NaN and Infinity, which Python prints, become strings.
[[nodiscard]] std::optional<trace::Json> take_object(std::string_view& text);
/// The content of a string in double quotes.
[[nodiscard]] std::optional<std::string> take_quoted(std::string_view& text);

/// The words `key=value` of a line as an object. A value that is valid JSON keeps its type.
[[nodiscard]] trace::Json logfmt_fields(std::string_view line);

/// The first word of each value that `key` has in any notation: `'key': 'word'`, `key=word`, `:key=>"word"`.
[[nodiscard]] std::vector<std::string_view> words_of_key(std::string_view text, std::string_view key);

}  // namespace orrery::programs
