// The advance widths of Adobe's Helvetica (AFM, thousandths of the size), for the printable ASCII characters.
#include "tools/render/diagrams/output/text_metrics.hpp"

#include <algorithm>
#include <array>
#include <cstdint>

#include "sim/language/identifiers.hpp"
#include "sim/language/words.hpp"
#include "tools/render/diagrams/output/unicode.hpp"

namespace orrery::diagrams {
namespace {

constexpr std::array<int, 95> kAdvance{
    278,  278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278,  // space to /
    556,  556, 556, 556, 556, 556, 556, 556, 556, 556, 278, 278, 584, 584, 584, 556,  // 0 to ?
    1015, 667, 667, 722, 722, 667, 611, 778, 722, 278, 500, 667, 556, 833, 722, 778,  // @ to O
    667,  778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 278, 278, 278, 469, 556,  // P to _
    333,  556, 556, 500, 556, 556, 278, 556, 556, 222, 222, 500, 222, 833, 556, 556,  // ` to o
    556,  556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334, 260, 334, 584};      // p to ~
constexpr int kAdvanceBeyondAscii = 900;
constexpr int kAdvanceOfEm = 1000;
constexpr double kBoldFactor = 1.07;

[[nodiscard]] int advance_of(const sim::Utf8Character& character) {
  if (character.code >= U' ' && character.code <= U'~') return kAdvance[character.code - U' '];
  if (character.bytes.size() == 1) return sim::begins_character(character.bytes.front()) ? kAdvanceBeyondAscii : 0;
  const CharacterWidth width = character_width(character.code);
  if (width == CharacterWidth::zero) return 0;
  return width == CharacterWidth::wide ? kAdvanceOfEm : kAdvanceBeyondAscii;
}

[[nodiscard]] double advance_in_points(std::int64_t advance, double size, bool bold) {
  return static_cast<double>(advance) * size / kAdvanceOfEm * (bold ? kBoldFactor : 1.0);
}

// The length in bytes of the longest prefix of whole characters that is at most `width` points wide.
[[nodiscard]] std::size_t fitting_length(std::string_view text, double width, double size, bool bold) {
  std::size_t length = 0;
  for (std::int64_t advance = 0; length < text.size();) {
    const sim::Utf8Character next = sim::first_character(text.substr(length));
    advance += advance_of(next);
    if (advance_in_points(advance, size, bold) > width) break;
    length += next.bytes.size();
  }
  return length;
}

// Unicode's boundaries, except that ASCII text breaks at all spaces and nowhere else, so that `n1->n2` stays whole.
[[nodiscard]] std::vector<TextBoundary> wrapping_boundaries(std::string_view text) {
  const auto is_ascii = [](char byte) { return static_cast<unsigned char>(byte) <= '~'; };
  std::vector<TextBoundary> boundaries = text_boundaries(text);
  for (std::size_t at = 1; at < text.size(); ++at) {
    if (text[at] == ' ')
      boundaries[at] = TextBoundary::line;
    else if (is_ascii(text[at - 1]) && is_ascii(text[at]))
      boundaries[at] = TextBoundary::grapheme;
  }
  return boundaries;
}

// Where the line that starts at `begin` ends, if the text fits up to `limit`. It has at least one grapheme.
[[nodiscard]] std::size_t wrapped_line_end(const std::vector<TextBoundary>& boundaries, std::size_t begin,
                                           std::size_t limit) {
  if (limit == boundaries.size()) return limit;
  for (const TextBoundary wanted : {TextBoundary::line, TextBoundary::grapheme})
    for (std::size_t end = limit; end > begin; --end)
      if (boundaries[end] == wanted) return end;
  std::size_t end = begin + 1;
  while (end < boundaries.size() && boundaries[end] == TextBoundary::inside) ++end;
  return end;
}

[[nodiscard]] std::string with_single_spaces(std::string_view text) {
  std::string result;
  for (const std::string_view word : sim::words_in(text)) result.append(result.empty() ? "" : " ").append(word);
  return result;
}

void wrap_paragraph(std::string_view text, double width, double size, std::vector<std::string>& lines) {
  const std::vector<TextBoundary> boundaries = wrapping_boundaries(text);
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t limit = begin + fitting_length(text.substr(begin), width, size, false);
    const std::size_t end = wrapped_line_end(boundaries, begin, limit);
    lines.emplace_back(sim::trimmed(text.substr(begin, end - begin)));
    begin = text.find_first_not_of(' ', end);
  }
}

}  // namespace

double text_width(std::string_view text, double size, bool bold) {
  std::int64_t advance = 0;
  while (!text.empty()) {
    const sim::Utf8Character next = sim::first_character(text);
    advance += advance_of(next);
    text.remove_prefix(next.bytes.size());
  }
  return advance_in_points(advance, size, bold);
}

std::string fit_text(std::string_view text, double width, double size, bool bold) {
  if (fitting_length(text, width, size, bold) == text.size()) return std::string(text);
  static constexpr std::string_view kEllipsis = "\xE2\x80\xA6";
  std::size_t length = fitting_length(text, width - text_width(kEllipsis, size, bold), size, bold);
  while (length > 0 && text[length - 1] == ' ') --length;
  return std::string(text.substr(0, length)) + std::string(kEllipsis);
}

std::vector<std::string> wrap_text(const std::string& text, double width, double size) {
  std::vector<std::string> lines;
  for (const std::string_view paragraph : sim::parts_of(text, '\n'))
    wrap_paragraph(with_single_spaces(paragraph), width, size, lines);
  return lines;
}

}  // namespace orrery::diagrams
