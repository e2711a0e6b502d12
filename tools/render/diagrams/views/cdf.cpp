// The distribution of a statistic: for each value, the fraction of samples that do not exceed it. A published value
// stands at the height where it belongs, such as a median at one half.
#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "tools/render/diagrams/scene/statistics.hpp"
#include "tools/render/diagrams/scene/view.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

/// Rises at each sample, or at evenly spaced quantiles of many.
std::vector<ChartPoint> cumulative_steps(const std::vector<std::int64_t>& samples, const SampleScale& scale) {
  constexpr std::size_t steps_max = 160;  // Graphviz reads no longer curve, and more cannot be seen
  const std::size_t steps = std::min(samples.size(), steps_max);
  std::vector<ChartPoint> points{{scale.at(samples.front()), 0}};
  for (std::size_t step = 1; step <= steps; ++step) {
    const double fraction = static_cast<double>(step) / static_cast<double>(steps);
    const double x = scale.at(quantile(samples, fraction));
    if (x > points.back().x) points.push_back({x, points.back().y});
    points.push_back({x, fraction});
  }
  return points;
}

void add_distribution(ChartPanel& chart, const SweepStatistic& statistic, std::size_t point, const std::string& name,
                      const SampleScale& scale) {
  const auto& [samples, published] = statistic.distributions[point];
  const std::string prefix = name.empty() ? "" : name + ": ";
  const auto within = [&, &sorted = samples](double fraction) {
    return figure_text(statistic, quantile(sorted, fraction));
  };
  const Style style{Tone::owner, point};
  std::vector<std::string> phrases{"no samples"};
  if (!samples.empty()) {
    phrases = {"median " + within(0.5), "90% within " + within(0.9), "all within " + within(1)};
    chart.series.push_back({{fmt::format("{}median {}, max {}", prefix, within(0.5), within(1)), style},
                            ChartSeries::Form::line,
                            cumulative_steps(samples, scale)});
  }
  if (!published.empty()) chart.series.push_back({{"published", style}, ChartSeries::Form::circles});
  for (const SweepDistribution::Published& each : published) {
    phrases.push_back(fmt::format("published {} {}", each.name, figure_text(statistic, each.figure)));
    chart.series.back().points.push_back({scale.at(each.figure), each.share, {prefix + phrases.back(), style}});
  }
  chart.description += fmt::format(" {}{}.", prefix, joined(phrases));
}

std::vector<Scene> cdf_scenes(const SweepResults& results, const ViewOptions& options) {
  if (results.statistics.empty()) throw std::invalid_argument("expected a statistic to draw: see \"x\"");
  const SweepStatistic& statistic = results.statistics.front();
  const SampleScale scale(statistic);
  ChartPanel chart{.x = {.title = {statistic.shown() + (scale.is_logarithmic ? " (log scale)" : "")}},
                   .description = fmt::format("The distribution of {} over {} of \"{}\".", statistic.shown(),
                                              counted(results.runs, "run"), results.scenario)};
  for (const std::int64_t tick : scale.ticks) chart.x.ticks.push_back({scale.at(tick), {figure_text(statistic, tick)}});
  for (const int percent : {0, 25, 50, 75, 100})
    chart.y.ticks.push_back({percent / 100.0, {fmt::format("{} %", percent)}});
  const std::vector<std::size_t> paths = path_order(results, options.by);
  for (std::size_t point = 0; point < results.points.size(); ++point)
    add_distribution(chart, statistic, point, point_name(results, point, paths), scale);
  Scene scene = scene_for(results);
  scene.parts.push_back({std::move(chart)});
  return {std::move(scene)};
}

}  // namespace

extern const View cdf_view{
    .name = "cdf",
    .help =
        "the cumulative distribution of a statistic over all runs, with one curve per sweep point and any "
        "published values",
    .takes = " x by ",
    .plot = cdf_scenes,
    .of_samples = true};

}  // namespace orrery::diagrams
