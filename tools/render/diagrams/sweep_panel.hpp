// The panels of a sweep's chart, one for each statistic: curves where a quantity goes along the page, bars where names
// do. What both share is here too: how a series looks, how spread is drawn, and what a panel tells of itself.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tools/render/diagrams/canvas.hpp"
#include "tools/render/diagrams/geometry.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/sweep_axes.hpp"
#include "tools/render/diagrams/theme.hpp"
#include "tools/render/diagrams/view.hpp"

namespace orrery::diagrams {

inline constexpr double kFigureSize = 8.5;  // of the letters of figures and of ticks
inline constexpr double kMarkerSize = 6.5;

// What stands above a chart of results: the scenario, and which runs it is of.
[[nodiscard]] Heading sweep_heading(const SweepResults& results, const ViewOptions& options);

struct PanelNotes {
  std::vector<Rect> whiskers;  // the room that they take
  std::size_t left_out = 0;    // figures for whose words there was no room
};

// Where panels are painted, and of what.
struct PanelFrame {
  const SweepResults& results;
  const SweepAxes& axes;
  const Theme& theme;
  bool tight = false;  // bars as close as their figures can be read
};

// One panel, of curves or of bars.
class SweepPanel {
 protected:
  SweepPanel(Canvas& canvas, const PanelFrame& frame, const SweepStatistic& statistic, const Rect& area)
      : canvas_(canvas), frame_(frame), statistic_(statistic), scale_(figure_scale(statistic)), area_(area) {}

  // The title, at the top left of the area.
  void paint_title();
  void write(Point at, const std::string& text, const Color& color, Align align) {
    canvas_.text(at, text, {kFigureSize, color, false, align});
  }
  // Null: nothing was measured there.
  [[nodiscard]] const SweepFigure* figure_at(std::size_t series, std::size_t value) const;
  // "ring, algorithm 8: 1.25, p99 1.3, max 2".
  [[nodiscard]] std::string tooltip(std::size_t series, std::size_t value, const SweepFigure& figure) const;
  // Of a length that stands for all of the scale.
  [[nodiscard]] double part_of(double length, std::int64_t figure) const {
    return length * static_cast<double>(std::max<std::int64_t>(figure, 0)) / static_cast<double>(scale_.top);
  }

  Canvas& canvas_;
  const PanelFrame& frame_;
  const SweepStatistic& statistic_;
  FigureScale scale_;
  Rect area_;
  PanelNotes notes_;
};
inline constexpr double kPanelTitle = 28;  // the height of a title

// Within `area`, title and axes included.
PanelNotes paint_curves(Canvas& canvas, const PanelFrame& frame, const SweepStatistic& statistic, const Rect& area);
PanelNotes paint_bars(Canvas& canvas, const PanelFrame& frame, const SweepStatistic& statistic, const Rect& area);

// What a panel as wide as this needs beside the height of its plot; and all that one of bars needs.
[[nodiscard]] double curves_extra_height(const SweepAxes& axes, double width);
[[nodiscard]] double bars_height(const SweepAxes& axes, bool tight);

// The line, marker or bar of a series, as a sample for the legend.
void paint_series_sample(Canvas& canvas, const Theme& theme, Point at, std::size_t series, bool named);

[[nodiscard]] LineStyle series_line(const Theme& theme, std::size_t series);
void paint_marker(Canvas& canvas, const Theme& theme, Point at, std::size_t series, const std::string& tooltip);

// From the mean to the 99th percentile, and on to the greatest. The three lie on one line along the page or up it.
// Returns the room that it takes.
struct Whisker {
  Point mean, p99, most;
};
Rect paint_whisker(Canvas& canvas, const Color& color, const Whisker& whisker);
// Whether the figure has one.
[[nodiscard]] bool has_spread(const SweepFigure& figure);

}  // namespace orrery::diagrams
