// Identifiers link a violation to the requests that caused it: if an assertion fails with `{"order": "o-17"}`, the
// requests that mention `o-17` are the ones to show.
#pragma once

#include <cstddef>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/render/events/identifier_words.hpp"

namespace orrery::diagrams::requests {

using Words = std::set<std::string, std::less<>>;

/// The text with `#` for each run of digits, so that requests of one kind are equal.
[[nodiscard]] std::string without_digits(std::string_view text);

/// The words of the keys that a violation cites, in three classes from the most to the least likely to identify a
/// request: words with letters and digits, other words, and numbers.
[[nodiscard]] std::vector<Words> identifier_candidates(std::span<const std::string> keys);

[[nodiscard]] bool mentions_any(std::string_view text, const Words& identifiers);

/// Shortens UTF-8 text to about `size` bytes. Keeps its start, and the surroundings of the first few identifiers.
[[nodiscard]] std::string excerpt(std::string_view text, const Words& identifiers, std::size_t size);

}  // namespace orrery::diagrams::requests
