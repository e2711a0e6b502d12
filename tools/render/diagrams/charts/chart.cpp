// Series differ in color, marker and dashes, so that they can be told apart in gray too.
#include "tools/render/diagrams/charts/chart.hpp"

#include <algorithm>
#include <array>

#include "tools/render/diagrams/layout/legend.hpp"

namespace orrery::diagrams {

namespace {

void paint_series_sample(Canvas& canvas, Point left, const ChartSeries& series, bool is_bar, const Theme& theme) {
  const Point right{left.x + legend_sample_width, left.y};
  if (is_bar) return canvas.box({left.x, left.y - 4, right.x, left.y + 4}, paint_of(series.mark.style, theme).box);
  if (series.form != ChartSeries::Form::circles) canvas.line({left, right}, series_line(series, theme));
  paint_series_marker(canvas, {(left.x + right.x) / 2, left.y}, series, theme);
}

DrawnPanel draw_chart_key(const ChartPanel& chart, const PanelArea& area) {
  std::vector<LegendEntry> entries;
  for (const ChartSeries& series : chart.series)
    if (!series.mark.text.empty() && std::ranges::count(entries, series.mark.text, &LegendEntry::text) == 0)
      entries.push_back({series.mark.text, [&](Canvas& canvas, Point left) {
                           paint_series_sample(canvas, left, series, chart.has_bars, area.theme);
                         }});
  if (!chart.whisker_key.empty())
    entries.push_back(
        {chart.whisker_key, [&](Canvas& canvas, Point left) {
           paint_whisker(canvas, area.theme.ink, left, {left.x + 11, left.y}, {left.x + legend_sample_width, left.y});
         }});
  return draw_legend(entries, area.width, area.theme);
}

}  // namespace

LineStyle series_line(const ChartSeries& series, const Theme& theme) {
  constexpr std::array dashes{"solid", "dashed", "dotted"};
  return {paint_of(series.mark.style, theme).line, 1.8, dashes.at(series.mark.style.variant % dashes.size())};
}

void paint_series_marker(Canvas& canvas, Point at, const ChartSeries& series, const Theme& theme,
                         std::string_view tooltip) {
  constexpr std::array shapes{"circle", "box", "diamond", "triangle"};
  const Color color = paint_of(series.mark.style, theme).line;
  const std::size_t shape = series.mark.style.variant % shapes.size();
  if (series.form == ChartSeries::Form::circles)
    canvas.shape("circle", at, chart_marker_size + 1, {theme.background, color, 1.5}, "", {kTextLeast, color}, tooltip);
  if (series.form == ChartSeries::Form::line_with_markers)
    canvas.shape(shapes.at(shape), at, chart_marker_size + (shape < 2 ? 0 : 2.5), {color, theme.background, 0.6}, "",
                 {kTextLeast, color}, tooltip);
}

Rect paint_whisker(Canvas& canvas, const Color& color, Point mean, Point p99, Point max) {
  const Point cap = mean.x == max.x ? Point{4, 0} : Point{0, 4};
  const auto paint_section = [&](Point from, Point to, double scale, const LineStyle& style) {
    canvas.line({from, to}, style);
    canvas.line({{to.x - cap.x * scale, to.y - cap.y * scale}, {to.x + cap.x * scale, to.y + cap.y * scale}},
                {color, 1.2});
  };
  paint_section(mean, p99, 1, {color, 1.4});
  if ((max.x - p99.x) + (p99.y - max.y) > 0.5) paint_section(p99, max, 0.5, {color, 0.6, "dotted"});
  return {mean.x - cap.x, max.y - cap.y - 1, max.x + cap.x + 1, mean.y + cap.y};
}

std::vector<DrawnPanel> draw_panel(const ChartPanel& panel, const PanelArea& area) {
  const DrawnPanel key = draw_chart_key(panel, area);
  const PanelArea plot{area.width, area.height - area.reserved - key.height, 0, area.theme, area.options};
  std::vector<DrawnPanel> pages = panel.has_bars ? draw_bars(panel, plot) : std::vector{draw_curves(panel, plot)};
  for (DrawnPanel& page : pages) {
    page.canvas.add(key.canvas, {0, page.height});
    page.height += key.height;
    page.alt = panel.description;
  }
  return pages;
}

}  // namespace orrery::diagrams
