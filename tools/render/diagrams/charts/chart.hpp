// The two layouts of a ChartPanel, without its key, and the symbols that they share with the key.
#pragma once

#include "tools/render/diagrams/layout/panel_area.hpp"

namespace orrery::diagrams {

inline constexpr double chart_marker_size = 6.5;

[[nodiscard]] DrawnPanel draw_curves(const ChartPanel& chart, const PanelArea& area);
[[nodiscard]] std::vector<DrawnPanel> draw_bars(const ChartPanel& chart, const PanelArea& area);

[[nodiscard]] LineStyle series_line(const ChartSeries& series, const Theme& theme);
void paint_series_marker(Canvas& canvas, Point at, const ChartSeries& series, const Theme& theme,
                         std::string_view tooltip = {});
/// Horizontal or vertical. Returns the space that it takes.
Rect paint_whisker(Canvas& canvas, const Color& color, Point mean, Point p99, Point max);

}  // namespace orrery::diagrams
