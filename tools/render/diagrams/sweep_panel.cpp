// A series differs from the others in colour, marker and dash, so that they can be told apart in grey too.
#include "tools/render/diagrams/sweep_panel.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/legend.hpp"
#include "tools/render/diagrams/text_metrics.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kPanelTitleSize = 10.5;
constexpr double kCap = 4;       // of half a cap at the 99th percentile
constexpr double kSmallCap = 2;  // at the greatest
constexpr std::array<std::string_view, 4> kMarkers{"circle", "box", "diamond", "triangle"};
constexpr std::array<std::string_view, 3> kDashes{"solid", "dashed", "dotted"};

}  // namespace

Heading sweep_heading(const SweepResults& results, const ViewOptions& options) {
  Heading heading{results.scenario, {}};
  if (!options.footer) return heading;
  std::string line = results.file;
  if (!results.variant.empty()) line += "#" + results.variant;
  const std::string runs = (results.runs_least > 0 ? fmt::format("{} to ", results.runs_least) : std::string()) +
                           counted(results.runs, "run");
  line += fmt::format("{}{}{}{}", line.empty() ? "" : kSeparator, runs, kSeparator,
                      results.runs == 1
                          ? fmt::format("seed {}", results.first_seed)
                          : fmt::format("seeds {} to {}", results.first_seed, results.first_seed + results.runs - 1));
  if (!results.paths.empty()) line += " at each of " + counted(results.points.size(), "point");
  if (!results.overrides.empty()) line += kSeparator + "set: " + joined(results.overrides);
  heading.lines = wrap_text(line, wide_page(options).width - 2 * kPageMargin, 9.5);
  return heading;
}

LineStyle series_line(const Theme& theme, std::size_t series) {
  return {theme.owner(series).fill, 1.8, std::string(kDashes.at(series % kDashes.size()))};
}

void paint_marker(Canvas& canvas, const Theme& theme, Point at, std::size_t series, const std::string& tooltip) {
  const std::size_t kind = series % kMarkers.size();
  canvas.shape(kMarkers.at(kind), at, kind < 2 ? kMarkerSize : kMarkerSize + 2.5,
               {theme.owner(series).fill, theme.background, 0.6}, "", {kFigureSize, theme.ink}, tooltip);
}

void paint_series_sample(Canvas& canvas, const Theme& theme, Point at, std::size_t series, bool named) {
  if (named)
    return canvas.box({at.x, at.y - 4, at.x + kSampleWidth, at.y + 4}, {theme.owner(series).fill, theme.ink, 0.5});
  canvas.line({at, {at.x + kSampleWidth, at.y}}, series_line(theme, series));
  paint_marker(canvas, theme, {at.x + kSampleWidth / 2, at.y}, series, "");
}

bool has_spread(const SweepFigure& figure) { return figure.value && figure.most && *figure.most > *figure.value; }

Rect paint_whisker(Canvas& canvas, const Color& color, const Whisker& whisker) {
  const auto& [mean, p99, most] = whisker;
  const bool up = mean.x == most.x;
  const auto cap = [&](Point at, double half, double width) {
    const Point aside = up ? Point{half, 0} : Point{0, half};
    canvas.line({{at.x - aside.x, at.y - aside.y}, {at.x + aside.x, at.y + aside.y}}, {color, width});
  };
  canvas.line({mean, p99}, {color, 1.4});
  cap(p99, kCap, 1.4);
  const double beyond = up ? p99.y - most.y : most.x - p99.x;
  if (beyond > 0.5) {
    canvas.line({p99, most}, {color, 0.6, "dotted"});
    cap(most, kSmallCap, 1);
  }
  const double wide = up ? kCap : 0.7;
  const double tall = up ? 0.7 : kCap;
  return {std::min(mean.x, most.x) - wide, std::min(mean.y, most.y) - tall, std::max(mean.x, most.x) + wide,
          std::max(mean.y, most.y) + tall};
}

void SweepPanel::paint_title() {
  canvas_.section(statistic_.name);
  const std::string title =
      fit_text(statistic_.shown() + (statistic_.is_mean ? ", mean" : ""), area_.width(), kPanelTitleSize, true);
  canvas_.text({area_.left, area_.top + kPanelTitleSize / 2}, title,
               {kPanelTitleSize, frame_.theme.ink, true, Align::left});
}

std::string SweepPanel::tooltip(std::size_t series, std::size_t value, const SweepFigure& figure) const {
  const std::string& name = frame_.axes.series[series].name;
  std::string text = fmt::format("{}{}{}: {}", frame_.axes.values[value], name.empty() ? "" : ", ", name,
                                 figure_text(statistic_, *figure.value));
  if (figure.p99) text += ", p99 " + figure_text(statistic_, *figure.p99);
  if (figure.most) text += ", max " + figure_text(statistic_, *figure.most);
  return text;
}

const SweepFigure* SweepPanel::figure_at(std::size_t series, std::size_t value) const {
  const auto point = frame_.axes.series[series].points[value];
  if (!point || !statistic_.figures[*point].value) return nullptr;
  return &statistic_.figures[*point];
}

}  // namespace orrery::diagrams
