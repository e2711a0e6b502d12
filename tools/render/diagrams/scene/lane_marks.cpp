// A view draws what it understands, and the remaining key events get general marks here, so no view can lose one.
#include "tools/render/diagrams/scene/lane_marks.hpp"

#include <algorithm>
#include <map>
#include <span>

#include "tools/render/diagrams/scene/entry_marks.hpp"
#include "tools/render/events/show.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {

namespace {

/// A partition affects all sides but its largest. Empty: the fault names no node.
std::vector<std::size_t> affected_nodes(const FaultPhase& fault) {
  if (fault.groups.size() < 2) return fault.nodes;
  const auto largest = std::max_element(fault.groups.rbegin(), fault.groups.rend(),
                                        [](const auto& a, const auto& b) { return a.size() < b.size(); });
  std::vector<std::size_t> nodes;
  for (const std::vector<std::size_t>& group : fault.groups)
    if (&group != &*largest) nodes.insert(nodes.end(), group.begin(), group.end());
  return nodes;
}

bool plots_all_nodes(const Lane& lane) { return lane.name.node == none && lane.axis; }

/// A crash or a pause ends for each node when it runs again, whichever fault brings that about.
void tint_downtime(LanePanel& panel, const RunModel& model, const FaultSpan& fault) {
  for (auto status = std::ranges::lower_bound(model.statuses, fault.from, {}, &StatusSpan::from);
       status != model.statuses.end() && status->from == fault.from; ++status) {
    if (std::ranges::count(fault.nodes, status->node) == 0) continue;
    for (Index lane = 0; lane < panel.lanes.size(); ++lane)
      if (panel.lanes[lane].name.node == status->node || plots_all_nodes(panel.lanes[lane]))
        panel.spans.push_back({{.style = {Tone::fault}},
                               lane,
                               {status->from, status->record},
                               {status->to, status->end_record},
                               SpanMark::Form::tint});
  }
}

std::pair<Style, Symbol> look_of(const EventGraph& graph, Index event) {
  const auto* const changed = std::get_if<StatusChanged>(&graph.record(event).what);
  if (changed != nullptr && changed->status == NodeStatus::halted) return {{Tone::harm}, Symbol::dot};
  if (is_refusal(graph, event)) return {{Tone::decision}, Symbol::dot};
  if (const auto* const fact = std::get_if<FactObserved>(&graph.record(event).what)) {
    if (fact->significance == Significance::routine) return {{}, Symbol::dot};
    return {{fact->significance == Significance::harm ? Tone::harm : Tone::decision}, Symbol::dot};
  }
  switch (graph.events[event].kind) {
    case Event::Kind::timer:
      return {{Tone::muted}, Symbol::tick};
    case Event::Kind::invoke:
    case Event::Kind::result:
      return {{Tone::operation}, Symbol::dot};
    case Event::Kind::role:
      return {style_of(graph.role(event).style), Symbol::pill};
    case Event::Kind::status:
    case Event::Kind::fault:
      return {{Tone::fault}, Symbol::diamond};
    case Event::Kind::note:
      return {{Tone::note}, Symbol::text};
    case Event::Kind::violation:
      return {{Tone::harm}, Symbol::stop};
    default:
      return {{}, Symbol::dot};
  }
}

std::pair<Style, Symbol> look_of(const EventGraph& graph, const KeyEvent& key) {
  if (key.kind == KeyEvent::Kind::fault_effect) return {{Tone::harm}, Symbol::cross};
  if (key.kind == KeyEvent::Kind::unresolved) return {{Tone::harm}, Symbol::circle};
  if (key.kind == KeyEvent::Kind::harm) return {{Tone::harm}, Symbol::dot};
  return look_of(graph, key.event);
}

void emphasize(Mark& mark, const KeyEvent& key) {
  mark.detail = required;
  mark.is_highlighted |= key.is_cited && key.number == 0;
  if (key.number == 0) return;
  mark.entry = key.number;
  mark.is_numbered = true;
}

void add_general_mark(LanePanel& panel, const ViewInput& input, const KeyEvent& key) {
  const bool is_in_header = key.kind == KeyEvent::Kind::fault && panel.has_labeled_bars();
  const Index lane = is_in_header ? none : panel.lane_of(key.node);
  const auto [style, symbol] = look_of(input.graph, key);
  // Only the sentence of a loss says what the entries were to the system, such as acknowledged writes.
  const bool needs_sentence = (lane == none && key.node != none) || input.graph.is(key.event, Event::Kind::log_loss);
  Mark mark{.text = needs_sentence ? key.sentence : key.label,
            .style = style,
            .records = input.records_of(key),
            .node = key.node,
            .is_general = true};
  emphasize(mark, key);
  if (key.kind == KeyEvent::Kind::violation) mark.text.clear();  // it has a box
  if (input.graph.is(key.event, Event::Kind::message)) {
    const Flight& flight = input.graph.flight(key.event);
    ArrowMark arrow = arrow_of(input.model, flight, panel.lane_of(flight.from), panel.lane_of(flight.to));
    if (arrow.from != none && arrow.to != none) {
      mark.style = arrow.mark.style;
      arrow.mark = std::move(mark);
      return panel.arrows.push_back(std::move(arrow));
    }
  }
  panel.points.push_back({std::move(mark), lane, key.at, symbol});
}

/// A tint needs a name even if its fault began before the window. Downtime has its own.
void name_ongoing_fault(LanePanel& panel, const Recording& run, const FaultSpan& fault) {
  if (fault.from >= panel.window.from || changes_status(std::get<FaultPhase>(run.trace.records[fault.record].what)))
    return;
  panel.points.push_back(
      {{.text = "ongoing: " + fault.text, .style = {Tone::fault}, .detail = required, .is_general = true},
       none,
       {panel.window.from, 0},
       Symbol::diamond});
}

/// Whether the fault is one of the network that no entry of `show` names.
bool is_beside_the_point(const ViewInput& input, const FaultSpan& fault) {
  const auto is_named = [&](const KeyEvent& key) {
    return std::ranges::any_of(key.occurrences,
                               [&](Index event) { return input.graph.events[event].record == fault.record; });
  };
  return input.has_entries && is_network_fault(std::get<FaultPhase>(input.run.trace.records[fault.record].what)) &&
         std::ranges::none_of(input.key_events, is_named);
}

/// A partition needs no sentence, because the legend explains its shape. Other faults of the network have no shape.
void add_partition_shape(LanePanel& panel, const Recording& run, const FaultSpan& fault) {
  const auto& phase = std::get<FaultPhase>(run.trace.records[fault.record].what);
  if (phase.groups.empty() || phase.verb == "cut") return;
  const std::size_t first = panel.spans.size();
  add_fault_spans(panel, run, fault);
  for (SpanMark& span : std::span(panel.spans).subspan(first))
    if (span.form == SpanMark::Form::tint) span.mark.legend = "partitioned";
}

/// A mark that stands for several events has words only for the first. That is enough for a decision or an operation,
/// whose effect it shows, but not for harm, a fault or the cause of a violation.
bool has_words_for(const Mark& mark, const KeyEvent& key, Index record) {
  const bool needs_own = key.kind == KeyEvent::Kind::harm || key.kind == KeyEvent::Kind::fault ||
                         (key.number > 0 && key.kind != KeyEvent::Kind::operation && key.end == none);
  if (key.number > 0 && mark.text.empty() && mark.records.front() != record) return false;
  return !needs_own || mark.records.front() == record || mark.style.tone == Tone::harm ||
         mark.style.tone == Tone::request || mark.style.tone == Tone::reply;
}

void add_key_events(LanePanel& panel, const ViewInput& input, const std::vector<KeyEvent>& key_events) {
  std::multimap<Index, Mark*> marks;
  visit_marks(panel, [&](Mark& mark) {
    for (const Index record : mark.records) marks.emplace(record, &mark);
  });
  const auto mark_of = [&](const KeyEvent& key) -> Mark* {
    for (const Index record : input.records_of(key))
      for (auto [each, end] = marks.equal_range(record); each != end; ++each)
        if (has_words_for(*each->second, key, record) && (key.number == 0 || !each->second->is_numbered))
          return each->second;
    return nullptr;
  };
  std::vector<const KeyEvent*> missing;
  for (const KeyEvent& key : key_events) {
    using enum KeyEvent::Kind;
    if (key.kind == workload || key.kind == setup || key.kind == shown || key.is_implied ||
        !panel.window.contains(key.at.time))
      continue;
    // In rows, only a line at the end can say that something has lasted.
    if (Mark* const mark = mark_of(key); mark != nullptr && (key.kind != unresolved || panel.axis))
      emphasize(*mark, key);
    else
      missing.push_back(&key);
  }
  for (const KeyEvent* key : missing) add_general_mark(panel, input, *key);
  for (const KeyEvent& key : key_events)
    if (key.kind == KeyEvent::Kind::shown) add_entry_marks(panel, input, key);
  // What else a view notes on its bars would compete with the entries.
  for (PointMark& point : panel.points)
    if (input.has_entries && panel.has_labeled_bars() && point.mark.entry == 0 && !point.mark.is_general &&
        !point.mark.records.empty())
      point.mark.text.clear();
}

}  // namespace

