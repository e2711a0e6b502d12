// Renaming comes last, so the other steps see the names of the run. The records that remain keep their vector clocks,
// so causality that passed through a hidden message is still known.
#include "tools/render/diagrams/presentation.hpp"

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <set>
#include <stdexcept>
#include <string_view>
#include <utility>
#include <variant>

#include "tools/render/diagrams/asked.hpp"

namespace orrery::diagrams {
namespace {

using NamePatterns = std::vector<std::string>;

bool matches_any(std::string_view name, const NamePatterns& patterns) {
  return std::ranges::any_of(patterns, [&](std::string_view pattern) {
    return pattern.ends_with('*') ? name.starts_with(pattern.substr(0, pattern.size() - 1)) : name == pattern;
  });
}

/// Matches messages and facts by type or label. A pattern that matches a node means only nodes: `c*` hides the
/// clients, and not "commit 3".
class HiddenEvents {
 public:
  HiddenEvents(const TraceHeader& header, const NamePatterns& hide) {
    for (const std::string& pattern : hide) {
      if (std::ranges::any_of(header.nodes, [&](const TraceNode& node) { return matches_any(node.name, {pattern}); }))
        continue;
      patterns_.insert(patterns_.end(), {pattern, pattern + " *", pattern + ",*", pattern + ":*"});
    }
  }

  bool operator()(const TraceRecord& record) const {
    return matches(std::get_if<Sent>(&record.what)) || matches(std::get_if<FactObserved>(&record.what));
  }

 private:
  template <class Event>
  [[nodiscard]] bool matches(const Event* event) const {
    return event != nullptr && (matches_any(event->type, patterns_) || matches_any(event->label, patterns_));
  }

