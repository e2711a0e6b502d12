// The encoding is always given to libunistring, so the locale has no effect.
#include "tools/render/diagrams/output/unicode.hpp"

#ifndef __EMSCRIPTEN__
#include <unigbrk.h>
#include <unilbrk.h>
#include <uniwidth.h>
#else
#include "sim/language/words.hpp"
#endif

namespace orrery::diagrams {

#ifndef __EMSCRIPTEN__

CharacterWidth character_width(char32_t code) {
  const int columns = uc_width(code, "UTF-8");
  if (columns == 0) return CharacterWidth::zero;
  return columns == 2 ? CharacterWidth::wide : CharacterWidth::narrow;
}

std::vector<TextBoundary> text_boundaries(std::string_view text) {
  const std::vector<std::uint8_t> bytes(text.begin(), text.end());
  std::vector<char> graphemes(bytes.size());
  std::vector<char> lines(bytes.size());
  u8_grapheme_breaks(bytes.data(), bytes.size(), graphemes.data());
  u8_possible_linebreaks(bytes.data(), bytes.size(), "UTF-8", lines.data());
  std::vector<TextBoundary> boundaries(bytes.size(), TextBoundary::inside);
  for (std::size_t at = 0; at < bytes.size(); ++at)
    if (graphemes[at] != 0)
      boundaries[at] = lines[at] == UC_BREAK_POSSIBLE ? TextBoundary::line : TextBoundary::grapheme;
  return boundaries;
}

#else

CharacterWidth character_width(char32_t code) {
  constexpr char32_t first_cjk_code = 0x2E80;
  return code >= first_cjk_code ? CharacterWidth::wide : CharacterWidth::narrow;
}

std::vector<TextBoundary> text_boundaries(std::string_view text) {
  std::vector<TextBoundary> boundaries;
  boundaries.reserve(text.size());
  for (const char byte : text)
    boundaries.push_back(sim::begins_character(byte) ? TextBoundary::grapheme : TextBoundary::inside);
  return boundaries;
}

#endif

}  // namespace orrery::diagrams
