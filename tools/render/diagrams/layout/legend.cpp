// The sample of a message is an arrow, that of a point its symbol, and that of any other mark a box in its style.
#include "tools/render/diagrams/layout/legend.hpp"

#include <algorithm>
#include <map>
#include <variant>

#include "tools/render/diagrams/output/text_metrics.hpp"

namespace orrery::diagrams {

namespace {

void paint_style_sample(Canvas& canvas, Point left, Style style, Symbol symbol, const Theme& theme) {
  const Paint paint = paint_of(style, theme);
  const double right = left.x + legend_sample_width;
  if (style.tone == Tone::request || style.tone == Tone::reply)
    canvas.line({left, {right, left.y}}, {paint.line, 1.4, style.tone == Tone::reply ? "dashed" : "solid", "normal"});
  else if (symbol == Symbol::circle)
    canvas.shape("circle", {right - 3, left.y}, 6, {theme.background, paint.line, 1.2}, "", {kTextLeast, theme.ink});
  else if (symbol == Symbol::cross)
    for (const double rise : {3.0, -3.0})
      canvas.line({{right - 6, left.y - rise}, {right, left.y + rise}}, {paint.line, 1.6});
  else
    canvas.box({left.x + 4, left.y - 4, right, left.y + 4}, paint.box);
}

}  // namespace

DrawnPanel draw_legend(const std::vector<LegendEntry>& entries, double width, const Theme& theme) {
  constexpr double line_height = 12;
  constexpr double indent = legend_sample_width + 4;
  constexpr double gap = 12;
  DrawnPanel legend{.width = width};
  double x = width;
  for (const LegendEntry& entry : entries) {
    if (x + indent + text_width(entry.text, kTextLeast) > width) {
      x = 0;
      legend.height += line_height;
    }
    entry.paint_sample(legend.canvas, {x, legend.height - line_height / 2});
    legend.height -= line_height;
    for (const std::string& line : wrap_text(entry.text, width - indent, kTextLeast)) {
      legend.canvas.text({x + indent, legend.height + line_height / 2}, line,
                         {kTextLeast, theme.ink, false, Align::left});
      legend.height += line_height;
    }
    x += indent + text_width(entry.text, kTextLeast) + gap;
  }
  return legend;
}

std::vector<LegendEntry> legend_entries(Scene& scene, const Theme& theme) {
  std::map<std::string, Symbol> symbols;  // by legend
  for (const Part& part : scene.parts)
    if (const auto* const panel = std::get_if<LanePanel>(&part.panel))
      for (const PointMark& point : panel->points) symbols.emplace(point.mark.legend, point.symbol);
  std::vector<LegendEntry> entries;
  scene.visit_marks([&](const Mark& mark) {
    if (mark.legend.empty() || mark.is_hidden || std::ranges::count(entries, mark.legend, &LegendEntry::text) > 0)
      return;
    entries.push_back(
        {mark.legend, [&theme, style = mark.style, symbol = symbols[mark.legend]](Canvas& canvas, Point left) {
           paint_style_sample(canvas, left, style, symbol, theme);
         }});
  });
  return entries;
}

}  // namespace orrery::diagrams
