// A chart over one swept setting for each statistic, with a series for each combination of the other settings.
// Quantities are joined by lines, since there are values between them. Names get bars.
#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <stdexcept>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/scene/statistics.hpp"
#include "tools/render/diagrams/scene/view.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

std::optional<double> plain_number(std::string_view text) {
  double value = 0;
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, value, std::chars_format::fixed);
  return error == std::errc() && rest == end && std::isfinite(value) ? std::optional(value) : std::nullopt;
}

/// "32", "20ms" or "150/s".
bool is_quantity(std::string_view text) {
  constexpr std::array<std::string_view, 8> units{"", "ns", "us", "ms", "s", "m", "h", "/s"};
  return std::ranges::any_of(units, [&](std::string_view unit) {
    return text.ends_with(unit) && plain_number(text.substr(0, text.size() - unit.size()));
  });
}

/// Numbers are sorted, and are to scale unless that would push them together.
ChartAxis swept_axis(std::vector<std::string> values, const std::string& path) {
  const auto number = [](const std::string& value) { return plain_number(value).value_or(0); };
  const auto steps = static_cast<double>(values.size() - 1);
  bool is_to_scale =
      std::ranges::all_of(values, [](const std::string& each) { return plain_number(each).has_value(); });
  if (is_to_scale) sort_stably(values, {}, number);
  const double range = number(values.back()) - number(values.front());
  for (std::size_t i = 1; i < values.size(); ++i)
    is_to_scale &= (number(values[i]) - number(values[i - 1])) * steps > range / 2;
  ChartAxis axis{.title = {is_to_scale || steps == 0 ? path : path + " (not to scale)"}};
  for (const std::string& value : values) {
    const double even = steps == 0 ? 0.5 : static_cast<double>(axis.ticks.size()) / steps;
    axis.ticks.push_back({is_to_scale && steps > 0 ? (number(value) - number(values.front())) / range : even, {value}});
  }
  return axis;
}

/// What the charts of all statistics have in common.
struct SweepTable {
  struct Series {
    std::string name;
    std::vector<std::optional<std::size_t>> points;  ///< indices into SweepResults::points, by tick of `x`
  };
  bool has_names = false;
  ChartAxis x{};
  std::vector<Series> series{};
};

SweepTable sweep_table(const SweepResults& results, const ViewOptions& options) {
  if (results.paths.empty()) throw std::invalid_argument("this view needs a scenario with a \"sweep\"");
  std::vector<std::string> leading = options.by;
  leading.insert(leading.begin(), options.x.empty() ? results.paths.front() : options.x);
  std::vector<std::size_t> others = path_order(results, leading);
  const std::size_t x = others.front();
  others.erase(others.begin());
  std::vector<std::string> values;
  for (const SweepResults::Point& point : results.points)
    if (std::ranges::count(values, point.values[x]) == 0) values.push_back(point.values[x]);
  SweepTable table{!std::ranges::all_of(values, is_quantity), swept_axis(values, results.paths[x])};
  if (table.has_names) table.x.title.text = "for each " + results.paths[x];
  for (std::size_t point = 0; point < results.points.size(); ++point) {
    const std::string name = point_name(results, point, others);
    auto series = std::ranges::find(table.series, name, &SweepTable::Series::name);
    if (series == table.series.end())
      series = table.series.insert(series, {name, std::vector<std::optional<std::size_t>>(values.size())});
    for (std::size_t tick = 0; tick < values.size(); ++tick)
      if (table.x.ticks[tick].mark.text == results.points[point].values[x]) series->points[tick] = point;
  }
  return table;
}

std::vector<std::int64_t> statistic_ticks(const SweepStatistic& statistic) {
  constexpr std::int64_t one = 1'000'000;
  std::int64_t largest = 0;
  for (const SweepFigure& figure : statistic.figures)
    for (const auto& value : {figure.value, figure.p99, figure.most}) largest = std::max(largest, value.value_or(0));
  return even_ticks(0, largest > 0 ? largest : one);
}

