// A view chooses the nodes, the window and the flights. What is drawn beside them follows from those.
#include "tools/render/diagrams/scene/message_marks.hpp"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/scene/lane_marks.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

TraceTime last_seen(const Flight& flight) { return flight.fate == Fate::in_flight ? flight.sent : flight.ended; }

/// Puts the sides of the window's first partition next to each other, with their clients on the outside.
void group_by_side(const RunModel& model, TimeSpan window, std::vector<std::size_t>& nodes) {
  const auto cut = std::ranges::find_if(model.cuts, [&](const Cut& each) { return window.meets(each); });
  if (cut == model.cuts.end() || nodes.empty()) return;
  const auto has_side = [&](std::size_t node) { return model.is_client(node) || cut->groups_with(node).size() == 1; };
  if (!std::ranges::all_of(nodes, has_side)) return;
  const std::vector<std::size_t> first_side = cut->groups_with(nodes.front());
  sort_stably(nodes, {}, [&](std::size_t node) {
    const std::vector<std::size_t> side = cut->groups_with(node);
    const bool is_first = side == first_side;
    return std::tuple(!is_first, side.empty(), side, model.is_client(node) != is_first);
  });
}

/// Whether the event gets a point beside the arrows of these flights.
bool is_space_time_point(const EventGraph& graph, Index event, const Flights& flights) {
  const auto is_drawn = [&](Index other) {
    return graph.is(other, Event::Kind::message) &&
           std::ranges::binary_search(flights, std::size_t{graph.events[other].detail});
  };
  const Event& own = graph.events[event];
  switch (own.kind) {
    case Event::Kind::message:
    case Event::Kind::state:
    case Event::Kind::unlabeled_fact:
      return false;
    case Event::Kind::timer:
      return std::ranges::any_of(graph.steps[own.handler].effects,
                                 [&](Index effect) { return graph.is(effect, Event::Kind::role); });
    case Event::Kind::fact:
      return !own.is_repeat || is_drawn(graph.cause(event));
    case Event::Kind::fault:
      return !changes_status(std::get<FaultPhase>(graph.record(event).what));
    default:
      return !own.is_repeat;
  }
}

/// A timer, or a new term that a node merely adopts.
bool is_minor_point(const EventGraph& graph, Index event) {
  if (!graph.is(event, Event::Kind::role)) return graph.is(event, Event::Kind::timer);
  return !graph.role(event).role_changed && graph.role(event).style == RoleStyle::idle;
}

}  // namespace

TraceTime usual_latency(const RunModel& model) {
  constexpr TraceTime without_messages = 1'000'000;
  std::vector<TraceTime> times;
  for (const Flight& flight : model.flights)
    if (flight.fate == Fate::delivered && flight.from != flight.to) times.push_back(flight.ended - flight.sent);
  if (times.empty()) return without_messages;
  const auto middle = times.begin() + std::ssize(times) / 2;
  std::ranges::nth_element(times, middle);
  return std::max<TraceTime>(1, *middle);
}

std::size_t messages_per_page(const ViewOptions& options) {
  constexpr std::size_t on_slide = 24;
  const std::size_t limit = options.size == PageSize::slide ? on_slide : options.message_limit();
  return std::max<std::size_t>(1, options.max_messages.value_or(limit));
}

Flights flights_among(const ViewInput& input, const std::vector<std::size_t>& nodes, TimeSpan window) {
  std::set<std::size_t> named;  // by `show`
  for (const KeyEvent& key : input.key_events)
    for (const Index event : key.occurrences)
      if (input.graph.is(event, Event::Kind::message)) named.insert(input.graph.events[event].detail);
  Flights flights;
  for (std::size_t index = 0; index < input.model.flights.size(); ++index) {
    const Flight& flight = input.model.flights[index];
    if (input.has_entries && !named.contains(index)) continue;
    if (window.meets(TimeSpan{flight.sent, last_seen(flight)}) && input.filter.passes(flight) &&
        std::ranges::binary_search(nodes, flight.from) && std::ranges::binary_search(nodes, flight.to))
      flights.push_back(index);
  }
  return flights;
}

TimeSpan extent_of(const RunModel& model, const Flights& flights, TraceTime time) {
  TimeSpan extent{time, time};
  for (const std::size_t index : flights)
    extent = {std::min(extent.from, model.flights[index].sent), std::max(extent.to, last_seen(model.flights[index]))};
  return extent;
}

std::string repeats_text(const RunModel& model, const Flights& repeated) {
  const auto lost =
      std::ranges::count_if(repeated, [&](std::size_t index) { return model.flights[index].fate == Fate::lost; });
  const std::string text = counted(repeated.size(), "repeated message");
  if (lost == std::ssize(repeated)) return text + (lost == 1 ? ", lost" : ", all lost");
  return lost == 0 ? text : fmt::format("{}, {} of them lost", text, lost);
}

LanePanel node_lanes(const ViewInput& input, std::vector<std::size_t> nodes, TimeSpan window) {
  LanePanel panel{.direction = Direction::down, .axis = input.options.time, .window = window};
  group_by_side(input.model, window, nodes);
  for (const std::size_t node : nodes) {
    const Index lane = panel.add_lane(input.name_mark(node));
    const auto is_downtime = [&](const StatusSpan& status) { return status.node == node && window.meets(status); };
    if (std::ranges::any_of(input.model.statuses, is_downtime) || !input.options.nodes.empty())
      panel.lanes[lane].name.detail = required;
    if (input.filter.roles()) add_role_bars(panel, input.model, lane);
    if (input.filter.faults()) add_status_overlays(panel, input.model, lane);
  }
  return panel;
}

std::vector<Index> events_in(const EventGraph& graph, TimeSpan window) {
  const auto start_of = [&](const Event& event) { return graph.recording->trace.records[event.origin].time; };
  std::vector<Index> events;
  for (auto event = std::ranges::lower_bound(graph.events, window.from, {}, start_of);
       event != graph.events.end() && start_of(*event) <= window.to; ++event)
    events.push_back(static_cast<Index>(event - graph.events.begin()));
  return events;
}

LanePanel space_time_panel(const ViewInput& input, std::vector<std::size_t> nodes, TimeSpan window,
                           const Flights& flights) {
  constexpr std::size_t arrow_detail = 2;  // roles and facts get space for their labels first
  const EventGraph& graph = input.graph;
  LanePanel panel = node_lanes(input, std::move(nodes), window);
  for (const std::size_t index : flights) {
    const Flight& flight = input.model.flights[index];
    ArrowMark arrow = arrow_of(input.model, flight, panel.lane_of(flight.from), panel.lane_of(flight.to));
    arrow.mark.detail = arrow_detail;
    panel.arrows.push_back(std::move(arrow));
  }
  for (const Index event : events_in(graph, window)) {
    const Index node = graph.events[event].node;
    const bool has_lane = node == none || panel.lane_of(node) != none;
    const bool is_wanted = !input.has_entries || graph.is(event, Event::Kind::role);
    if (has_lane && is_wanted && input.allows(event) && is_space_time_point(graph, event, flights))
      add_event(panel, graph, event).detail = is_minor_point(graph, event) ? arrow_detail + 1 : arrow_detail - 1;
  }
  return panel;
}

}  // namespace orrery::diagrams
