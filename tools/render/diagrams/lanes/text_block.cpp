// Wrapping is balanced: a block is as narrow as its number of lines allows, so no line holds a single leftover word.
#include "tools/render/diagrams/lanes/text_block.hpp"

#include <algorithm>

#include "sim/language/words.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"

namespace orrery::diagrams::lane_engine {

namespace {

constexpr double word_width_max = 130;  // a longer word continues on the next line

double widest(const auto& texts, double size, bool is_bold) {
  double width = 0;
  for (const auto& text : texts) width = std::max(width, text_width(text, size, is_bold));
  return width;
}

std::vector<std::string> balanced_lines(const std::string& text, double width, double size) {
  constexpr double step = 8;
  constexpr std::size_t balanced_max = 3;
  const double word = std::min(widest(sim::words_in(text), size, false), word_width_max) + 0.1;
  std::vector<std::string> lines = wrap_text(text, std::max(width, word), size);
  while (lines.size() > 1 && lines.size() <= balanced_max) {
    width = std::min(width, widest(lines, size, false)) - step;
    if (width < word) break;
    std::vector<std::string> narrower = wrap_text(text, width, size);
    if (narrower.size() > lines.size()) break;
    lines = std::move(narrower);
  }
  return lines;
}

}  // namespace

TextLook look_of(const Mark& mark) { return {.is_bold = mark.is_highlighted}; }

TextLook look_of(const PointMark& point) {
  if (point.symbol == Symbol::pill) return {Backing::pill, true};
  if (point.mark.style.tone == Tone::note) return {Backing::note, point.mark.is_highlighted};
  return {.is_bold = point.mark.is_highlighted || point.mark.style.tone == Tone::harm};
}

TextBlock text_block(const std::string& text, TextLook look, double width) {
  const bool is_boxed = look.backing != Backing::page;
  const double padding = is_boxed ? 8 : 2;
  const double stretch = text_width("n", look.size, look.is_bold) / text_width("n", look.size);
  TextBlock block{balanced_lines(text, (width - padding) / stretch + 0.01, look.size), look};
  if (block.lines.empty()) return block;
  block.width = widest(block.lines, look.size, look.is_bold) + padding;
  block.height = label_line * static_cast<double>(block.lines.size()) + (is_boxed ? 1 : 0);
  return block;
}

}  // namespace orrery::diagrams::lane_engine
