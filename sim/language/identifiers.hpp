// The syntax of names in scenarios: letters of any script, digits and _. As in XML names, a letter is any non-ASCII
// character outside a few fixed blocks of spaces, punctuation and symbols. So whether a file loads depends on neither
// the locale nor the version of Unicode.
#pragma once

#include <cstddef>
#include <string_view>

namespace orrery::sim {

/// Stands for a byte that is not part of a well-formed UTF-8 sequence.
inline constexpr char32_t replacement_character = 0xFFFD;

struct Utf8Character {
  char32_t code = replacement_character;
  std::string_view bytes;  ///< never empty

  [[nodiscard]] bool is_malformed() const { return code == replacement_character && bytes.size() == 1; }
};

/// Decodes the first character. The result points into `text`. REQUIRES: `text` is not empty.
/// This is the only UTF-8 decoder. It is not libunistring's, because the WebAssembly build lacks that library.
[[nodiscard]] Utf8Character first_character(std::string_view text);

/// Whether this is a letter, a digit or _.
[[nodiscard]] bool is_identifier_character(char32_t code);

/// The length in bytes of the run of letters, digits and _ at the start of `text`.
[[nodiscard]] std::size_t identifier_length(std::string_view text);

/// Whether all of `text` is one such run that does not start with a digit.
[[nodiscard]] bool is_identifier(std::string_view text);

}  // namespace orrery::sim
