// Each selection is a smaller LanePanel, so layout and painting never ask whether a mark is shown.
#include "tools/render/diagrams/lanes/content.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <string_view>
#include <tuple>
#include <utility>

#include "algorithms/process/sorting.hpp"

namespace orrery::diagrams::lane_engine {

namespace {

void erase_marks(LanePanel& panel, const auto& is_unwanted) {
  std::erase_if(panel.points, is_unwanted);
  std::erase_if(panel.spans, is_unwanted);
  std::erase_if(panel.arrows, is_unwanted);
  std::erase_if(panel.series, is_unwanted);
}

void keep_window(LanePanel& panel) {
  const TimeSpan window = panel.window;
  std::erase_if(panel.points, [&](const PointMark& point) { return !window.contains(point.at.time); });
  std::erase_if(panel.spans, [&](const SpanMark& span) {
    return !window.meets(TimeSpan{span.from.time, span.to.time});
  });
  std::erase_if(panel.arrows, [&](const ArrowMark& arrow) {
    return !window.meets(TimeSpan{arrow.sent.time, arrow.ended.time});
  });
  for (ArrowMark& arrow : panel.arrows)
    if (arrow.ended.time > window.to) arrow.fate = Fate::in_flight;
}

void add_pills_for_bars(LanePanel& panel) {
  for (const SpanMark& span : panel.spans)
    if (is_bar(span) && !span.mark.text.empty() && !span.mark.records.empty())
      panel.points.push_back({span.mark, span.lane, std::max(span.from, Instant{panel.window.from, 0}), Symbol::pill});
}

bool is_same_gathering(const ArrowMark& first, const ArrowMark& other) {
  return first.to == other.to && first.from != other.from && other.sent < first.ended;
}

}  // namespace

LanePanel visible_part(const LanePanel& whole) {
  std::vector<Index> kept;
  for (Index lane = 0; lane < whole.lanes.size(); ++lane)
    if (!whole.lanes[lane].name.is_hidden) kept.push_back(lane);
  LanePanel panel = whole.with_lanes(kept);
  erase_marks(panel, [](const auto& each) { return each.mark.is_hidden; });
  std::erase_if(panel.spans,
                [](const SpanMark& span) { return span.lane == none && span.form != SpanMark::Form::tint; });
  std::erase_if(panel.series, [&](const SeriesMark& series) {
    return !panel.has_labeled_bars() || series.lane == none || !panel.lanes[series.lane].axis;
  });
  panel.window.to = std::max(panel.window.from, panel.window.to);
  if (panel.axis) keep_window(panel);
  if (!panel.has_labeled_bars()) add_pills_for_bars(panel);
  return panel;
}

LanePanel with_details(const LanePanel& whole, std::span<const std::size_t> details) {
  LanePanel panel{whole.direction, whole.axis, whole.window, whole.pages, whole.lanes};
  const auto is_wanted = [&](const auto& each) { return std::ranges::binary_search(details, each.mark.detail); };
  std::ranges::copy_if(whole.points, std::back_inserter(panel.points), is_wanted);
  std::ranges::copy_if(whole.arrows, std::back_inserter(panel.arrows), is_wanted);
  panel.spans = whole.spans;
  const std::vector<std::size_t> least = lane_details(panel);
  std::vector<Index> kept;
  for (Index lane = 0; lane < panel.lanes.size(); ++lane)
    if (panel.lanes[lane].name.detail == required || least[lane] != empty_lane) kept.push_back(lane);
  return panel.with_lanes(kept);
}

LanePanel part_on_lanes(const LanePanel& whole, const std::vector<Index>& kept) {
  LanePanel panel = whole.with_lanes(kept);
  std::vector<Index> moved(whole.lanes.size(), none);
  for (Index lane = 0; lane < kept.size(); ++lane) moved[kept[lane]] = lane;
  for (const ArrowMark& arrow : whole.arrows) {
    if (arrow.mark.detail != required || moved[arrow.from] == none || moved[arrow.to] != none) continue;
    const Instant sent = std::max(arrow.sent, Instant{whole.window.from, 0});
    PointMark point{arrow.mark, moved[arrow.from], sent, arrow.fate == Fate::lost ? Symbol::cross : Symbol::dot};
    point.mark.text += " \u2192 " + whole.lanes[arrow.to].name.text;
    panel.points.push_back(std::move(point));
  }
  return panel;
}

std::vector<std::size_t> lane_details(const LanePanel& panel) {
  std::vector<std::size_t> details(panel.lanes.size(), empty_lane);
  const auto count = [&](Index lane, const Mark& mark) {
    if (lane != none) details[lane] = std::min(details[lane], mark.detail);
  };
  for (const PointMark& point : panel.points) count(point.lane, point.mark);
  for (const ArrowMark& arrow : panel.arrows) {
    count(arrow.from, arrow.mark);
    count(arrow.to, arrow.mark);
  }
  for (const SeriesMark& series : panel.series) count(series.lane, series.mark);
  for (const SpanMark& span : panel.spans)
    if (panel.axis && is_bar(span)) count(span.lane, span.mark);
  return details;
}

std::vector<std::vector<LaneEvent>> events_by_lane(const LanePanel& panel) {
  std::vector<std::vector<LaneEvent>> events(panel.lanes.size() + 1);
  for (const PointMark& point : panel.points)
    if (point.symbol != Symbol::heading)
      (point.lane == none ? events.back() : events[point.lane]).push_back({point.at});
  for (Index index = 0; index < panel.arrows.size(); ++index) {
    const ArrowMark& arrow = panel.arrows[index];
    events[arrow.from].push_back({arrow.sent, none, true});
    if (arrow.fate == Fate::delivered) events[arrow.to].push_back({arrow.ended, index});
  }
  for (std::vector<LaneEvent>& lane : events) sort_stably(lane, {}, &LaneEvent::at);
  return events;
}

std::span<const LaneEvent> events_between(const std::vector<LaneEvent>& events, Instant from, Instant to) {
  const auto first = std::ranges::upper_bound(events, from, {}, &LaneEvent::at);
  return {first, std::ranges::lower_bound(first, events.end(), to, {}, &LaneEvent::at)};
}

std::vector<Bundle> bundles_of(const LanePanel& panel) {
  const std::vector<ArrowMark>& arrows = panel.arrows;
  const std::vector<std::vector<LaneEvent>> events = events_by_lane(panel);
  const auto is_same_broadcast = [&](const ArrowMark& first, const ArrowMark& other) {
    return first.from == other.from && first.sent.time == other.sent.time && first.to != other.to &&
           std::ranges::all_of(events_between(events[first.from], first.sent, other.sent), &LaneEvent::is_send) &&
           events_between(events.back(), first.sent, other.sent).empty();
  };
  std::vector<Index> order(arrows.size());
  std::iota(order.begin(), order.end(), Index{0});
  sort_stably(order, {}, [&](Index arrow) { return arrows[arrow].sent; });
  constexpr std::size_t bundle_size_max = 64;  // each member is compared with all others
  using Latest = std::map<std::tuple<std::string_view, Style, Index>, std::size_t>;  // by label and lane
  Latest by_sender;
  Latest by_receiver;
  std::vector<Bundle> bundles;
  for (const Index index : order) {
    const ArrowMark& arrow = arrows[index];
    const auto join = [&](const Latest& latest, Index lane, const auto& belongs) {
      const auto found = latest.find({arrow.mark.text, arrow.mark.style, lane});
      if (found == latest.end()) return false;
      Bundle& bundle = bundles[found->second];
      const auto admits = [&](Index member) {
        const Mark& mark = arrows[member].mark;
        return belongs(arrows[member], arrow) &&
               (!has_caption(panel, mark) || !arrow.mark.is_numbered || mark.entry == arrow.mark.entry);
      };
      if (bundle.size() == bundle_size_max || !std::ranges::all_of(bundle, admits)) return false;
      bundle.push_back(index);
      return true;
    };
    if (join(by_sender, arrow.from, is_same_broadcast) || join(by_receiver, arrow.to, is_same_gathering)) continue;
    by_sender[{arrow.mark.text, arrow.mark.style, arrow.from}] = bundles.size();
    by_receiver[{arrow.mark.text, arrow.mark.style, arrow.to}] = bundles.size();
    bundles.push_back({index});
  }
  return bundles;
}

Mark shared_mark(const std::vector<ArrowMark>& arrows, const Bundle& bundle) {
  Mark shared = arrows[bundle.front()].mark;
  shared.records.clear();
  for (const Index member : bundle) {
    const Mark& mark = arrows[member].mark;
    shared.records.insert(shared.records.end(), mark.records.begin(), mark.records.end());
    shared.detail = std::min(shared.detail, mark.detail);
    shared.is_highlighted |= mark.is_highlighted;
    if (mark.is_numbered) shared.entry = mark.entry;
    shared.is_numbered |= mark.is_numbered;
  }
  return shared;
}

TraceTime median_delay(const std::vector<ArrowMark>& arrows) {
  std::vector<TraceTime> delays;
  for (const ArrowMark& arrow : arrows)
    if (arrow.fate == Fate::delivered) delays.push_back(arrow.ended.time - arrow.sent.time);
  std::ranges::sort(delays);
  return delays.empty() ? 0 : delays[(delays.size() - 1) / 2];
}

std::string loss_remark(const std::vector<ArrowMark>& arrows, const Bundle& bundle) {
  const auto lost = std::ranges::count(bundle, Fate::lost, [&](Index arrow) { return arrows[arrow].fate; });
  if (lost == 0 || arrows[bundle.front()].mark.text.empty()) return "";
  return lost == std::ssize(bundle) ? " (lost)" : " (" + std::to_string(lost) + " lost)";
}

}  // namespace orrery::diagrams::lane_engine
