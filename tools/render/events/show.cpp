#include "tools/render/events/show.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "sim/language/nearest.hpp"
#include "sim/language/words.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {
namespace {

/// The name, how often it occurs, and the label and the node of the first event that has it.
std::string name_example(const EventGraph& graph, const std::string& name, const std::vector<Index>& events) {
  const Index node = graph.events[events.front()].node;
  return fmt::format("    {:<24} {:>5}×  \"{}\"{}", name, events.size(),
                     sim::cut_to(text_of(graph, events.front()), 50),
                     node == none ? "" : " by " + graph.model().nodes[node].name);
}

/// First those that resemble the word or have it in their labels, and then all.
std::string names_to_show(const EventGraph& graph, const std::string& word) {
  std::string likely;
  std::string all;
  for (const NamedKind& kind : named_kinds) {
    std::map<std::string, std::vector<Index>> by_name;
    for (Index event = 0; event < graph.events.size(); ++event)
      if (is_of_kind(graph, event, kind))
        for (const std::string& name : names_of(graph, event))
          if (!name.empty() && !name.starts_with("op_"))  // such an id was generated
            by_name[name].push_back(event);
    if (!by_name.empty()) all += fmt::format("\n  {}", kind.heading);
    for (const auto& [name, events] : by_name) {
      const std::string line = "\n" + name_example(graph, name, events);
      all += line;
      const auto has_entry = [&](Index event) { return has_word(sim::lower_case(text_of(graph, event)), word); };
      if (sim::edit_distance(sim::lower_case(name), word) <= word.size() / 4 || std::ranges::all_of(events, has_entry))
        likely += line;
    }
  }
  return (likely.empty() ? "" : "Closest:" + likely + "\n") + "The run has:" + all;
}

}  // namespace

ShowEntry::ShowEntry(std::string_view text)
    : first_word_(sim::lower_case(text.substr(0, text.find_first_of(" [#*:")))) {
  if (const std::size_t colon = find_unquoted(text, ":"); colon != std::string_view::npos) {
    caption_ = sim::trimmed(text.substr(colon + 1));
    text = text.substr(0, colon);
  }
  constexpr std::string_view until = " until ";
  const std::size_t end = find_unquoted(text, until);
  patterns_.emplace_back(text.substr(0, end));
  if (end != std::string_view::npos) patterns_.emplace_back(text.substr(end + until.size()));
}

std::optional<KeyEvent> ShowEntry::key_event(const EventGraph& graph, TimeSpan window) const {
  const auto in_window = [&](const EventPattern& pattern) {
    std::vector<Index> events;
    for (const Index event : pattern.matches(graph))
      if (window.contains(graph.time(event))) events.push_back(event);
    return events;
  };
  std::vector<Index> events = in_window(patterns_.front());
  if (events.empty()) return std::nullopt;
  if (patterns_.size() > 1) {
    const std::vector<Index> ends = in_window(patterns_.back());
    const auto end = std::ranges::upper_bound(ends, events.front());
    if (end == ends.end()) return std::nullopt;
    events = {*std::prev(std::ranges::lower_bound(events, *end)), *end};
  }
  KeyEvent key = shown_event(graph, std::move(events));
  for (const EventPattern& pattern : patterns_) key.fields.merge(pattern.tested_fields());
  if (patterns_.size() > 1)
    say_interval(graph, key);
  else if (const Index reply = reply_with(graph, key.event); reply != none && graph.flight(reply).sent >= window.from)
    key.at = {graph.flight(reply).sent, graph.flight(reply).record};
  if (!caption_.empty()) key.label = key.sentence = key.caption = caption_;
  return key;
}

std::string ShowEntry::mismatch(const EventGraph& graph) const {
  std::string reason = patterns_.front().mismatch(graph);
  if (reason.empty()) reason = patterns_.back().mismatch(graph);
  if (reason.empty() && !key_event(graph, {0, kNever})) reason = "the events after `until` all come before the others";
  return reason.empty() ? "" : reason + ".\n" + names_to_show(graph, first_word_);
}

KeyEvent shown_event(const EventGraph& graph, std::vector<Index> events) {
  KeyEvent key = key_event_of(graph, KeyEvent::Kind::shown, events.front());
  if (graph.is(key.event, Event::Kind::message))
    key.at = {graph.flight(key.event).sent, graph.flight(key.event).record};
  key.occurrences = std::move(events);
  if (const std::size_t more = key.occurrences.size() - 1; more > 0)
    key.sentence += fmt::format(" (and {} more)", more);
  return key;
}

std::vector<KeyEvent> shown_events(const EventGraph& graph, std::span<const std::string> entries, TimeSpan window) {
  std::vector<KeyEvent> keys;
  for (const std::string& text : entries) {
    const ShowEntry entry(text);
    if (std::optional<KeyEvent> key = entry.key_event(graph, window))
      keys.push_back(*std::move(key));
    else if (!graph.model().violations.empty() && !entry.key_event(graph, {0, kNever}))
      return {};
  }
  sort_stably(keys, {}, &KeyEvent::at);
  for (std::size_t i = 0; i < keys.size(); ++i) keys[i].number = i + 1;
  return keys;
}

bool is_network_fault(const FaultPhase& fault) {
  return !fault.groups.empty() || sim::has_word("drop delay duplicate hold degrade", fault.verb);
}

std::vector<KeyEvent> with_entries(const EventGraph& graph, std::vector<KeyEvent> keys,
                                   const std::vector<KeyEvent>& entries) {
  constexpr std::size_t others_max = 6;
  std::erase_if(keys, [&](const KeyEvent& key) {
    using enum KeyEvent::Kind;
    const auto names_it = [&](const KeyEvent& entry) { return !entry.is_interval() && entry.event == key.event; };
    return (key.kind != setup && key.kind != fault && key.kind != violation) || std::ranges::any_of(entries, names_it);
  });
  EventSet named;
  for (const KeyEvent& entry : entries) named.insert(entry.occurrences.begin(), entry.occurrences.end());
  for (KeyEvent& key : keys) {
    key.is_cited = false;
    const auto is_its_end = [&](Index event) {
      return graph.is(event, Event::Kind::status) && graph.time(event) == graph.time(key.end) &&
             sim::contains(std::get<FaultPhase>(graph.record(key.event).what).nodes, graph.events[event].node);
    };
    if (key.end != none && std::ranges::any_of(named, is_its_end)) key.end = none;
  }
  keys = leading_events(std::move(keys), others_max);
  keys.insert(keys.end(), entries.begin(), entries.end());
  sort_stably(keys, {}, &KeyEvent::at);
  return keys;
}

}  // namespace orrery::diagrams