  NamePatterns patterns_;
};

/// Erases each message for whose Sent record `is_hidden` holds, with its delivery or loss.
template <class Predicate>
void erase_messages(TraceFile& trace, const Predicate& is_hidden) {
  std::set<std::uint64_t> hidden;
  for (const TraceRecord& record : trace.records)
    if (const auto* const sent = std::get_if<Sent>(&record.what); sent != nullptr && is_hidden(record))
      hidden.insert(sent->message);
  const auto is_of_hidden = [&](const auto* event) { return event != nullptr && hidden.contains(event->message); };
  std::erase_if(trace.records, [&](const TraceRecord& record) {
    return is_of_hidden(std::get_if<Sent>(&record.what)) || is_of_hidden(std::get_if<Delivered>(&record.what)) ||
           is_of_hidden(std::get_if<Lost>(&record.what));
  });
}

/// A hidden fact only loses its label, because it may begin or end an interval.
void hide_events(TraceFile& trace, const NamePatterns& hide) {
  const HiddenEvents is_hidden(trace.header, hide);
  erase_messages(trace, is_hidden);
  for (TraceRecord& record : trace.records)
    if (auto* const fact = std::get_if<FactObserved>(&record.what); fact != nullptr && is_hidden(record))
      fact->label.clear();
}

/// The new index of each node.
std::vector<std::size_t> node_positions(const std::vector<TraceNode>& nodes, const std::vector<std::string>& order) {
  std::vector<std::size_t> sorted(nodes.size());
  std::iota(sorted.begin(), sorted.end(), std::size_t{0});
  std::ranges::stable_sort(sorted, {}, [&](std::size_t node) { return std::ranges::find(order, nodes[node].name); });
  std::vector<std::size_t> positions(nodes.size());
  for (std::size_t position = 0; position < sorted.size(); ++position) positions[sorted[position]] = position;
  return positions;
}

template <class Value>
void move_to_positions(std::vector<Value>& values, const std::vector<std::size_t>& positions) {
  if (values.empty()) return;
  std::vector<Value> moved(positions.size());
  for (std::size_t node = 0; node < values.size(); ++node) moved[positions.at(node)] = std::move(values[node]);
  values = std::move(moved);
}

void reorder_nodes(TraceFile& trace, const std::vector<std::string>& order) {
  if (order.empty()) return;
  const std::vector<std::size_t> positions = node_positions(trace.header.nodes, order);
  const auto renumber = [&](std::size_t& node) { node = positions.at(node); };
  move_to_positions(trace.header.nodes, positions);
  for (TraceRecord& record : trace.records) {
    move_to_positions(record.clock, positions);
    if (record.node) renumber(*record.node);
    if (auto* const sent = std::get_if<Sent>(&record.what)) renumber(sent->to);
    if (auto* const delivered = std::get_if<Delivered>(&record.what)) renumber(delivered->from);
    if (auto* const fault = std::get_if<FaultPhase>(&record.what)) {
      std::ranges::for_each(fault->nodes, renumber);
      for (std::vector<std::size_t>& group : fault->groups) std::ranges::for_each(group, renumber);
    }
  }
}

Recording edited_recording(const Recording& original, TraceFile edited) {
  Recording recording = recording_of(std::move(edited));
  recording.story.goes_on = original.story.goes_on;
  recording.story.messages_dropped = original.story.messages_dropped;
  recording.story.end = original.story.end;
  return recording;
}

std::vector<std::string> nodes_not_hidden(const Story& story, const ViewOptions& options, const NamePatterns& hide) {
  std::vector<std::string> names = options.nodes;
  if (names.empty())
    for (const std::size_t node : nodes_asked_for(story, options)) names.push_back(story.nodes[node].name);
  if (std::erase_if(names, [&](const std::string& name) { return matches_any(name, hide); }) == 0) return options.nodes;
  if (names.empty()) throw std::invalid_argument("hide: expected at least one node to remain visible");
  return names;
}

/// Expands the patterns of `only`, because a renamed message type may no longer match them.
std::vector<std::string> with_display_types(const NamePatterns& only, const Story& story, const DisplayNames& names) {
  std::vector<std::string> words;
  for (const std::string& pattern : only) {
    const std::size_t count_before = words.size();
    for (const TraceMessageType& message : story.types)
      if (matches_any(message.type, {pattern})) words.push_back(display_name(message.type, names));
    if (words.size() == count_before) words.push_back(pattern);
  }
  return words;
}

}  // namespace

bool can_hide(const TraceFile& trace, const std::string& word) {
  const auto matches = [&](const std::string& name) { return matches_any(name, {word}); };
  return std::ranges::any_of(trace.header.nodes, matches, &TraceNode::name) ||
         std::ranges::any_of(trace.header.messages, matches, &TraceMessageType::type) ||
         std::ranges::any_of(trace.records, HiddenEvents(trace.header, {word}));
}

Recording presented(const Recording& recording, const Presentation& presentation) {
  TraceFile trace = recording.trace;
  // The story's evidence has names in place of node indices, which are about to change.
  auto violation = recording.story.violations.begin();
  for (TraceRecord& record : trace.records)
    if (auto* const violated = std::get_if<ClaimViolated>(&record.what);
        violated != nullptr && violation != recording.story.violations.end())
      violated->evidence = (violation++)->evidence;
  hide_events(trace, presentation.hide);
  reorder_nodes(trace, presentation.order);
  rename_in(trace, presentation.rename);
  Recording edited = edited_recording(recording, std::move(trace));
  edited.story.keeps_order = !presentation.order.empty();
  return edited;
}

ViewOptions presented_options(ViewOptions options, const Story& story, const Presentation& presentation) {
  options.nodes = nodes_not_hidden(story, options, presentation.hide);
  for (std::string& node : options.nodes) node = display_name(node, presentation.rename);
  for (std::string& words : options.highlight) words = with_display_names(words, presentation.rename);
  options.only = with_display_types(options.only, story, presentation.rename);
  return options;
}

Recording without_hidden_nodes(const Recording& recording, const Presentation& presentation) {
  TraceFile trace = recording.trace;
  const auto is_hidden = [&](std::optional<std::size_t> node) {
    return node && matches_any(trace.header.nodes[*node].name, presentation.hide);
  };
  erase_messages(trace, [&](const TraceRecord& record) {
    return is_hidden(record.node) || is_hidden(std::get<Sent>(record.what).to);
  });
  std::erase_if(trace.records, [&](const TraceRecord& record) {
    return is_hidden(record.node) && !std::holds_alternative<ClaimViolated>(record.what);
  });
  return edited_recording(recording, std::move(trace));
}

}  // namespace orrery::diagrams
