// A bar lists every record that it expresses, so that no key event gets a second mark beside it.
#include "tools/render/diagrams/views/bars.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <variant>

#include "tools/render/diagrams/scene/asked.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

/// The first entry, the first violation, or else the first fault that is not there from the start.
TraceTime time_of_first_trouble(const ViewInput& input) {
  const RunModel& model = input.model;
  if (input.has_entries) return std::ranges::find(input.key_events, 1U, &KeyEvent::number)->at.time;
  if (!model.violations.empty()) return model.violations.front().time;
  const auto fault = std::ranges::find_if(model.fault_spans, [](const FaultSpan& each) { return each.from > 0; });
  return fault == model.fault_spans.end() ? 0 : fault->from;
}

struct TimedMark {
  Mark* mark = nullptr;
  TimeSpan time;
};

std::vector<TimedMark> timed_marks_of(LanePanel& panel, Index lane) {
  std::vector<TimedMark> marks;
  for (SpanMark& span : panel.spans)
    if (span.lane == lane) marks.push_back({&span.mark, {span.from.time, span.to.time}});
  for (PointMark& point : panel.points)
    if (point.lane == lane) marks.push_back({&point.mark, {point.at.time, point.at.time}});
  return marks;
}

Index fact_of_interval(const ViewInput& input, const Interval& interval, const std::vector<Index>& candidates,
                       std::span<const std::string> types) {
  const TraceInterval& kind = input.header.intervals[interval.kind];
  for (const Index record : candidates) {
    const auto* const fact = std::get_if<FactObserved>(&input.run.trace.records[record].what);
    if (fact != nullptr && std::ranges::count(types, fact->type) > 0 &&
        (kind.of.empty() || fact->body.member(kind.of) == interval.of) &&
        (kind.whom.empty() || fact->body.member(kind.whom) == interval.whom))
      return record;
  }
  return none;
}

std::vector<KeyEvent> key_events_beside_bars(const ViewInput& input, const LanePanel& panel) {
  std::set<Index> expressed;
  for (const SpanMark& span : panel.spans)
    if (span.form == SpanMark::Form::bar) expressed.insert(span.mark.records.begin(), span.mark.records.end());
  const bool has_only_clients = std::ranges::all_of(
      panel.lanes, [&](const Lane& lane) { return lane.name.node != none && input.model.is_client(lane.name.node); });
  std::vector<KeyEvent> keys = input.key_events;
  std::erase_if(keys, [&](const KeyEvent& key) {
    if (key.kind == KeyEvent::Kind::unresolved && expressed.contains(key.at.record)) return true;
    const bool is_beside_failure =
        !input.model.violations.empty() && key.number == 0 && key.node != none && panel.lane_of(key.node) == none;
    if (is_beside_failure && !key.is_cited && key.kind != KeyEvent::Kind::violation) return true;
    const bool is_decision = key.kind == KeyEvent::Kind::decision;
    return !key.is_cited && (key.is_implied || (is_decision && (key.is_incidental || has_only_clients)));
  });
  // A long run has more key events than any page shows, and plots leave little space for changes of role.
  const std::size_t limit = input.options.size == PageSize::a4 ? 12 : 6;
  const bool has_roles_above_plots =
      !panel.lanes.empty() && panel.lanes.front().axis && !input.options.is_view_automatic &&
      std::ranges::any_of(keys, [&](const KeyEvent& key) { return input.graph.is(key.event, Event::Kind::role); });
  return input.key_events_omitted > 0 || has_roles_above_plots ? leading_events(std::move(keys), limit) : keys;
}

}  // namespace

TimeSpan focused_window(const ViewInput& input, std::vector<TraceTime> times) {
  const TimeSpan all = input.window;
  if (times.empty()) return all;
  for (const FaultSpan& fault : input.model.fault_spans) times.insert(times.end(), {fault.from, fault.to});
  for (const NoteMark& note : input.model.notes) times.push_back(note.time);
  for (const KeyEvent& key : input.key_events) {
    if (key.is_cited || key.kind == KeyEvent::Kind::harm || key.kind == KeyEvent::Kind::violation)
      times.push_back(key.at.time);
    for (const Index event : key.occurrences) times.push_back(input.graph.time(event));
  }
  std::erase_if(times, [&](TraceTime time) { return !all.contains(time); });
  if (times.empty()) return all;
  const auto [first, last] = std::ranges::minmax(times);
  const TraceTime margin = (last - first) / 4;
  const TimeSpan focus{input.options.from ? all.from : std::max(all.from, first - margin),
                       input.options.to ? all.to : std::min(all.to, last + margin)};
  return margin > 0 && focus.to - focus.from <= (all.to - all.from) / 5 * 4 ? focus : all;
}

