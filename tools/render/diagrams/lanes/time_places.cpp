// In rows, all pages lie on one long strip, and each page is a part of it. An arrow or a span that continues on the
// next page therefore needs no case of its own: it is clipped like one that leaves the window of a time axis.
#include "tools/render/diagrams/lanes/time_places.hpp"

#include <cmath>
#include <limits>
#include <numeric>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/lanes/lane_places.hpp"
#include "tools/render/diagrams/lanes/row_packing.hpp"

namespace orrery::diagrams::lane_engine {

namespace {

constexpr double far_away = 1e9;

/// The times at which something happens, for an axis that cuts idle periods.
std::vector<TimeSpan> active_times(const LanePanel& panel) {
  std::vector<TimeSpan> active;
  const auto add = [&](TraceTime time) { active.push_back({time, time}); };
  for (const PointMark& point : panel.points) add(point.at.time);
  for (const SpanMark& span : panel.spans) {
    add(span.from.time);
    add(span.to.time);
  }
  const TraceTime usual_delay_max = 3 * median_delay(panel.arrows);  // the wait for a late message is idle time
  for (const ArrowMark& arrow : panel.arrows) {
    active.push_back({arrow.sent.time, std::min(arrow.ended.time, arrow.sent.time + usual_delay_max)});
    add(arrow.ended.time);
  }
  if (!panel.series.empty()) active.push_back(panel.window);
  return active;
}

/// The length of a page, and of the last one.
std::pair<double, double> page_lengths(const LanePanel& panel, const PanelArea& area) {
  const double length = time_range(panel, area).size();
  return {length, panel.direction == Direction::down ? length - area.reserved : length};
}

/// Fills pages, and keeps the reserved space of the last one free.
Packing pack_pages(const LanePanel& panel, const LanePlaces& places, const std::vector<Step>& steps,
                   const PanelArea& area, std::size_t limit) {
  const auto [length, last_length] = page_lengths(panel, area);
  Packing packing = pack_rows(panel, places, steps, {length, limit, length, limit});
  if (packing.lengths.size() > limit || packing.lengths.back() <= last_length) return packing;
  return pack_rows(panel, places, steps, {length, packing.lengths.size() - 1, last_length, limit});
}

/// The same number of pages, but about equally full.
Packing pack_evenly(const LanePanel& panel, const LanePlaces& places, const std::vector<Step>& steps,
                    const PanelArea& area, std::size_t limit) {
  constexpr int attempts = 5;
  Packing packing = pack_pages(panel, places, steps, area, limit);
  const std::size_t pages = packing.lengths.size();
  if (pages == 1 || pages > limit) return packing;
  const auto [length, last_length] = page_lengths(panel, area);
  const double total = std::accumulate(packing.lengths.begin(), packing.lengths.end(), length - last_length);
  const double mean = std::min(length, total / static_cast<double>(pages));
  for (int attempt = 1; attempt < attempts; ++attempt) {
    const double even = std::lerp(mean, length, static_cast<double>(attempt) / attempts);
    Packing evener = pack_rows(panel, places, steps, {even, pages - 1, std::min(even, last_length), pages});
    if (evener.lengths.size() == pages) return evener;
  }
  return packing;
}

/// The positions of all marks on the strip of pages.
class Strip {
 public:
  Strip(const LanePanel& panel, const std::vector<Step>& steps, const Packing& packing, const PanelArea& area)
      : steps_(steps), window_(panel.window), by_lane_(panel.lanes.size()) {
    place_steps(panel, packing, area);
    marks_.points.resize(panel.points.size());
    marks_.arrows.resize(panel.arrows.size());
    for (std::size_t i = 0; i < steps.size(); ++i) place_marks(panel, steps[i], positions_[i]);
    for (std::vector<Stop>& lane : by_lane_) sort_stably(lane, {}, &Stop::at);
    for (const SpanMark& span : panel.spans) {
      const Index lane = is_bar(span) ? span.lane : none;
      marks_.spans.push_back({position_on(lane, span.from), position_on(lane, span.to)});
    }
    marks_.revealed = area.options.reveal ? position_of({*area.options.reveal}) : far_away;
  }

  /// The positions of the marks if the page starts at `begin`.
  [[nodiscard]] TimePlaces page(std::size_t number, double begin) const {
    const double shift = begin - pages_[number].low;
    TimePlaces places = marks_;
    places.along = pages_[number].shifted(shift);
    places.revealed += shift;
    for (double& point : places.points) point += shift;
    for (Range& span : places.spans) span = span.shifted(shift);
    for (Range& arrow : places.arrows) arrow = arrow.shifted(shift);
    return places;
  }

