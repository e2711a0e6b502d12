// The properties of Unicode text that layout needs. They come from libunistring. In WebAssembly, which lacks it, widths
// are guessed from a character's block, and text without spaces is broken wherever a line is full.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace orrery::diagrams {

enum class CharacterWidth : std::uint8_t {
  zero,    ///< combining marks and joiners
  narrow,  ///< the letters of alphabets
  wide,    ///< a full em: Chinese, Japanese and Korean (UAX #11)
};

[[nodiscard]] CharacterWidth character_width(char32_t code);

enum class TextBoundary : std::uint8_t {
  inside,    ///< inside a character, or between a letter and its marks
  grapheme,  ///< between two characters as a reader counts them (UAX #29)
  line,      ///< the same, and a line may break here (UAX #14)
};

/// The boundary before each byte of UTF-8 text. O(length).
[[nodiscard]] std::vector<TextBoundary> text_boundaries(std::string_view text);

}  // namespace orrery::diagrams
