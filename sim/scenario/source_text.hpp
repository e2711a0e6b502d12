// Source text: where the tokens of a JSON text stand. Follows a parser that has already checked the grammar, so it only
// needs to know where a token ends.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace orrery::scenario {

/// What some editors write before a text in UTF-8.
inline constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";

/// Where something begins: line and column from 1, the column in characters.
struct Place {
  std::uint32_t line = 0;
  std::uint32_t column = 0;
  friend bool operator==(const Place&, const Place&) = default;
};

/// One brace, bracket, string, number or word, as written.
struct SourceToken {
  std::string_view source;
  Place place;
};

/// Moves through a JSON text token by token, over blanks, commas, colons and a byte order mark.
class SourceCursor {
 public:
  explicit SourceCursor(std::string_view text);

  /// Nothing but blanks is left.
  [[nodiscard]] bool at_end();
  /// The next token. REQUIRES: the text up to its end is valid JSON.
  SourceToken next();
  /// The place of any byte of the text; the end of the text for one beyond it. O(n).
  [[nodiscard]] Place place_of_byte(std::size_t byte) const;

 private:
  void advance(std::size_t bytes);
  void skip_between();

  std::string_view text_;
  std::size_t at_ = 0;
  Place place_{1, 1};
};

/// The first byte that is not part of a well-formed UTF-8 character (Unicode 15, table 3-7).
[[nodiscard]] std::optional<std::size_t> first_invalid_utf8(std::string_view text);

/// Appends a code point in UTF-8. An unpaired surrogate is encoded too, so that different escapes stay different.
void append_utf8(std::string& text, std::uint32_t character);

}  // namespace orrery::scenario