  [[nodiscard]] double on_page(std::size_t step, std::size_t number) const {
    return positions_[step] - pages_[number].low;
  }

 private:
  struct Stop {
    Instant at;
    double position = 0;
  };

  /// Rows move apart to fill a slide, and a little on paper.
  void place_steps(const LanePanel& panel, const Packing& packing, const PanelArea& area) {
    const auto [length, last_length] = page_lengths(panel, area);
    const bool is_down = panel.direction == Direction::down;
    const double stretch_max = !is_down ? 4 : area.is_slide() ? 2 : 1.25;
    std::vector<double> stretches;
    for (const double used : packing.lengths) {
      const double space = pages_.size() + 1 == packing.lengths.size() ? last_length : length;
      stretches.push_back(std::clamp(space / std::max(used, 1.0), 1.0, stretch_max));
      const double begin = pages_.empty() ? 0 : pages_.back().high;
      pages_.push_back({begin, begin + std::max(used * stretches.back(), is_down ? 2 * label_line : space)});
    }
    for (const PackedStep& step : packing.steps)
      positions_.push_back(pages_[step.page].low + step.at * stretches[step.page]);
  }

  void place_marks(const LanePanel& panel, const Step& step, double position) {
    if (step.point != none) {
      marks_.points[step.point] = position;
      if (const Index lane = panel.points[step.point].lane; lane != none) by_lane_[lane].push_back({step.at, position});
    }
    for (const Index arrow : step.sent) {
      marks_.arrows[arrow].low = position;
      by_lane_[panel.arrows[arrow].from].push_back({panel.arrows[arrow].sent, position});
    }
    for (const Index arrow : step.ended) {
      marks_.arrows[arrow].high = position;
      if (panel.arrows[arrow].fate == Fate::delivered)
        by_lane_[panel.arrows[arrow].to].push_back({panel.arrows[arrow].ended, position});
    }
  }

  /// An instant without a step lies between its neighbors, or at the only one that has its time.
  [[nodiscard]] double position_of(Instant at) const {
    const auto next = static_cast<std::size_t>(std::ranges::lower_bound(steps_, at, {}, &Step::at) - steps_.begin());
    const bool is_with_previous = next > 0 && steps_[next - 1].at.time == at.time;
    const bool is_with_next = next < steps_.size() && steps_[next].at.time == at.time;
    if (is_with_next && (steps_[next].at == at || (next > 0 && !is_with_previous))) return positions_[next];
    if (is_with_previous && !is_with_next && at.time < window_.to) return positions_[next - 1];
    if (next == steps_.size() && at.time >= window_.to) return far_away;
    if (next == 0) return -far_away;
    return std::midpoint(positions_[next - 1], next < steps_.size() ? positions_[next] : pages_.back().high);
  }

  /// Level arrows have moved events of the lane, and the instant must keep its place among them.
  [[nodiscard]] double position_on(Index lane, Instant at) const {
    double position = position_of(at);
    if (lane == none || at.time == kNever) return position;
    const std::vector<Stop>& stops = by_lane_[lane];
    const auto next = std::ranges::upper_bound(stops, at, {}, &Stop::at);
    if (next != stops.begin() && std::prev(next)->at.time == at.time) return std::prev(next)->position;
    if (next != stops.end()) position = next->at.time == at.time ? next->position : std::min(position, next->position);
    return next == stops.begin() ? position : std::max(position, std::prev(next)->position);
  }