ArrowMark arrow_of(const RunModel& model, const Flight& flight, Index from_lane, Index to_lane) {
  const TraceMessageType& type = model.types[flight.type];
  const Style style{type.reply ? Tone::reply : Tone::request, type.family};
  ArrowMark arrow{{flight.label, style, {flight.record}}, from_lane,  to_lane, {flight.sent, flight.record},
                  {flight.ended, flight.end_record},      flight.fate};
  if (flight.copy) arrow.mark.text += " (duplicate)";
  if (flight.end_record != none) arrow.mark.records.push_back(flight.end_record);
  return arrow;
}

Mark& add_event(LanePanel& panel, const EventGraph& graph, Index event) {
  const Event& own = graph.events[event];
  if (own.kind == Event::Kind::message) {
    const Flight& flight = graph.flight(event);
    return panel.arrows
        .emplace_back(arrow_of(graph.model(), flight, panel.lane_of(flight.from), panel.lane_of(flight.to)))
        .mark;
  }
  Index node = own.node;
  const auto* const fault = std::get_if<FaultPhase>(&graph.record(event).what);
  if (fault != nullptr && fault->nodes.size() == 1 && fault->groups.empty())
    node = static_cast<Index>(fault->nodes.front());
  const auto [style, symbol] = look_of(graph, event);
  // A violation comes after all that its handler did.
  const Instant at{graph.time(event), own.kind == Event::Kind::violation ? none : own.record};
  Mark mark{.text = text_of(graph, event), .style = style, .records = {own.record}, .node = node};
  panel.points.push_back({std::move(mark), panel.lane_of(node), at, symbol});
  return panel.points.back().mark;
}

