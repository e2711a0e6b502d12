// Lists the marks for the lane engine, with columns in place of time, on a page that grows with the history.
#include "tools/check/history_window.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/pages.hpp"

namespace orrery::diagrams {
namespace {

Instant instant_of_column(double column) { return {std::llround((column + 0.5) * 1000)}; }

void add_history_operations(LanePanel& panel, const std::vector<HistoryPicture::Bar>& bars) {
  for (const HistoryPicture::Bar& bar : bars) {
    const Tone tone = bar.wrong ? Tone::harm : bar.to ? Tone::plain : Tone::pending;
    panel.spans.push_back({{.text = bar.text, .style = {tone}, .detail = required},
                           static_cast<Index>(bar.lane),
                           instant_of_column(bar.from),
                           bar.to ? instant_of_column(*bar.to) : Instant{kNever}});
    if (!bar.point) continue;
    const auto earlier =
        std::ranges::count_if(bars, [&](const auto& other) { return other.point && other.point < bar.point; });
    const Mark effect{
        .text = fmt::format("({}) {}", earlier + 1, bar.state), .style = {Tone::decision}, .detail = required};
    panel.points.push_back({effect, static_cast<Index>(bar.lane), instant_of_column(*bar.point)});
  }
}

}  // namespace

std::string history_window(const HistoryPicture& picture, ThemeName theme_name) {
  const auto columns = static_cast<double>(picture.ticks.size());
  LanePanel panel{.window = {0, instant_of_column(columns).time}};
  for (const std::string& tick : picture.ticks)
    panel.ticks.emplace_back(instant_of_column(static_cast<double>(panel.ticks.size())).time, tick);
  for (const std::string& name : picture.lanes) panel.add_lane({.text = name, .detail = required});
  add_history_operations(panel, picture.bars);
  for (const HistoryPicture::Band& fault : picture.bands) {
    const Instant from = instant_of_column(fault.from);
    panel.spans.push_back({{.style = {Tone::fault}}, none, from, instant_of_column(fault.to), SpanMark::Form::tint});
    panel.points.push_back({{fault.text, {Tone::fault}}, none, from, Symbol::diamond});
  }
  const PageShape page{std::max(600.0, 140 + 70 * columns), 600 + 80 * static_cast<double>(picture.lanes.size())};
  Scene scene{
      .title = picture.title, .caption = {picture.caption}, .parts = {{std::move(panel)}}, .remarks = picture.notes};
  return pages_of(std::move(scene), {.theme = theme_name, .size = PageSize::column, .page = page}).front().dot;
}

}  // namespace orrery::diagrams
