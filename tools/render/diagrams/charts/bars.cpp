// Each name has a row, so names of any length can be read. A value stands behind the end of its bar or whisker, where
// nothing can be in its way. Rows that do not fit on a slide continue on the next.
#include <algorithm>

#include "tools/render/diagrams/charts/chart.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"

namespace orrery::diagrams {

namespace {

class BarChart {
 public:
  BarChart(const ChartPanel& chart, const PanelArea& area) : chart_(chart), area_(area) {
    double names = 0;
    for (const ChartAxis::Tick& tick : chart.x.ticks) names = std::max(names, text_width(tick.mark.text, label_size));
    double values = 0;
    for (const ChartSeries& series : chart.series)
      for (const ChartPoint& point : series.points) values = std::max(values, text_width(point.label.text, kTextLeast));
    left_ = std::min(names + 1, area.width * 0.36) + name_gap;
    right_ = area.width - std::max(values + 8, 20.0);
    const double room = (area.height - axis_height) / static_cast<double>(chart.x.ticks.size()) - row_gap;
    pitch_ = std::clamp(room / static_cast<double>(chart.series.size()), 9.4, area.is_slide() ? 24.0 : 13.0);
  }

  [[nodiscard]] std::vector<DrawnPanel> draw() const {
    std::vector<DrawnPanel> pages(1);
    for (std::size_t row = 0; row < chart_.x.ticks.size(); ++row) {
      const DrawnPanel drawn = draw_row(row);
      if (area_.is_slide() && row > 0 && pages.back().height + drawn.height + axis_height > area_.height + 0.01)
        pages.emplace_back();
      pages.back().canvas.add(drawn.canvas, {0, pages.back().height});
      pages.back().height += drawn.height;
    }
    for (DrawnPanel& page : pages) page = with_axis(page);
    return pages;
  }

 private:
  static constexpr double name_gap = 6;
  static constexpr double row_gap = 3;
  static constexpr double axis_height = 2 * label_line + 4;

  [[nodiscard]] double x_at(double fraction) const { return left_ + (right_ - left_) * fraction; }

  [[nodiscard]] DrawnPanel draw_row(std::size_t row) const {
    const std::vector<std::string> name = wrap_text(chart_.x.ticks[row].mark.text, left_ - name_gap, label_size);
    const double name_height = label_line * static_cast<double>(name.size());
    const double bars_height = pitch_ * static_cast<double>(chart_.series.size());
    DrawnPanel drawn{.height = std::max(name_height, bars_height) + row_gap};
    double y = (drawn.height - name_height + label_line) / 2;
    for (const std::string& line : name) {
      drawn.canvas.text({left_ - name_gap, y}, line, {label_size, area_.theme.ink, false, Align::right});
      y += label_line;
    }
    y = (drawn.height - bars_height + pitch_) / 2;
    for (const ChartSeries& series : chart_.series) {
      paint_bar(drawn.canvas, series.points[row], y);
      y += pitch_;
    }
    return drawn;
  }

  void paint_bar(Canvas& canvas, const ChartPoint& point, double y) const {
    const Paint paint = paint_of(point.label.style, area_.theme);
    double end = x_at(point.y.value_or(0));
    if (end > left_) canvas.box({left_, y - pitch_ * 0.4, end, y + pitch_ * 0.4}, paint.box);
    if (point.whisker)
      end =
          paint_whisker(canvas, area_.theme.ink, {end, y}, {x_at(point.whisker->p99), y}, {x_at(point.whisker->max), y})
              .right;
    canvas.text({end + 5, y}, point.label.text, {kTextLeast, paint.text, false, Align::left});
  }

  [[nodiscard]] DrawnPanel with_axis(const DrawnPanel& rows) const {
    const Theme& look = area_.theme;
    DrawnPanel page{.width = area_.width, .height = rows.height + axis_height};
    double free = 0;
    for (const ChartAxis::Tick& tick : chart_.y.ticks) {
      const double x = x_at(tick.at);
      page.canvas.line({{x, 0}, {x, rows.height}}, {tick.at == 0 ? look.muted : look.grid, 0.8});
      const double half = text_width(tick.mark.text, kTextLeast) / 2;
      if (x - half < free) continue;
      page.canvas.text({x, rows.height + label_line / 2 + 1}, tick.mark.text, {kTextLeast, look.muted});
      free = x + half + 4;
    }
    page.canvas.text({area_.width / 2, page.height - label_line / 2 - 2},
                     fit_text(chart_.x.title.text, area_.width, kTextLeast), {kTextLeast, look.muted});
    page.canvas.add(rows.canvas, {});
    return page;
  }

  const ChartPanel& chart_;
  const PanelArea& area_;
  double left_ = 0, right_ = 0;  // of the plot
  double pitch_ = 0;             // from one bar to the next
};

}  // namespace

std::vector<DrawnPanel> draw_bars(const ChartPanel& chart, const PanelArea& area) {
  return BarChart(chart, area).draw();
}

}  // namespace orrery::diagrams
