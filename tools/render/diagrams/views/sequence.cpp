// The sequence diagram: the key events and their explanations (events/explanations.hpp) in rows.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/scene/failure_marks.hpp"
#include "tools/render/diagrams/scene/hidden_fields.hpp"
#include "tools/render/diagrams/scene/lane_marks.hpp"
#include "tools/render/diagrams/scene/log_strips.hpp"
#include "tools/render/diagrams/scene/message_marks.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {

namespace {

class SequenceRows {
 public:
  explicit SequenceRows(const ViewInput& input) : input_(input), graph_(input.graph), details_(input.explanations) {
    for (const KeyEvent& key : input.key_events) add_key_event(key);
    if (input.has_entries) add_role_changes();
    for (const KeyEvent& key : input.key_events)
      if (key.is_cited && key.occurrences.empty() && key.node != none && input.model.is_client(key.node))
        for (const Index request : time_limits_of(graph_, key.node)) details_[request] = required;
    std::erase_if(details_, [&](const auto& each) { return !input.window.contains(graph_.time(each.first)); });
  }

  LanePanel take_panel() && {
    panel_ = node_lanes(input_, nodes(), input_.window);
    panel_.direction = input_.options.direction.value_or(Direction::down);
    panel_.axis = std::nullopt;
    panel_.pages = input_.options.pages;
    for (Lane& lane : panel_.lanes)
      if (is_counted(lane.name.node)) lane.name.detail = required;
    const std::map<Index, std::string> fields = failure_fields();
    for (const auto& [event, detail] : details_) {
      if (!input_.allows(event)) {
        add_half_message(event, detail);
        continue;
      }
      Mark& mark = add_event(panel_, graph_, event);
      mark.detail = detail;
      if (labels_.contains(event)) mark.text = labels_.at(event);
      if (fields.contains(event) && !mark.text.empty()) mark.text += " (" + fields.at(event) + ")";
      if (absorbed_.contains(event)) mark.records.push_back(graph_.events[absorbed_.at(event)].record);
    }
    add_workload_outcome();
    return std::move(panel_);
  }

 private:
  using Kind = Event::Kind;

  void add_key_event(const KeyEvent& key) {
    if (key.event == none || key.is_implied || key.kind == KeyEvent::Kind::shown) return;
    if (graph_.is(key.event, Kind::invoke)) return add_operation(key);
    details_[key.event] = required;
    const bool is_lost = graph_.is(key.event, Kind::message) && graph_.flight(key.event).fate == Fate::lost;
    if (!is_lost) labels_[key.event] = key.label;
    if (key.end == none) return;
    // Between entries, only the end of a crash or a pause is worth a row.
    const auto* const fault = std::get_if<FaultPhase>(&graph_.record(key.end).what);
    if (!input_.has_entries || ((fault == nullptr || changes_status(*fault)) && key.end < last_entry()))
      details_[key.end] = required;
  }

  /// The invocation needs no label if it sends a request with the same, or if its success is the next key event anyway.
  void add_operation(const KeyEvent& key) {
    const auto is_drawn = [&](Index request) {
      return details_.contains(request) && input_.allows(request) && graph_.time(request) == key.at.time;
    };
    const auto is_beside_result = [&](const KeyEvent& other) {
      return graph_.is(other.event, Kind::fact) && graph_.events[other.event].step == graph_.events[key.end].step;
    };
    const auto is_meanwhile = [&](const KeyEvent& other) {
      using enum KeyEvent::Kind;
      return (other.kind == note || other.kind == fault || other.kind == operation) && key.event < other.event &&
             other.event < key.end;
    };
    const bool has_result = key.end != none && std::ranges::none_of(input_.key_events, is_beside_result);
    if (has_result) details_[key.end] = required;
    if (has_result && !is_refusal(graph_, key.end) && key.repeats.empty() && !input_.explanations.contains(key.end) &&
        std::ranges::none_of(input_.key_events, is_meanwhile)) {
      absorbed_[key.end] = key.event;
      return;
    }
    const EventSet requests = requests_of(graph_, key.event);
    const auto is_its_loss = [&](const KeyEvent& other) { return requests.contains(other.event); };
    const bool has_label =
        std::ranges::none_of(requests, is_drawn) || std::ranges::any_of(input_.key_events, is_its_loss);
    if (!has_label && key.number > 0) {
      absorbed_[*std::ranges::find_if(requests, is_drawn)] = key.event;
      return;
    }
    details_[key.event] = required;
    labels_[key.event] = has_label ? key.label : "";
  }