TimeSpan limited_window(const ViewInput& input, std::vector<TraceTime> times, std::size_t count) {
  const TimeSpan all = input.window;
  std::erase_if(times, [&](TraceTime time) { return !all.contains(time); });
  if ((input.options.from && input.options.to) || count == 0 || times.size() <= count) return all;
  std::ranges::sort(times);
  if (input.options.from) return {all.from, times[count - 1]};
  if (input.options.to) return {times[times.size() - count], all.to};
  const auto trouble =
      static_cast<std::size_t>(std::ranges::lower_bound(times, time_of_first_trouble(input)) - times.begin());
  const std::size_t before = input.model.violations.empty() ? count / 3 : count - count / 6;
  const std::size_t first = std::min(trouble - std::min(trouble, before), times.size() - count);
  TraceTime from = times[first];
  TraceTime to = first + count < times.size() ? times[first + count] : all.to;
  for (const KeyEvent& key : input.key_events) {
    const bool is_entry = input.has_entries && key.number > 0;
    if (key.is_cited || is_entry) from = std::min(from, key.at.time);
    if (is_entry) to = std::max(to, input.graph.time(key.event));
  }
  return {from, to};
}

std::vector<TraceTime> times_of_changes(const std::vector<Interval>& intervals) {
  std::vector<TraceTime> times;
  for (const Interval& interval : intervals) {
    times.push_back(interval.from);
    if (interval.ended) times.push_back(interval.to);
  }
  return times;
}

bool is_brief(const LanePanel& panel, TimeSpan time) {
  return time.to - time.from < (panel.window.to - panel.window.from) / 20;
}

Index add_required_lane(LanePanel& panel, std::string name, std::size_t node) {
  return panel.add_lane({.text = std::move(name), .detail = required, .node = static_cast<Index>(node)});
}

Index add_role_lane(LanePanel& panel, const ViewInput& input, std::size_t node) {
  const Index lane = add_required_lane(panel, input.name(node), node);
  const std::size_t first = panel.spans.size();
  add_role_bars(panel, input.model, lane);
  for (SpanMark& bar : std::span(panel.spans).subspan(first)) {
    if (!is_brief(panel, {bar.from.time, bar.to.time}) || bar.mark.style == style_of(RoleStyle::active)) continue;
    bar.mark.text.clear();
    std::string role = std::exchange(bar.mark.short_text, "");
    if (bar.mark.style != style_of(RoleStyle::idle)) bar.mark.legend = std::move(role);
  }
  add_status_overlays(panel, input.model, lane);
  return lane;
}

Index merge_last_lane(LanePanel& panel, Index first) {
  const TraceTime resolution = (panel.window.to - panel.window.from) / 100;
  const auto look_alike = [&](const TimedMark& a, const TimedMark& b) {
    return a.mark->text == b.mark->text && a.mark->style == b.mark->style &&
           std::abs(a.time.from - b.time.from) <= resolution && std::abs(a.time.to - b.time.to) <= resolution;
  };
  const auto last = static_cast<Index>(panel.lanes.size() - 1);
  const std::vector<TimedMark> own = timed_marks_of(panel, last);
  for (Index lane = first; lane < last; ++lane) {
    const std::vector<TimedMark> other = timed_marks_of(panel, lane);
    if (!std::ranges::equal(own, other, look_alike)) continue;
    for (std::size_t i = 0; i < own.size(); ++i)
      std::ranges::copy(own[i].mark->records, std::back_inserter(other[i].mark->records));
    std::erase_if(panel.spans, [&](const SpanMark& span) { return span.lane == last; });
    std::erase_if(panel.points, [&](const PointMark& point) { return point.lane == last; });
    panel.lanes.pop_back();
    return lane;
  }
  return last;
}

std::vector<Index> records_of_event(const ViewInput& input, TraceTime time, std::uint64_t event) {
  const std::vector<TraceRecord>& all = input.run.trace.records;
  const auto position = [](const TraceRecord& record) { return std::pair(record.time, record.event); };
  std::vector<Index> records;
  for (auto record = std::ranges::lower_bound(all, std::pair(time, event), {}, position);
       record != all.end() && position(*record) == std::pair(time, event); ++record)
    records.push_back(static_cast<Index>(record - all.begin()));
  return records;
}

