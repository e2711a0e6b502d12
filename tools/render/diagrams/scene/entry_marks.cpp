// In rows, a caption heads a section. On a time axis it goes to the margin, and its number to the first event.
#include "tools/render/diagrams/scene/entry_marks.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "tools/render/diagrams/scene/hidden_fields.hpp"
#include "tools/render/diagrams/scene/lane_marks.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {
namespace {

std::vector<std::size_t> nodes_of_event(const EventGraph& graph, Index event) {
  if (graph.is(event, Event::Kind::message)) return {graph.flight(event).from, graph.flight(event).to};
  return graph.events[event].node == none ? std::vector<std::size_t>()
                                          : std::vector<std::size_t>{graph.events[event].node};
}

/// The lane of a bar or a point that stands for the event, which need not be its node's; none if there is no such mark.
Index lane_with_record(const LanePanel& panel, Index record) {
  for (const PointMark& point : panel.points)
    if (std::ranges::count(point.mark.records, record) > 0) return point.lane;
  for (const SpanMark& span : panel.spans)
    if (std::ranges::count(span.mark.records, record) > 0) return span.lane;
  return none;
}

/// The nodes that would need a lane for the event to be drawn.
std::vector<std::size_t> nodes_without_lane(const LanePanel& panel, const EventGraph& graph, Index event) {
  std::vector<std::size_t> nodes = nodes_of_event(graph, event);
  std::erase_if(nodes, [&](std::size_t node) {
    return panel.lane_of(node) != none ||
           (!graph.is(event, Event::Kind::message) && lane_with_record(panel, graph.events[event].record) != none);
  });
  return nodes;
}

/// An operation is drawn as its requests, if it has any.
std::vector<Index> drawn_events(const EventGraph& graph, const KeyEvent& key) {
  std::vector<Index> events;
  for (const Index event : key.occurrences) {
    const EventSet requests = graph.is(event, Event::Kind::invoke) ? requests_of(graph, event) : EventSet();
    events.insert(events.end(), requests.begin(), requests.end());
    if (requests.empty()) events.push_back(event);
  }
  return events;
}

/// The events that can be drawn, in groups that share a label. In rows, those with a new label come first.
std::vector<std::vector<Index>> entry_rounds(const LanePanel& panel, const ViewInput& input, const KeyEvent& key) {
  const EventGraph& graph = input.graph;
  std::vector<std::vector<Index>> rounds;
  std::map<std::pair<Index, std::string>, std::size_t> positions;
  std::map<std::pair<Index, std::string>, Index> firsts;  // by node and label
  for (const Index event : drawn_events(graph, key)) {
    if (!panel.window.contains(graph.time(event)) || !nodes_without_lane(panel, graph, event).empty()) continue;
    const auto [position, is_new] =
        positions.try_emplace({round_number(graph, event), text_of(graph, event)}, rounds.size());
    if (is_new) rounds.emplace_back();
    rounds[position->second].push_back(event);
    firsts.try_emplace({graph.events[event].node, text_of(graph, event)}, event);
  }
  if (!panel.axis)
    std::stable_partition(rounds.begin(), rounds.end(), [&](const std::vector<Index>& round) {
      return firsts.at({graph.events[round.front()].node, text_of(graph, round.front())}) == round.front();
    });
  return rounds;
}

/// The view's own arrow or point for the event, or else a new one. In rows, a reply also stands for its result.
Mark& mark_for_entry(LanePanel& panel, const EventGraph& graph, Index event) {
  if (const Index reply = reply_with(graph, event);
      reply != none && !panel.axis && nodes_without_lane(panel, graph, reply).empty()) {
    Mark& mark = mark_for_entry(panel, graph, reply);
    if (std::ranges::count(mark.records, graph.events[event].record) > 0) return mark;
    mark.text = text_of(graph, event);
    mark.records.push_back(graph.events[event].record);
    return mark;
  }
  const auto is_own = [&](const Mark& mark) {
    return !mark.records.empty() && mark.records.front() == graph.events[event].origin;
  };
  for (ArrowMark& arrow : panel.arrows)
    if (is_own(arrow.mark)) return arrow.mark;
  for (PointMark& point : panel.points)
    if (is_own(point.mark) && point.symbol != Symbol::heading) return point.mark;
  const Index shared_lane = lane_with_record(panel, graph.events[event].record);
  Mark& mark = add_event(panel, graph, event);
  mark.detail = none;
  if (!panel.has_labeled_bars() || graph.is(event, Event::Kind::message)) return mark;
  PointMark& point = panel.points.back();
  if (point.symbol == Symbol::pill) point = {{.text = mark.text, .records = mark.records}, point.lane, point.at};
  if (shared_lane != none) point.lane = shared_lane;
  if (graph.is(event, Event::Kind::fault)) point.lane = none;  // as for any other fault
  return point.mark;
}

/// In rows, an operation also has its reply and its result, and a fact has the message on whose arrival it happened.
/// What another entry names belongs to that entry.
std::vector<Index> companions_of(const ViewInput& input, const KeyEvent& key, Index event) {
  const EventGraph& graph = input.graph;
  const Index invoke = graph.is(event, Event::Kind::invoke) ? event : graph.events[event].invoke;
  const Index result = graph.is(key.event, Event::Kind::invoke) && invoke != none ? graph.events[invoke].result : none;
  std::vector<Index> events;
  if (result != none) events.push_back(result);
  const bool is_outcome =
      graph.is(event, Event::Kind::result) || std::holds_alternative<FactObserved>(graph.record(event).what);
  const Index cause = result != none ? graph.cause(result) : is_outcome ? graph.cause(event) : none;
  if (graph.is(cause, Event::Kind::message) && !key.is_interval()) events.push_back(cause);
  const auto is_named = [&](Index each) {
    return std::ranges::any_of(input.key_events, [&](const KeyEvent& other) {
      return other.number > 0 && std::ranges::count(other.occurrences, each) > 0;
    });
  };
  if (is_named(result) || reply_with(graph, event) != none) return {};
  std::erase_if(events, is_named);
  return events;
}

/// A section begins with what its first event brings along, unless another key event comes in between.
Instant start_of_section(const ViewInput& input, const KeyEvent& key) {
  const EventGraph& graph = input.graph;
  std::vector<Index> events = companions_of(input, key, key.event);
  if (const Index step = graph.events[key.event].step; step != none)
    std::ranges::copy_if(graph.steps[step].effects, std::back_inserter(events),
                         [&](Index effect) { return graph.is(effect, Event::Kind::role); });
  Instant start = key.at;
  for (const Index event : events) {
    const Instant at{input.run.trace.records[graph.events[event].origin].time, graph.events[event].origin};
    const auto is_between = [&](const KeyEvent& other) {
      return &other != &key &&
             ((at <= other.at && other.at <= key.at) || std::ranges::count(other.occurrences, event) > 0);
    };
    if (std::ranges::none_of(input.key_events, is_between)) start = std::min(start, at);
  }
  return start;
}

void add_bracket(LanePanel& panel, const ViewInput& input, const KeyEvent& key) {
  const EventGraph& graph = input.graph;
  Index lane = 0;
  for (const Index event : {key.event, key.end}) {
    const auto* const fault = std::get_if<FaultPhase>(&graph.record(event).what);
    for (const std::size_t node : fault != nullptr ? fault->nodes : nodes_of_event(graph, event))
      if (panel.lane_of(node) != none) lane = panel.lane_of(node);
  }
  Mark mark{.style = {Tone::strong}, .detail = required, .entry = key.number};
  if (!panel.is_in_rows_down()) (mark = input.entry_mark(key)).text = key.label;
  panel.spans.push_back(
      {mark, lane, key.at, {graph.time(key.end), graph.events[key.end].record}, SpanMark::Form::bracket});
}

}  // namespace

