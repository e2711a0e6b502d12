// Splits the text of an unmodified binary into words that could identify something, such as `o-17` or `10.0.0.1`.
#pragma once

#include <string_view>
#include <vector>

namespace orrery::diagrams {

/// The runs of letters, digits and underscores, with the hyphens inside them and the dots between digits. The views
/// point into `text`.
[[nodiscard]] std::vector<std::string_view> words_in(std::string_view text);

/// Whether a word has both letters and digits, as most identifiers do: `t17`, `order-003`.
[[nodiscard]] bool looks_like_identifier(std::string_view word);

/// Whether a word has only digits and dots.
[[nodiscard]] bool looks_like_number(std::string_view word);

}  // namespace orrery::diagrams