  [[nodiscard]] Index last_entry() const {
    Index last = 0;
    for (const KeyEvent& key : input_.key_events)
      if (!key.occurrences.empty()) last = std::max(last, key.occurrences.back());
    return last;
  }

  /// A lifeline has the color of its node's role. A new color gets its name if it comes with an entry's event, or if it
  /// is that of a node in charge between the entries.
  void add_role_changes() {
    constexpr std::size_t changes_max = 6;
    std::set<Index> steps;
    for (const KeyEvent& key : input_.key_events)
      for (const Index event : key.occurrences) steps.insert({graph_.events[event].step, graph_.events[event].handler});
    const Index first = std::ranges::find(input_.key_events, 1U, &KeyEvent::number)->event;
    const Index last = last_entry();
    std::size_t count = 0;
    for (Index event = 0; event < graph_.events.size() && count < changes_max; ++event) {
      const Event& own = graph_.events[event];
      if (own.kind != Kind::role || own.is_repeat || !graph_.role(event).role_changed ||
          input_.model.is_client(own.node))
        continue;
      const bool is_in_charge = graph_.role(event).style == RoleStyle::active;
      if (!steps.contains(own.step) && !(is_in_charge && first < event && event < last)) continue;
      details_.emplace(event, is_in_charge ? required : count + 1);
      ++count;
    }
  }

  /// In a small cluster, a reader counts the servers to see what a majority is. An author can list them in `nodes`.
  [[nodiscard]] bool is_counted(std::size_t node) const {
    constexpr std::ptrdiff_t servers_max = 6;
    const auto is_server = [&](std::size_t each) { return input_.model.nodes[each].kind == "server"; };
    return !input_.has_entries && is_server(node) && std::ranges::count_if(input_.nodes, is_server) <= servers_max;
  }

  [[nodiscard]] std::vector<std::size_t> nodes() const {
    std::set<std::size_t> used;
    const auto use = [&](Index event) {
      used.insert(graph_.events[event].node);
      if (graph_.is(event, Kind::message)) used.insert(graph_.flight(event).to);
      if (const auto* const fault = std::get_if<FaultPhase>(&graph_.record(event).what))
        used.insert(fault->nodes.begin(), fault->nodes.end());
    };
    for (const auto& [event, detail] : details_) use(event);
    for (const KeyEvent& key : input_.key_events) {
      used.insert(key.node);
      for (const Index event : key.occurrences) {
        use(event);
        if (graph_.is(graph_.cause(event), Kind::message) && !graph_.is(event, Kind::message)) use(graph_.cause(event));
        if (graph_.is(event, Kind::invoke)) std::ranges::for_each(requests_of(graph_, event), use);
      }
    }
    std::vector<std::size_t> shown = input_.nodes;
    constexpr std::size_t rows_of_slide = 7;
    used.erase(none);
    const auto is_idle = [&](std::size_t node) { return !used.empty() && !used.contains(node); };
    if (input_.options.nodes.empty())
      std::erase_if(shown, [&](std::size_t node) { return is_idle(node) && !is_counted(node); });
    if (input_.options.direction == Direction::right && input_.options.size == PageSize::slide &&
        shown.size() > rows_of_slide)
      std::erase_if(shown, is_idle);
    return shown;
  }

