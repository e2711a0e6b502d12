// Identifiers link a violation to the requests that caused it: if an assertion fails with `{"order": "o-17"}`, the
// requests that mention `o-17` are the ones to show.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::diagrams::requests {

using Words = std::set<std::string, std::less<>>;

/// The runs of letters, digits and underscores, with the hyphens inside them and the dots between digits. The views
/// point into `text`.
[[nodiscard]] std::vector<std::string_view> words_in(std::string_view text);

/// Whether a word has both letters and digits, as most identifiers do: `t17`, `order-003`.
[[nodiscard]] bool looks_like_identifier(std::string_view word);

/// The text with `#` for each run of digits, so that requests of one kind are equal.
[[nodiscard]] std::string without_digits(std::string_view text);

/// The words of a violation's evidence that could be identifiers, in three classes from the most to the least
/// likely: words with letters and digits, other words in quotes, and numbers. Source locations are ignored.
[[nodiscard]] std::vector<Words> identifier_candidates(std::string_view evidence);

[[nodiscard]] bool mentions_any(std::string_view text, const Words& identifiers);

/// Shortens UTF-8 text to about `size` bytes. Keeps its start, and the surroundings of the first few identifiers.
[[nodiscard]] std::string excerpt(std::string_view text, const Words& identifiers, std::size_t size);

}  // namespace orrery::diagrams::requests