ChartPanel sweep_chart(const SweepResults& results, const SweepTable& table, const SweepStatistic& statistic) {
  ChartPanel chart{.has_bars = table.has_names,
                   .x = table.x,
                   .description = (table.has_names ? "Bars " : "Curves over ") + table.x.title.text + "."};
  const std::vector<std::int64_t> ticks = statistic_ticks(statistic);
  const auto scaled = [&](std::int64_t value) {
    return static_cast<double>(value) / static_cast<double>(ticks.back());
  };
  for (const std::int64_t tick : ticks) chart.y.ticks.push_back({scaled(tick), {figure_text(statistic, tick)}});
  const bool has_p99 =
      std::ranges::any_of(statistic.figures, [](const SweepFigure& each) { return each.p99.has_value(); });
  for (const auto& [name, points] : table.series) {
    const Style style{Tone::owner, chart.series.size()};
    ChartSeries& series = chart.series.emplace_back(ChartSeries{{name, style}});
    std::vector<std::string> phrases;
    for (std::size_t tick = 0; tick < points.size(); ++tick) {
      const SweepFigure figure = points[tick] ? statistic.figures[*points[tick]] : SweepFigure{};
      ChartPoint& point =
          series.points.emplace_back(ChartPoint{.x = table.x.ticks[tick].at, .label = {"not measured", {Tone::muted}}});
      if (figure.value) {
        point.y = scaled(*figure.value);
        point.label = {figure_text(statistic, *figure.value), style};
      }
      if (figure.value && figure.most > figure.value) {
        point.whisker = {scaled(figure.p99.value_or(has_p99 ? *figure.value : *figure.most)), scaled(*figure.most)};
        chart.whisker_key = fmt::format("from the {} to the {}maximum", statistic.is_median ? "median" : "mean",
                                        has_p99 ? "99th percentile, and on to the " : "");
        if (table.has_names) point.label.text += ", max " + figure_text(statistic, *figure.most);  // it stands there
      }
      if (points[tick] && results.points[*points[tick]].is_violated) point.label.text += " (violated)";
      phrases.push_back((figure.value ? point.label.text : "nothing") + " at " + table.x.ticks[tick].mark.text);
    }
    chart.description += fmt::format(" {}{}.", name.empty() ? "" : name + ": ", joined(phrases));
  }
  return chart;
}

/// A slide has one statistic. Paper has them all, with one key.
std::vector<Scene> sweep_scenes(const SweepResults& results, const ViewOptions& options) {
  const SweepTable table = sweep_table(results, options);
  if (results.statistics.empty()) throw std::invalid_argument("expected statistics to draw: see \"y\"");
  const bool is_slide = options.size == PageSize::slide;
  const std::size_t columns = options.size == PageSize::a4 && results.statistics.size() > 1 ? 2 : 1;
  const std::size_t rows = is_slide ? 1 : (results.statistics.size() + columns - 1) / columns;
  std::vector<Scene> scenes;
  for (const SweepStatistic& statistic : results.statistics) {
    ChartPanel chart = sweep_chart(results, table, statistic);
    if (is_slide || scenes.empty()) scenes.push_back(scene_for(results));
    if (!is_slide && &statistic != &results.statistics.back())
      for (ChartSeries& series : chart.series) series.mark.text.clear();
    scenes.back().parts.push_back({std::move(chart),
                                   statistic.shown() + (statistic.is_mean     ? ", mean"
                                                        : statistic.is_median ? ", median"
                                                                              : ""),
                                   1 / static_cast<double>(columns), 1 / static_cast<double>(rows)});
  }
  return scenes;
}

}  // namespace

extern const View sweep_view{.name = "sweep",
                             .help = "statistics from all runs of a parameter sweep, as curves or bars",
                             .takes = " x y by ",
                             .plot = sweep_scenes};

}  // namespace orrery::diagrams