  const std::vector<Step>& steps_;
  TimeSpan window_;
  std::vector<std::vector<Stop>> by_lane_;
  std::vector<Range> pages_;
  std::vector<double> positions_;  // of the steps
  TimePlaces marks_;
};

/// To the millisecond, or finer if the window is only a few of them long.
std::string seconds_text(TraceTime time, TimeSpan window) {
  constexpr TraceTime second = 1'000'000'000;
  const bool is_short = window.to - window.from < second / 100;
  const TraceTime per_second = is_short ? 10'000 : 1'000;
  const TraceTime units = (time + second / per_second / 2) / (second / per_second);
  return fmt::format("{}.{:0{}}", units / per_second, units % per_second, is_short ? 4 : 3);
}

}  // namespace

TimePlaces place_to_scale(const LanePanel& panel, const PanelArea& area) {
  const bool is_down = panel.direction == Direction::down;
  const TimeSpan window = panel.window;
  Range along = time_range(panel, area);
  if (is_down) along.high = std::max(along.high - area.reserved, along.low + 60);
  const double margin = is_down ? 7 : 0;  // for the labels of the first and the last instant
  const double length = along.size() - 2 * margin;
  // An empty window is as wide as one nanosecond.
  const TimeAxis axis({window.from, std::max(window.to, window.from + 1)}, active_times(panel),
                      {along.low + margin, length, length, panel.axis.value_or(TimeMode::linear)});
  const double scale = length / static_cast<double>(std::max<TraceTime>(window.to - window.from, 1));
  const auto at = [&](TraceTime time) {
    const auto outside = static_cast<double>(time - std::clamp(time, window.from, window.to)) * scale;
    return axis.at(time) + std::clamp(outside, -far_away, far_away);
  };
  TimePlaces places{
      .along = {along.low, axis.end() + margin}, .window = window, .ticks = axis.ticks(), .unit = axis.unit()};
  for (const PointMark& point : panel.points) places.points.push_back(at(point.at.time));
  for (const SpanMark& span : panel.spans)
    places.spans.push_back({span.from.time <= window.from ? -far_away : at(span.from.time), at(span.to.time)});
  for (const ArrowMark& arrow : panel.arrows)
    places.arrows.push_back({at(arrow.sent.time), axis.at(std::min(arrow.ended.time, window.to))});
  places.revealed = area.options.reveal ? at(*area.options.reveal) : far_away;
  if (!panel.ticks.empty()) {
    places.ticks.clear();
    places.unit.clear();
  }
  for (const auto& [time, text] : panel.ticks)
    if (window.contains(time)) places.ticks.push_back({at(time), text});
  places.axis = axis;
  return places;
}

RowCounts count_rows(const LanePanel& panel, const LanePlaces& places, const PanelArea& area, std::size_t limit) {
  const std::vector<Step> steps = steps_of(panel);
  const Packing packing = pack_evenly(panel, places, steps, area, limit);
  RowCounts counts{packing.lengths.size()};
  std::size_t open = 0;
  for (std::size_t i = 0; i < packing.steps.size(); ++i) {
    if (i > 0 && packing.steps[i].page != packing.steps[i - 1].page) counts.cut_arrows += open;
    open = open + steps[i].sent.size() - steps[i].ended.size();
    counts.open_arrows = std::max(counts.open_arrows, open);
  }
  return counts;
}

void place_in_rows(const LanePanel& panel, const LanePlaces& places, const PanelArea& area,
                   const std::function<void(const TimePlaces& page)>& use) {
  const Orientation orientation{panel.direction == Direction::down};
  const std::vector<Step> steps = steps_of(panel);
  const Packing packing = pack_evenly(panel, places, steps, area, steps.size() + 1);
  const Strip strip(panel, steps, packing, area);
  const double begin = time_range(panel, area).low;
  std::size_t next = 0;
  for (std::size_t number = 0; number < packing.lengths.size(); ++number) {
    TimePlaces page = strip.page(number, begin);
    page.unit = "seconds";
    page.window = panel.window;
    if (number > 0) page.window.from = std::min(steps[next].at.time, panel.window.to);
    std::size_t tick_detail = required;
    for (; next < steps.size() && packing.steps[next].page == number; ++next) {
      const Step& step = steps[next];
      const PackedStep& packed = packing.steps[next];
      const double at = begin + strip.on_page(next, number);
      page.labels.push_back(
          {step.point, step.sent, orientation.rect(packed.across, packed.along.shifted(at)), packed.label});
      if (step.point != none && panel.points[step.point].symbol == Symbol::heading) continue;
      if (step.at.time == kNever || step.at.time > area.options.reveal.value_or(kNever)) continue;
      // A row has the time of its most important point, since a level arrow spans the time from send to delivery.
      const std::size_t detail = step.point == none ? none : panel.points[step.point].mark.detail;
      if (!page.ticks.empty() && page.ticks.back().at == at) {
        if (detail >= tick_detail) continue;
        page.ticks.pop_back();
      }
      tick_detail = detail;
      page.ticks.push_back({at, seconds_text(step.at.time, panel.window)});
    }
    if (next < steps.size()) page.window.to = std::min(steps[next].at.time, panel.window.to);
    use(page);
  }
}

}  // namespace orrery::diagrams::lane_engine
