// The sequence diagram: the key events and their explanations (scene/sequence_events.hpp) in rows.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/scene/hidden_fields.hpp"
#include "tools/render/diagrams/scene/lane_marks.hpp"
#include "tools/render/diagrams/scene/message_marks.hpp"
#include "tools/render/diagrams/scene/sequence_events.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

/// In a small cluster, a reader counts the servers to see what a majority is. Empty for a large one.
std::set<std::size_t> servers_to_keep(const ViewInput& input, const SequenceEvents& chosen) {
  constexpr std::size_t servers_max = 6;
  std::set<std::size_t> servers;
  for (const std::size_t node : input.nodes)
    if (!input.model.is_client(node) && !chosen.bystanders.contains(static_cast<Index>(node))) servers.insert(node);
  return servers.size() <= servers_max ? servers : std::set<std::size_t>();
}

std::vector<std::size_t> sequence_nodes(const ViewInput& input, const EventSet& events, std::set<std::size_t> nodes) {
  for (const KeyEvent& key : input.key_events) nodes.insert(key.node);
  for (const Index event : events) {
    nodes.insert(input.graph.events[event].node);
    if (input.graph.is(event, Event::Kind::message)) nodes.insert(input.graph.flight(event).to);
    if (const auto* const fault = std::get_if<FaultPhase>(&input.graph.record(event).what))
      nodes.insert(fault->nodes.begin(), fault->nodes.end());
  }
  std::vector<std::size_t> shown = input.nodes;
  if (!events.empty()) std::erase_if(shown, [&](std::size_t node) { return !nodes.contains(node); });
  return shown;
}

/// For a failure, what the labels of these events omit.
std::map<Index, std::string> failure_fields(const ViewInput& input, const EventSet& events) {
  EventSet cited;
  for (const KeyEvent& key : input.key_events)
    if (key.event != none && (key.is_cited || key.kind == KeyEvent::Kind::violation)) cited.insert(key.event);
  return cited.empty() ? std::map<Index, std::string>() : hidden_fields(input.graph, events, cited);
}

/// Generated operations are not drawn, so a last line says how they fared after the last key event.
void add_workload_outcome(LanePanel& panel, const ViewInput& input) {
  if (input.options.to || !input.model.violations.empty() || input.key_events_omitted > 0) return;
  TraceTime since = 0;
  for (const KeyEvent& key : input.key_events)
    if (key.kind != KeyEvent::Kind::unresolved) since = key.at.time;
  std::size_t ended = 0;
  std::size_t succeeded = 0;
  for (const Operation& operation : input.model.operations) {
    if (operation.scripted || operation.from <= since || operation.outcome == OperationPhase::invoke) continue;
    ++ended;
    if (operation.outcome == OperationPhase::ok) ++succeeded;
  }
  if (ended == 0 || !Filter(input.model, input.options.only).operations()) return;
  const std::string text = fmt::format("from {}: {} of {} succeeded", time_range_text({since, input.model.end}),
                                       succeeded, counted(ended, "operation"));
  panel.points.push_back(
      {{.text = text, .style = {Tone::muted}, .detail = required}, none, {input.model.end}, Symbol::text});
}

LanePanel sequence_panel(const ViewInput& input, const SequenceEvents& chosen) {
  constexpr TraceTime latencies_until_late = 6;
  EventSet events;
  for (const auto& entry : chosen.details) events.insert(entry.first);
  const std::set<std::size_t> servers = servers_to_keep(input, chosen);
  LanePanel panel = node_lanes(input, sequence_nodes(input, events, servers), input.window);
  for (const std::size_t server : servers) panel.lanes[panel.lane_of(server)].name.detail = required;
  panel.direction = input.options.direction.value_or(Direction::down);
  panel.axis = std::nullopt;
  panel.pages = chosen.pages;
  const std::map<Index, std::string> fields = failure_fields(input, events);
  const auto add = [&](Index event, std::size_t detail) {
    Mark& mark = add_event(panel, input.graph, event);
    mark.detail = detail;
    const auto key = std::ranges::find(input.key_events, event, &KeyEvent::event);
    const bool is_lost = input.graph.is(event, Event::Kind::message) && input.graph.flight(event).fate == Fate::lost;
    if (key != input.key_events.end() && key->kind != KeyEvent::Kind::workload && !is_lost && !mark.text.empty())
      mark.text = key->label;
    if (fields.contains(event)) mark.text += " (" + fields.at(event) + ")";
    if (chosen.unlabeled.contains(event)) mark.text.clear();
    if (chosen.absorbed.contains(event)) mark.records.push_back(input.graph.events[chosen.absorbed.at(event)].record);
  };
  for (const auto& [event, details] : chosen.details)
    for (const std::size_t detail : details)
      if (detail == required || !details.contains(required)) add(event, detail);
  const TraceTime late = latencies_until_late * usual_latency(input.model);
  for (ArrowMark& arrow : panel.arrows)
    arrow.is_late = arrow.fate == Fate::delivered && arrow.ended.time - arrow.sent.time > late;
  add_workload_outcome(panel, input);
  return panel;
}

std::vector<Scene> sequence_scenes(const ViewInput& input) {
  const SequenceEvents chosen = sequence_events(input);
  LanePanel panel = sequence_panel(input, chosen);
  const std::size_t sent = input.model.flights.size() + input.model.messages_dropped.value_or(0);
  const auto is_required = [](const ArrowMark& arrow) { return arrow.mark.detail == required; };
  const bool is_selection = std::cmp_less(std::ranges::count_if(panel.arrows, is_required), sent);
  const auto is_message = [&](const auto& entry) { return input.graph.is(entry.first, Event::Kind::message); };
  const bool omits_some = std::cmp_less(std::ranges::count_if(chosen.details, is_message), sent) &&
                          !input.options.from && !input.options.to;
  std::vector<KeyEvent> story = input.key_events;
  std::erase_if(story, [&](const KeyEvent& key) {
    const auto details = chosen.details.find(key.event);
    return key.kind == KeyEvent::Kind::decision && details != chosen.details.end() &&
           !details->second.contains(required);
  });
  Scene scene = lane_scene(input, std::move(panel), story);
  if (is_selection) scene.footer.front() += kSeparator + "from a run of " + counted(sent, "message");
  if (omits_some && scene.note.empty()) scene.note = "the key events; --view space-time shows other messages";
  return {std::move(scene)};
}

}  // namespace

extern const View sequence_view{
    .name = "sequence",
    .help = "the key events of a run, or the evidence of its violation, with the messages that explain them",
    .takes = " from to pages nodes only highlight direction ",
    .scenes = sequence_scenes,
    .decodes_packets = true};

}  // namespace orrery::diagrams
