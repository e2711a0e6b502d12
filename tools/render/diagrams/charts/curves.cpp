// Values stand beside their points, clear of all whiskers. Ticks that do not fit side by side take further rows.
#include <algorithm>

#include "tools/render/diagrams/charts/chart.hpp"
#include "tools/render/diagrams/layout/label_space.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"

namespace orrery::diagrams {

namespace {

std::vector<Rect> value_places(Point at, const std::string& text) {
  const double width = text_width(text, kTextLeast) + 4;
  std::vector<Rect> places;
  for (const double distance : {4.5, 10.0, 16.0, 24.0})
    for (const Point way : {Point{1, 0}, {-1, 0}, {0, -1}, {0, 1}, {1, -1}, {-1, -1}, {1, 1}, {-1, 1}})
      places.push_back(around({at.x + way.x * (width / 2 + distance), at.y + way.y * (label_line / 2 + distance)},
                              width, label_line - 1));
  return places;
}

class CurveChart {
 public:
  CurveChart(const ChartPanel& chart, const PanelArea& area)
      : chart_(chart), theme_(area.theme), plot_{44, 8, area.width, 0}, space_({}) {
    constexpr double plot_height_min = 110;
    constexpr double plot_height_max = 300;
    stagger_ticks();
    const double axis_height = label_line * static_cast<double>(std::ranges::max(tick_rows_) + 2) + 8;
    plot_.bottom = std::clamp(area.height - axis_height, plot_height_min, plot_height_max);
    space_ = LabelSpace({plot_.left, 0, plot_.right, plot_.bottom});
    drawn_.width = area.width;
    drawn_.height = plot_.bottom + axis_height;
  }

  [[nodiscard]] DrawnPanel draw() {
    paint_axes();
    for (const ChartSeries& series : chart_.series) paint_lines(series);
    for (const ChartSeries& series : chart_.series) paint_markers(series);
    for (const ChartSeries& series : chart_.series)
      if (series.form == ChartSeries::Form::line_with_markers) paint_values(series);
    return std::move(drawn_);
  }

 private:
  [[nodiscard]] double x_at(double fraction) const {
    constexpr double inset = 22;
    return plot_.left + inset + (plot_.width() - 2 * inset) * fraction;
  }
  [[nodiscard]] double y_at(double fraction) const { return plot_.bottom - plot_.height() * fraction; }

  /// Series with markers are shifted slightly, so that their whiskers do not cover each other.
  [[nodiscard]] Point place_of(const ChartSeries& series, double x, double y) const {
    const auto count = static_cast<double>(chart_.series.size());
    const double rank = static_cast<double>(&series - chart_.series.data()) - (count - 1) / 2;
    const double shift = series.form == ChartSeries::Form::line_with_markers ? rank * std::min(5.0, 24 / count) : 0;
    return {x_at(x) + shift, y_at(y)};
  }

  void stagger_ticks() {
    std::vector<double> row_ends;
    for (const ChartAxis::Tick& tick : chart_.x.ticks) {
      const double half = text_width(tick.mark.text, kTextLeast) / 2 + 2;
      auto row = std::ranges::find_if(row_ends, [&](double end) { return end <= x_at(tick.at) - half; });
      if (row == row_ends.end()) row = row_ends.insert(row, 0);
      *row = x_at(tick.at) + half;
      tick_rows_.push_back(static_cast<std::size_t>(row - row_ends.begin()));
    }
  }

  void paint_axes() {
    Canvas& canvas = drawn_.canvas;
    for (const ChartAxis::Tick& tick : chart_.y.ticks) {
      const double y = y_at(tick.at);
      canvas.line({{plot_.left, y}, {plot_.right, y}}, {tick.at == 0 ? theme_.muted : theme_.grid, 0.8});
      canvas.text({plot_.left - 5, y}, tick.mark.text, {kTextLeast, theme_.muted, false, Align::right});
    }
    for (std::size_t i = 0; i < chart_.x.ticks.size(); ++i) {
      const double x = x_at(chart_.x.ticks[i].at);
      const double end = plot_.bottom + 3 + label_line * static_cast<double>(tick_rows_[i]);
      canvas.line({{x, plot_.top}, {x, end}}, {theme_.grid, 0.7});
      canvas.text({x, end + label_line / 2}, chart_.x.ticks[i].mark.text, {kTextLeast, theme_.ink});
    }
    canvas.text({plot_.center().x, drawn_.height - label_line / 2 - 2},
                fit_text(chart_.x.title.text, plot_.width(), kTextLeast), {kTextLeast, theme_.muted});
  }

  void paint_lines(const ChartSeries& series) {
    if (series.form == ChartSeries::Form::circles) return;
    const LineStyle style = series_line(series, theme_);
    std::vector<std::vector<Point>> pieces(1);
    for (const ChartPoint& point : series.points) {
      if (!point.y) {
        pieces.emplace_back();
        continue;
      }
      const Point at = place_of(series, point.x, *point.y);
      if (!pieces.back().empty()) space_.line(pieces.back().back(), at);
      pieces.back().push_back(at);
      if (point.whisker)
        space_.block(paint_whisker(drawn_.canvas, style.color, at, {at.x, y_at(point.whisker->p99)},
                                   {at.x, y_at(point.whisker->max)}));
    }
    for (const std::vector<Point>& piece : pieces)
      if (piece.size() > 1) drawn_.canvas.line(piece, style, series.mark.text);
  }

  void paint_markers(const ChartSeries& series) {
    for (const ChartPoint& point : series.points) {
      if (!point.y) continue;
      const Point at = place_of(series, point.x, *point.y);
      paint_series_marker(drawn_.canvas, at, series, theme_, point.label.text);
      space_.block(around(at, chart_marker_size, chart_marker_size));
    }
  }

  void paint_values(const ChartSeries& series) {
    for (const ChartPoint& point : series.points) {
      if (!point.y) continue;
      if (const auto rect = space_.place(value_places(place_of(series, point.x, *point.y), point.label.text), false))
        drawn_.canvas.text(rect->center(), point.label.text, {kTextLeast, paint_of(point.label.style, theme_).text});
      else
        ++drawn_.crowding;
    }
  }

  const ChartPanel& chart_;
  const Theme& theme_;
  Rect plot_;
  LabelSpace space_;
  std::vector<std::size_t> tick_rows_;
  DrawnPanel drawn_;
};

}  // namespace

DrawnPanel draw_curves(const ChartPanel& chart, const PanelArea& area) { return CurveChart(chart, area).draw(); }

}  // namespace orrery::diagrams
