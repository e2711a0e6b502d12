// Collects each group of key events, and ranks them for readers who have room for only some.
#include "tools/render/events/key_events.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <variant>

#include "algorithms/process/sorting.hpp"
#include "tools/render/events/key_event_list.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {
namespace {

/// What the disk of an unmodified binary lost in a power failure.
bool is_disk_loss(const EventGraph& graph, const KeyEvent& key) {
  const auto* const fact = std::get_if<FactObserved>(&graph.record(key.event).what);
  return fact != nullptr && fact->type == "DiskLost";
}

/// A violated safety property stops the run at once, so whatever is unfinished then says nothing about the system.
bool is_stopped_early(const Recording& recording) {
  const auto is_safety_violation = [](const TraceRecord& record) {
    const auto* const checked = std::get_if<ClaimJudged>(&record.what);
    return checked != nullptr && checked->status == ClaimStatus::violated && checked->kind != "eventually";
  };
  if (recording.model.is_excerpt) return true;
  return !recording.model.goes_on && std::ranges::any_of(recording.trace.records, is_safety_violation);
}

/// The kinds share the room in these proportions, so that a flood of one kind cannot crowd out the others.
std::size_t share_of_room(KeyEvent::Kind kind) {
  using enum KeyEvent::Kind;
  if (kind == note) return 12;
  if (kind == fault || kind == decision) return 6;
  return kind == harm || kind == operation || kind == unresolved ? 4 : 2;
}

}  // namespace

std::vector<Index> KeyEventList::all(Event::Kind kind) const {
  std::vector<Index> found;
  for (Index event = 0; event < graph.events.size(); ++event)
    if (graph.is(event, kind) && window.contains(graph.time(event))) found.push_back(event);
  return found;
}

Index KeyEventList::phase_of(Index event) const {
  const auto next = phase_starts.upper_bound(event);
  return next == phase_starts.begin() ? none : *std::prev(next);
}

KeyEvent key_event_of(const EventGraph& graph, KeyEvent::Kind kind, Index event) {
  return {.kind = kind,
          .at = {graph.time(event), graph.events[event].record},
          .node = graph.events[event].node,
          .event = event,
          .cause = graph.cause(event),
          .label = text_of(graph, event),
          .sentence = sentence_of(graph, event)};
}

KeyEvent& KeyEventList::add(KeyEvent::Kind kind, Index event) {
  return events.emplace_back(key_event_of(graph, kind, event));
}

void KeyEventList::add_unresolved(Index since, const std::string& sentence, bool is_implied) {
  if (!window.contains(graph.model().end)) return;
  events.push_back({.kind = KeyEvent::Kind::unresolved,
                    .at = {graph.model().end, since == none ? none : graph.events[since].record},
                    .label = sentence,
                    .sentence = sentence,
                    .is_implied = is_implied});
}

std::vector<KeyEvent> key_events_of(const EventGraph& graph, TimeSpan window) {
  KeyEventList list{graph, window};
  for (const Index note : list.all(Event::Kind::note))
    list.phase_starts.insert(list.add(KeyEvent::Kind::note, note).event);
  for (const auto add : {add_faults, add_role_changes, add_log_events, add_operations, add_facts, add_violations})
    add(list);
  std::vector<KeyEvent> events(std::move_iterator(list.events.begin()), std::move_iterator(list.events.end()));
  for (KeyEvent& key : events) key.end_sentence = end_sentence_of(graph, key);
  const auto is_unresolved = [](const KeyEvent& key) { return key.kind == KeyEvent::Kind::unresolved; };
  if (is_stopped_early(*graph.recording)) std::erase_if(events, is_unresolved);
  sort_stably(events, {},
              [&](const KeyEvent& key) { return std::tuple(key.at.time, is_unresolved(key), key.at.record); });
  return events;
}

void keep_causes(std::vector<KeyEvent>& keys, const EventGraph& graph) {
  using enum KeyEvent::Kind;
  const auto found = std::ranges::find(keys, violation, &KeyEvent::kind);
  if (found == keys.end() || std::ranges::none_of(keys, &KeyEvent::is_cited)) return;
  const std::vector<std::size_t>& named = std::get<ClaimViolated>(graph.record(found->event).what).nodes;
  std::set<std::size_t> nodes(named.begin(), named.end());
  for (const KeyEvent& key : keys)
    if (key.is_cited || key.kind == violation) nodes.insert(key.node);
  const bool has_few_faults = std::ranges::count(keys, fault, &KeyEvent::kind) <= 3;
  const auto is_involved = [&](std::size_t node) { return nodes.contains(node); };
  std::erase_if(keys, [&](const KeyEvent& key) {
    if (key.is_cited || key.is_takeover || (key.kind != fault && key.kind != decision && key.kind != harm))
      return false;
    if (is_disk_loss(graph, key)) return !is_involved(key.node);
    if (key.kind != fault)
      return key.kind == decision || graph.is(key.event, Event::Kind::result) || graph.is(key.event, Event::Kind::fact);
    const std::vector<std::size_t>& hit = std::get<FaultPhase>(graph.record(key.event).what).nodes;
    return !has_few_faults && !hit.empty() && std::ranges::none_of(hit, is_involved);
  });
}

std::vector<KeyEvent> leading_events(std::vector<KeyEvent> events, std::size_t count) {
  if (events.size() <= count) return events;
  const auto is_violation = [](const KeyEvent& key) { return key.kind == KeyEvent::Kind::violation; };
  // A failure is explained by what came last, and any other run by how it began.
  const bool prefers_last = std::ranges::any_of(events, is_violation);
  constexpr std::size_t turn_length = 12;
  std::map<std::tuple<int, KeyEvent::Kind, bool>, std::size_t> taken;
  std::vector<std::tuple<int, std::size_t, std::size_t>> ranks;  // the tier, the turn within it, and the position
  for (std::size_t i = 0; i < events.size(); ++i) {
    const std::size_t position = prefers_last ? events.size() - 1 - i : i;
    const KeyEvent& key = events[position];
    int tier = key.is_implied || key.is_incidental ? 2 : 1;
    if (key.is_cited || key.kind == KeyEvent::Kind::shown || is_violation(key)) tier = 0;
    ranks.emplace_back(tier, taken[{tier, key.kind, key.is_takeover}]++ * turn_length / share_of_room(key.kind),
                       position);
  }
  std::ranges::sort(ranks);
  // However much a violation cites, there is room left for what led to it.
  const auto cited =
      static_cast<std::size_t>(std::ranges::count(ranks, 0, [](const auto& rank) { return std::get<0>(rank); }));
  ranks.resize(std::min(ranks.size(), std::max(count, cited + count / 2)));
  sort_stably(ranks, {}, [](const auto& rank) { return std::get<2>(rank); });
  std::vector<KeyEvent> leading;
  leading.reserve(ranks.size());
  for (const auto& rank : ranks) leading.push_back(std::move(events[std::get<2>(rank)]));
  return leading;
}

}  // namespace orrery::diagrams