  /// A message of a node that is not drawn still explains what the other one does: "vote T2 from D, E".
  void add_half_message(Index event, std::size_t detail) {
    if (!graph_.is(event, Kind::message) || !input_.filter.passes(graph_.flight(event))) return;
    const Flight& flight = graph_.flight(event);
    const bool is_sender_drawn = panel_.lane_of(flight.from) != none;
    const Index lane = panel_.lane_of(is_sender_drawn ? flight.from : flight.to);
    if (lane == none || flight.fate != Fate::delivered) return;
    const std::string& other = input_.name(is_sender_drawn ? flight.to : flight.from);
    const auto [known, is_new] = halves_.try_emplace({round_number(graph_, event), flight.label}, panel_.points.size());
    if (!is_new) {
      panel_.points[known->second].mark.text += ", " + other;
      return;
    }
    Mark mark = arrow_of(input_.model, flight, lane, lane).mark;
    mark.text += (is_sender_drawn ? " to " : " from ") + other;
    mark.detail = detail;
    const Instant at = is_sender_drawn ? Instant{flight.sent, flight.record} : Instant{flight.ended, flight.end_record};
    panel_.points.push_back({std::move(mark), lane, at});
  }

  /// For a failure, what the labels omit.
  [[nodiscard]] std::map<Index, std::string> failure_fields() const {
    EventSet cited;
    for (const KeyEvent& key : input_.key_events)
      if (key.event != none && key.occurrences.empty() && (key.is_cited || key.kind == KeyEvent::Kind::violation))
        cited.insert(key.event);
    EventSet events;
    for (const auto& [event, detail] : details_) events.insert(event);
    return cited.empty() ? std::map<Index, std::string>() : hidden_fields(graph_, events, cited);
  }

  /// Generated operations are not drawn, so a last line says how they fared after the last key event.
  void add_workload_outcome() {
    const RunModel& model = input_.model;
    if (input_.options.to || !model.violations.empty() || input_.key_events_omitted > 0 || input_.has_entries) return;
    TraceTime since = 0;
    for (const KeyEvent& key : input_.key_events)
      if (key.kind != KeyEvent::Kind::unresolved) since = std::max(since, key.at.time);
    std::size_t ended = 0;
    std::size_t succeeded = 0;
    for (const Operation& operation : model.operations) {
      if (operation.scripted || operation.from <= since || operation.outcome == OperationPhase::invoke) continue;
      ++ended;
      if (operation.outcome == OperationPhase::ok) ++succeeded;
    }
    if (ended == 0 || !input_.filter.operations()) return;
    const std::string text = fmt::format("from {}: {} of {} succeeded", time_range_text({since, model.end}), succeeded,
                                         counted(ended, "operation"));
    panel_.points.push_back(
        {{.text = text, .style = {Tone::muted}, .detail = required}, none, {model.end}, Symbol::text});
  }

  const ViewInput& input_;
  const EventGraph& graph_;
  Explanations details_;                                         // as Mark::detail
  std::map<Index, std::string> labels_;                          // in place of the event's own
  std::map<Index, Index> absorbed_;                              // results and requests that stand for invocations
  std::map<std::pair<Index, std::string>, std::size_t> halves_;  // positions among the points, by round and label
  LanePanel panel_;
};

std::vector<Scene> sequence_scenes(const ViewInput& input) {
  constexpr TraceTime latencies_until_late = 6;
  Scene scene = lane_scene(input, SequenceRows(input).take_panel());
  auto& panel = std::get<LanePanel>(scene.parts.front().panel);
  const TraceTime late = latencies_until_late * usual_latency(input.model);
  for (ArrowMark& arrow : panel.arrows)
    arrow.is_late = arrow.fate == Fate::delivered && arrow.ended.time - arrow.sent.time > late;
  add_log_strips(panel, input);
  if (!input.has_entries) number_violating_event(panel, input);
  const std::size_t sent = input.model.flights.size() + input.model.messages_dropped.value_or(0);
  if (panel.arrows.size() < sent) {
    scene.footer.front() += kSeparator + "from a run of " + counted(sent, "message");
    if (scene.note.empty() && !input.has_entries && !input.options.from && !input.options.to)
      scene.note = "the key events; --show selects others";
  }
  return {std::move(scene)};
}

}  // namespace

extern const View sequence_view{
    .name = "sequence",
    .help = "the key events of a run, or the evidence of its violation, with the messages that explain them",
    .takes = " from to pages nodes direction ",
    .scenes = sequence_scenes,
    .decodes_packets = true};

}  // namespace orrery::diagrams
