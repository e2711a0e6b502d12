// The explanation of a violation already has marks for its handler. What is missing has no record, and gets one here.
#include "tools/render/diagrams/scene/failure_marks.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include <fmt/format.h>

#include "sim/language/words.hpp"

namespace orrery::diagrams {
namespace {

/// The trigger and the effects of the violation's handler. Messages to the nodes that it cites, or of a new type, stand
/// for all messages. A role, a result or a key event stands for the other facts and the change of state.
std::vector<Index> violating_events(const ViewInput& input, Index violation) {
  const EventGraph& graph = input.graph;
  if (graph.events[violation].step == none) return {};
  const Step& step = graph.steps[graph.events[violation].step];
  const std::vector<std::size_t>& cited = std::get<ClaimViolated>(graph.record(violation).what).nodes;
  const auto is_message = [&](Index event) { return graph.is(event, Event::Kind::message); };
  const auto is_telling = [&](Index event) {
    return is_message(event) &&
           (sim::contains(cited, graph.flight(event).to) ||
            std::ranges::find(input.model.flights, graph.flight(event).type, &Flight::type)->record ==
                graph.events[event].origin);
  };
  const auto is_outcome = [&](Index event) {
    return graph.is(event, Event::Kind::role) || graph.is(event, Event::Kind::result) ||
           (event != violation && !is_message(event) &&
            std::ranges::count(input.key_events, event, &KeyEvent::event) > 0);
  };
  std::vector<Index> events;
  if (step.trigger != none) events.push_back(step.trigger);
  for (const Index event : step.effects)
    if (is_message(event) ? is_telling(event) || std::ranges::none_of(step.effects, is_telling)
                          : is_outcome(event) || std::ranges::none_of(step.effects, is_outcome))
      events.push_back(event);
  return events;
}

/// Says at the message's arrival what did not follow.
void add_omission(LanePanel& panel, const ViewInput& input, Index message, std::string text) {
  const Flight& flight = input.graph.flight(message);
  if (text.empty() || panel.lane_of(flight.to) == none || !input.window.contains(flight.ended)) return;
  panel.points.push_back({{.text = std::move(text), .style = {Tone::harm}, .detail = required, .is_numbered = true},
                          panel.lane_of(flight.to),
                          {flight.ended, flight.end_record + 1},
                          Symbol::circle});
}

std::string stagnation_text(const ViewInput& input, std::size_t node) {
  const std::vector<TraceRecord>& records = input.run.trace.records;
  for (Index record = input.model.violations.front().record; record-- > 0;)
    if (const auto* const log = std::get_if<LogChanged>(&records[record].what); log && records[record].node == node)
      return log->settled + 1 < log->from + log->cells.size() ? fmt::format("commit index stays at {}", log->settled)
                                                              : "no change";
  return "no change";
}

/// For a message whose handler shows no effect. A trace has no writes, so the reply may only be waiting for the disk.
std::string omission_text(const ViewInput& input, Index message) {
  const EventGraph& graph = input.graph;
  const Flight& flight = graph.flight(message);
  if (flight.refusal)
    for (const FaceMark& face : std::views::reverse(input.model.faces))
      if (face.node == flight.to && face.record < flight.end_record)
        return face.role.empty() ? "" : "stays " + sim::replaced(face.words(), "_", " ");
  const TraceMessageType& type = input.model.types[flight.type];
  const auto is_its_reply = [&](const TraceMessageType& other) { return other.reply && other.family == type.family; };
  if (type.reply || std::ranges::none_of(input.model.types, is_its_reply)) return {};
  const auto is_synced_reply = [&](const Event& each) {
    return each.node == flight.to && each.follows_sync && each.request != none &&
           graph.flight(each.request).type == flight.type;
  };
  return std::ranges::any_of(graph.events, is_synced_reply) ? "no rejection" : "no reply";
}

void add_omissions(LanePanel& panel, const ViewInput& input, Index violation) {
  const EventGraph& graph = input.graph;
  for (const KeyEvent& key : input.key_events)
    if (input.had_no_effect(key))
      add_omission(panel, input, key.event, stagnation_text(input, graph.flight(key.event).to));
  const Index message = graph.cause(violation);
  if (graph.is(message, Event::Kind::message) && graph.steps[graph.events[violation].step].effects.size() == 1)
    add_omission(panel, input, message, omission_text(input, message));
}

}  // namespace

void number_violating_event(LanePanel& panel, const ViewInput& input) {
  constexpr std::size_t labels_max = 4;
  const auto violation = std::ranges::find(input.key_events, KeyEvent::Kind::violation, &KeyEvent::kind);
  if (violation == input.key_events.end()) return;
  add_omissions(panel, input, violation->event);
  std::multimap<Instant, Mark*> marks;
  for (ArrowMark& arrow : panel.arrows) marks.emplace(arrow.sent, &arrow.mark);
  for (PointMark& point : panel.points) marks.emplace(point.at, &point.mark);
  std::set<std::string> labels;
  for (const Index event : violating_events(input, violation->event)) {
    const auto own = std::ranges::find_if(marks, [&](const auto& each) {
      return !each.second->text.empty() && sim::contains(each.second->records, input.graph.events[event].origin);
    });
    if (own == marks.end() || labels.size() == labels_max || !labels.insert(own->second->text).second) continue;
    own->second->is_numbered = true;
    own->second->detail = required;
  }
  // A fault that began before the window has its number in a list above the panel.
  const auto is_listed = [&](const KeyEvent& key) { return key.number > 0 && key.at.time < panel.window.from; };
  auto number = static_cast<std::size_t>(std::ranges::count_if(input.key_events, is_listed));
  for (const auto& [at, mark] : marks)
    if (mark->is_numbered) mark->entry = ++number;
}

}  // namespace orrery::diagrams
