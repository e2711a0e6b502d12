// The distribution of a statistic: for each value the share of samples that are not above it. Where somebody published
// figures of the same, they stand beside the curve at the height where they belong: a median at one half.
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/render/diagrams/canvas.hpp"
#include "tools/render/diagrams/cdf_axis.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/legend.hpp"
#include "tools/render/diagrams/sweep_axes.hpp"
#include "tools/render/diagrams/sweep_panel.hpp"
#include "tools/render/diagrams/text_metrics.hpp"
#include "tools/render/diagrams/views/views.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kShares = 42;  // left of the plot: how much is one half
constexpr double kFoot = 40;    // below it: ticks and what they are of
constexpr double kHeightMost = 330;
constexpr double kPublishedSize = 7.5;
constexpr std::size_t kStepsMost = 160;  // of one curve: Graphviz reads no longer ones, and more can't be seen
constexpr std::array kShown{0.0, 0.25, 0.5, 0.75, 1.0};

class Cdf {
 public:
  Cdf(Canvas& canvas, const Theme& theme, const SweepStatistic& statistic, std::vector<std::string> names,
      const Rect& area)
      : canvas_(canvas),
        theme_(theme),
        statistic_(statistic),
        names_(std::move(names)),
        plot_{area.left + kShares, area.top + 6, area.right - 14, area.bottom - kFoot},
        axis_(statistic, plot_.left, plot_.right) {}

  void paint() {
    paint_frame();
    for (std::size_t i = 0; i < names_.size(); ++i) paint_curve(i);
    for (std::size_t i = 0; i < names_.size(); ++i) paint_published(i);
  }

  [[nodiscard]] std::vector<LegendEntry> legend() const {
    std::vector<LegendEntry> entries;
    bool published = false;
    for (std::size_t i = 0; i < names_.size(); ++i) {
      const SweepDistribution& each = statistic_.distributions[i];
      if (each.samples.empty()) continue;
      published = published || !each.published.empty();
      entries.push_back(line_entry(name_and(i, fmt::format("median {}, max {}", figure_text(statistic_, median(each)),
                                                           figure_text(statistic_, each.samples.back()))),
                                   series_line(theme_, i)));
    }
    if (published)
      entries.push_back({"published", [](Canvas& into, const Theme& with, Point at) {
                           into.shape("circle", {at.x + kSampleWidth / 2, at.y}, kPublishedSize,
                                      {with.background, with.ink, 1.5}, "", {kFigureSize, with.ink});
                         }});
    return entries;
  }

  [[nodiscard]] std::string alt() const {
    std::string text;
    for (std::size_t i = 0; i < names_.size(); ++i) {
      const SweepDistribution& each = statistic_.distributions[i];
      std::vector<std::string> figures{"no samples"};
      if (!each.samples.empty())
        figures = {"median " + figure_text(statistic_, median(each)),
                   "90% within " + figure_text(statistic_, quantile(each.samples, 0.9)),
                   "all within " + figure_text(statistic_, each.samples.back())};
      for (const SweepDistribution::Published& other : each.published)
        figures.push_back(fmt::format("published {} {}", other.name, figure_text(statistic_, other.figure)));
      text += " " + name_and(i, joined(figures)) + ".";
    }
    return text;
  }

 private:
  [[nodiscard]] static std::int64_t median(const SweepDistribution& of) { return quantile(of.samples, 0.5); }
  [[nodiscard]] std::string name_and(std::size_t i, const std::string& words) const {
    return names_[i].empty() ? words : names_[i] + ": " + words;
  }
  [[nodiscard]] double y_of(double share) const { return plot_.bottom - plot_.height() * share; }

  void write(Point at, const std::string& text, Align align) {
    canvas_.text(at, text, {kFigureSize, theme_.muted, false, align});
  }

  void paint_frame() {
    for (const double share : kShown) {
      const double y = y_of(share);
      canvas_.line({{plot_.left, y}, {plot_.right, y}},
                   {share == 0 ? theme_.muted : theme_.grid, share == 0 ? 1.0 : 0.7});
      write({plot_.left - 5, y}, fmt::format("{:.0f} %", share * 100), Align::right);
    }
    double free = plot_.left - kShares;
    for (const std::int64_t tick : axis_.ticks()) {
      const double x = axis_.at(tick);
      canvas_.line({{x, plot_.top}, {x, plot_.bottom + 3}}, {theme_.grid, 0.7});
      const std::string text = figure_text(statistic_, tick);
      const double half = text_width(text, kFigureSize) / 2;
      if (x - half < free) continue;
      write({x, plot_.bottom + 10}, text, Align::center);
      free = x + half + 4;
    }
    write({plot_.center().x, plot_.bottom + 25}, statistic_.shown() + (axis_.by_powers() ? " (log scale)" : ""),
          Align::center);
  }

  // Up at each sample, or at evenly spread ones of many.
  void paint_curve(std::size_t i) {
    const std::vector<std::int64_t>& samples = statistic_.distributions[i].samples;
    if (samples.empty()) return;
    const std::size_t steps = std::min(samples.size(), kStepsMost);
    std::vector<Point> points{{axis_.at(samples.front()), y_of(0)}};
    for (std::size_t step = 1; step <= steps; ++step) {
      const double share = static_cast<double>(step) / static_cast<double>(steps);
      const double x = axis_.at(quantile(samples, share));
      if (x > points.back().x) points.push_back({x, points.back().y});
      points.push_back({x, y_of(share)});
    }
    canvas_.section(names_[i]);
    canvas_.line(points, series_line(theme_, i), names_[i]);
  }

  void paint_published(std::size_t i) {
    for (const SweepDistribution::Published& each : statistic_.distributions[i].published)
      canvas_.shape("circle", {axis_.at(each.figure), y_of(each.share)}, kPublishedSize,
                    {theme_.background, theme_.owner(i).fill, 1.5}, "", {kFigureSize, theme_.ink},
                    name_and(i, fmt::format("published {} {}", each.name, figure_text(statistic_, each.figure))));
  }

  Canvas& canvas_;
  const Theme& theme_;
  const SweepStatistic& statistic_;
  std::vector<std::string> names_;  // by point
  Rect plot_;
  CdfAxis axis_;
};

}  // namespace

std::vector<Figure> plot_cdf(const SweepResults& results, const ViewOptions& options) {
  if (results.statistics.empty()) throw std::invalid_argument("expected a statistic to draw: see \"x\"");
  const SweepStatistic& statistic = results.statistics.front();
  const Theme& look = theme(options.theme);
  const PageShape page = wide_page(options);
  const Heading heading = sweep_heading(results, options);
  const double top = heading.height() + 12;
  const double height = std::min(kHeightMost, page.height - top - 90) + kFoot;
  Canvas canvas;
  paint_heading(canvas, heading, look, page.width);
  Cdf cdf(canvas, look, statistic, point_names(results, options.by),
          {kPageMargin, top, page.width - kPageMargin, top + height});
  cdf.paint();
  const double bottom =
      paint_legend(canvas, look, cdf.legend(), kPageMargin + 6, page.width - kPageMargin, top + height + 4);
  return {page_of(std::move(canvas), "cdf", {page.width, bottom + 12}, look,
                  fmt::format("The distribution of {} over {} of \"{}\".{}", statistic.shown(),
                              counted(results.runs, "run"), results.scenario, cdf.alt()))};
}

}  // namespace orrery::diagrams