void add_entry_lanes(LanePanel& panel, const ViewInput& input) {
  for (const KeyEvent& key : input.key_events) {
    const bool is_filter = key.number == 0 && !key.is_cited;
    if (panel.axis && (key.is_interval() || (is_filter && panel.direction == Direction::down))) continue;
    for (const Index event : drawn_events(input.graph, key))
      for (const std::size_t node : nodes_without_lane(panel, input.graph, event))
        if (panel.lane_of(node) == none && std::ranges::binary_search(input.nodes, node)) {
          const Index lane = panel.add_lane(input.name_mark(node));
          panel.lanes[lane].name.is_general = true;
          add_status_overlays(panel, input.model, lane);
        }
  }
}

void add_entry_marks(LanePanel& panel, const ViewInput& input, const KeyEvent& key) {
  constexpr std::size_t rows_required = 4;
  constexpr std::size_t rounds_on_axis = 45;
  constexpr std::size_t labels_on_axis = 6;
  const EventGraph& graph = input.graph;
  if (key.is_interval()) add_bracket(panel, input, key);
  const bool is_all_drawn = panel.axis && panel.direction == Direction::down && key.number == 0 && !key.is_cited;
  std::vector<std::vector<Index>> rounds = entry_rounds(panel, input, key);
  if (rounds.empty() || is_all_drawn || (key.is_interval() && panel.axis)) return;
  const std::size_t count = rounds.size();
  const bool is_filter = key.number == 0 && !key.is_cited;
  std::set<std::string> labels;
  for (const std::vector<Index>& round : rounds) labels.insert(text_of(graph, round.front()));
  const std::size_t rows = is_filter ? input.options.message_limit() * input.options.pages
                                     : std::clamp(labels.size(), rows_required, 2 * rows_required);
  labels.clear();
  rounds.resize(std::min(count, panel.axis ? rounds_on_axis : rows));
  const bool has_heading = panel.is_in_rows_down() && (!key.caption.empty() || key.is_interval());
  const bool has_number = key.number > 0 && !has_heading && !key.is_interval();
  for (std::size_t round = 0; round < rounds.size(); ++round) {
    const bool is_new = labels.insert(text_of(graph, rounds[round].front())).second && labels.size() <= labels_on_axis;
    const std::size_t detail = round < (panel.axis ? 1 : rows_required) ? required : round;
    for (const Index event : rounds[round]) {
      for (const Index other : panel.axis || is_filter ? std::vector<Index>() : companions_of(input, key, event))
        if (input.window.contains(graph.time(other)) && nodes_without_lane(panel, graph, other).empty()) {
          Mark& companion = mark_for_entry(panel, graph, other);
          companion.detail = std::min(companion.detail, detail);
          if (companion.entry == 0) companion.entry = key.number;
        }
      Mark& mark = mark_for_entry(panel, graph, event);
      if (graph.is(key.event, Event::Kind::invoke) && graph.is(event, Event::Kind::message) &&
          graph.events[event].invoke != none)
        mark.records.push_back(graph.events[graph.events[event].invoke].record);
      mark.detail = std::min(mark.detail, detail);
      mark.is_highlighted |= key.is_cited;
      if (const std::string fields = tested_fields(graph, event, key.fields); !mark.text.contains(fields))
        mark.text += " (" + fields + ")";
      if (mark.is_numbered || (mark.entry > 0 && !has_number)) continue;  // it is also that of an earlier entry
      mark.entry = key.number;
      if (panel.axis && !is_new) mark.text.clear();
      if (round > 0) continue;
      if (has_number && !key.caption.empty()) mark.text = key.caption;
      if (!is_filter && count > (panel.axis ? rounds_on_axis : rows_required))
        mark.text += fmt::format(" (first of {})", count);
      mark.is_numbered = has_number;
      mark.short_text.clear();
    }
  }
  if (!has_heading) return;
  Mark heading = input.entry_mark(key);
  heading.text = key.label;
  const auto first_other =
      std::ranges::find_if(panel.points, [](const PointMark& point) { return point.symbol != Symbol::heading; });
  panel.points.insert(first_other, {std::move(heading), none, start_of_section(input, key), Symbol::heading});
}

}  // namespace orrery::diagrams