Index opening_fact(const ViewInput& input, const Interval& interval) {
  return fact_of_interval(input, interval, records_of_event(input, interval.from, interval.from_event),
                          {&input.header.intervals[interval.kind].begins, 1});
}

Index closing_fact(const ViewInput& input, const Interval& interval) {
  return fact_of_interval(input, interval, records_of_event(input, interval.to, interval.to_event),
                          input.header.intervals[interval.kind].ends);
}

SpanMark interval_bar(const ViewInput& input, const Interval& interval, Index lane, Mark mark) {
  const Index opening = opening_fact(input, interval);
  const Index closing = closing_fact(input, interval);
  mark.records = {opening, closing};
  std::erase(mark.records, none);
  return {std::move(mark), lane, {interval.from, opening}, {interval.to, closing}};
}

Mark outcome_mark(OperationPhase outcome) {
  if (outcome == OperationPhase::ok) return {.style = {Tone::good}, .legend = "succeeded"};
  if (outcome == OperationPhase::fail) return {.style = {Tone::harm}, .legend = "failed"};
  if (outcome == OperationPhase::unknown) return {.style = {Tone::warning}, .legend = "outcome unknown"};
  return {.style = {Tone::pending}, .legend = "pending"};
}

SpanMark operation_bar(const Operation& operation, Index lane) {
  Mark mark = outcome_mark(operation.outcome);
  std::string result = operation.outcome == OperationPhase::unknown ? "?" : operation.result;
  if (result.empty() && operation.outcome == OperationPhase::fail) result = "failed";
  mark.text = result.empty() ? operation.label : operation.label + " → " + result;
  mark.records = {operation.record, operation.end_record};
  std::erase(mark.records, none);
  return {std::move(mark), lane, {operation.from, operation.record}, {operation.to, operation.end_record}};
}

void sum_up(Mark& mark, const ViewInput& input, const std::function<bool(const KeyEvent&)>& is_included) {
  for (const KeyEvent& key : input.key_events)
    if (!key.is_cited && key.at.record != none && is_included(key)) mark.records.push_back(key.at.record);
}

bool is_traffic(const KeyEvent& key) {
  return key.kind == KeyEvent::Kind::workload || key.kind == KeyEvent::Kind::fault_effect;
}

std::string node_list_text(const ViewInput& input, const std::vector<std::size_t>& nodes) {
  constexpr std::size_t names_max = 3;
  if (nodes.size() > names_max) return counted(nodes.size(), "node");
  std::vector<std::string> names(nodes.size());
  std::ranges::transform(nodes, names.begin(), [&](std::size_t node) { return input.name(node); });
  return joined(names);
}

Scene bar_scene(const ViewInput& input, LanePanel panel, const std::vector<std::string>& omitted) {
  const TimeSpan window = panel.window;
  const std::vector<KeyEvent> key_events = key_events_beside_bars(input, panel);
  Scene scene = lane_scene(input, std::move(panel), key_events);
  if (!input.has_entries) scene.caption = {window_text(window, input.model)};
  if (!omitted.empty()) scene.caption.push_back("not shown: " + joined(omitted, "; "));
  return scene;
}

std::size_t TimeBins::index_of(TraceTime time) const {
  const auto since = static_cast<double>(std::clamp(time, window.from, window.to) - window.from);
  return std::min(static_cast<std::size_t>(since / 1e9 / seconds()), count - 1);
}

TimeSpan TimeBins::span_of(std::size_t bin) const {
  const auto start = [&](std::size_t index) {
    return window.from + (window.to - window.from) * static_cast<TraceTime>(index) / static_cast<TraceTime>(count);
  };
  return {start(bin), start(bin + 1)};
}

double TimeBins::seconds() const {
  return static_cast<double>(std::max<TraceTime>(window.to - window.from, 1)) / 1e9 / static_cast<double>(count);
}

void stack_columns(LanePanel& panel, Index lane, Mark mark, std::span<const double> values,
                   std::vector<double>& heights) {
  const TimeBins bins{panel.window, values.size()};
  heights.resize(values.size());
  SeriesMark series{std::move(mark), lane, SeriesMark::Form::columns};
  for (std::size_t bin = 0; bin < values.size(); ++bin) {
    if (values[bin] > 0) series.samples.push_back({bins.span_of(bin), values[bin], heights[bin]});
    heights[bin] += values[bin];
  }
  if (!series.samples.empty()) panel.series.push_back(std::move(series));
}

}  // namespace orrery::diagrams