bool changes_status(const FaultPhase& fault) {
  return fault.verb == "crash" || fault.verb == "restart" || fault.verb == "pause";
}

void add_fault_spans(LanePanel& panel, const Recording& run, const FaultSpan& fault) {
  if (fault.moment) return;
  const auto& phase = std::get<FaultPhase>(run.trace.records[fault.record].what);
  const std::vector<std::size_t> affected = affected_nodes(phase);
  if (changes_status(phase)) return tint_downtime(panel, run.model, fault);
  const auto add = [&](Index lane, SpanMark::Form form, std::size_t side) {
    panel.spans.push_back(
        {{.style = {Tone::fault, side}}, lane, {fault.from, fault.record}, {fault.to, fault.end_record}, form});
  };
  // A wall would also stand between a third server and one end of a single link.
  const auto has_no_side = [&](const Lane& lane) {
    return lane.name.node != none && run.model.nodes[lane.name.node].kind == "server" &&
           Cut{.label = {}, .groups = phase.groups}.groups_with(lane.name.node).empty();
  };
  if (affected.empty() || (phase.verb == "cut" && std::ranges::any_of(panel.lanes, has_no_side)))
    return add(none, SpanMark::Form::tint, 0);
  for (Index lane = 0; lane < panel.lanes.size(); ++lane) {
    const Index node = panel.lanes[lane].name.node;
    if (plots_all_nodes(panel.lanes[lane]) || std::ranges::count(affected, node) > 0)
      add(lane, SpanMark::Form::tint, 0);
    for (std::size_t side = 0; side < phase.groups.size() && !phase.one_way; ++side)
      if (std::ranges::count(phase.groups[side], node) > 0) add(lane, SpanMark::Form::side, side);
  }
}

