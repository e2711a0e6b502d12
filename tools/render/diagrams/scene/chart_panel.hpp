// A chart of statistics: curves over an axis, or bars for a list of names. The view applies its scales, so each value
// here is a fraction of its axis.
#pragma once

#include <optional>
#include <vector>

#include "tools/render/diagrams/scene/mark.hpp"

namespace orrery::diagrams {

struct ChartAxis {
  struct Tick {
    double at = 0;
    Mark mark{};
  };
  std::vector<Tick> ticks{};
  Mark title{};
};

struct ChartPoint {
  struct Whisker {
    double p99 = 0, max = 0;
  };
  double x = 0;
  std::optional<double> y{};  ///< nullopt: not measured
  Mark label{};
  std::optional<Whisker> whisker{};
};

struct ChartSeries {
  enum class Form : std::uint8_t { line_with_markers, line, circles };
  Mark mark{};  ///< its text appears in the key. The variant of its style also selects its dashes and markers
  Form form = Form::line_with_markers;
  std::vector<ChartPoint> points{};
};

struct ChartPanel {
  /// Each tick of `x` is then a row, with a horizontal bar for each series. REQUIRES: a point for each tick.
  bool has_bars = false;
  ChartAxis x{}, y{};
  std::vector<ChartSeries> series{};
  std::string whisker_key{};  ///< what whiskers mean; empty: the key does not say
  std::string description{};  ///< for screen readers
};

inline void visit_marks(ChartPanel& panel, const MarkVisitor& visit) {
  for (ChartAxis* const axis : {&panel.x, &panel.y}) {
    visit(axis->title);
    for (ChartAxis::Tick& tick : axis->ticks) visit(tick.mark);
  }
  for (ChartSeries& series : panel.series) {
    visit(series.mark);
    for (ChartPoint& point : series.points) visit(point.label);
  }
}

}  // namespace orrery::diagrams