void add_role_bars(LanePanel& panel, const RunModel& model, Index lane) {
  const Index node = panel.lanes[lane].name.node;
  std::map<Instant, const FaceMark*> changes{{{kNever}, nullptr}};  // null: it has no role
  for (const FaceMark& face : model.faces)
    if (face.node == node) changes[{face.time, face.record}] = &face;
  for (const StatusSpan& status : model.statuses) {
    if (status.node != node || status.status == NodeStatus::paused) continue;
    const auto crash = changes.emplace(Instant{status.from, status.record}, nullptr).first;
    // After a restart, a trace repeats the node's state only if it differs.
    if (crash != changes.begin()) changes.emplace(Instant{status.to, status.end_record}, std::prev(crash)->second);
  }
  for (auto change = changes.begin(); std::next(change) != changes.end(); ++change) {
    const auto& [from, face] = *change;
    const Instant to = std::next(change)->first;
    if (face == nullptr || face->role.empty() ||
        (from.time == to.time && (panel.has_labeled_bars() || face->record < from.record)) ||
        !panel.window.meets(TimeSpan{from.time, to.time}))
      continue;
    Mark mark{.text = face->words(), .style = style_of(face->style), .short_text = face->role};
    std::ranges::replace(mark.text, '_', ' ');
    if (panel.has_labeled_bars()) mark.records = {face->record};
    panel.spans.push_back({std::move(mark), lane, from, to});
  }
}

void add_status_overlays(LanePanel& panel, const RunModel& model, Index lane) {
  for (const StatusSpan& status : model.statuses) {
    if (status.node != panel.lanes[lane].name.node || !panel.window.meets(status)) continue;
    // It stands for no record, because it does not say why.
    Mark mark = status.status == NodeStatus::paused ? Mark{"paused", {Tone::paused}} : Mark{"down", {Tone::down}};
    panel.spans.push_back(
        {std::move(mark), lane, {status.from, status.record}, {status.to, status.end_record}, SpanMark::Form::overlay});
  }
}

Scene lane_scene(const ViewInput& input, LanePanel panel) {
  return lane_scene(input, std::move(panel), input.key_events);
}

Scene lane_scene(const ViewInput& input, LanePanel panel, const std::vector<KeyEvent>& key_events) {
  add_entry_lanes(panel, input);
  for (const FaultSpan& fault : input.model.fault_spans) {
    if (!input.filter.faults() || !panel.window.meets(fault)) continue;
    if (is_beside_the_point(input, fault)) {
      add_partition_shape(panel, input.run, fault);
    } else {
      add_fault_spans(panel, input.run, fault);
      name_ongoing_fault(panel, input.run, fault);
    }
  }
  add_key_events(panel, input, key_events);
  std::stable_partition(panel.points.begin(), panel.points.end(),
                        [](const PointMark& point) { return point.symbol != Symbol::stop; });  // on top
  Scene scene = scene_for(input, panel.window);
  const bool is_to_scale = panel.axis && panel.axis != TimeMode::events;
  scene.footer.front() += kSeparator + (input.header.real ? "real" : "simulated") +
                          (is_to_scale ? " time, to scale" : " time, not to scale");
  if (input.key_events_omitted > 0)
    scene.note = counted(input.key_events_omitted, "more key event") + "; --from and --to select others";
  scene.is_wide = panel.direction == Direction::right;
  scene.parts.push_back({std::move(panel)});
  return scene;
}

}  // namespace orrery::diagrams
