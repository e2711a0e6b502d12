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

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/scene/asked.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"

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
  [[nodiscard]] bool has_label(const std::string& label) const { return matches_any(label, patterns_); }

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

void erase_hidden(TraceFile& trace, const NamePatterns& hide) {
  const HiddenEvents is_hidden(trace.header, hide);
  const auto is_hidden_node = [&](std::optional<std::size_t> node) {
    return node && matches_any(trace.header.nodes[*node].name, hide);
  };
  erase_messages(trace, [&](const TraceRecord& record) {
    return is_hidden(record) || is_hidden_node(record.node) || is_hidden_node(std::get<Sent>(record.what).to);
  });
  std::erase_if(trace.records, [&](const TraceRecord& record) {
    return is_hidden(record) || (is_hidden_node(record.node) && !std::holds_alternative<ClaimViolated>(record.what));
  });
}

/// The new index of each node.
std::vector<std::size_t> node_positions(const std::vector<TraceNode>& nodes, const std::vector<std::string>& order) {
  std::vector<std::size_t> sorted(nodes.size());
  std::iota(sorted.begin(), sorted.end(), std::size_t{0});
  sort_stably(sorted, {}, [&](std::size_t node) { return std::ranges::find(order, nodes[node].name); });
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
    if (auto* const violated = std::get_if<ClaimViolated>(&record.what))
      std::ranges::for_each(violated->nodes, renumber);
    if (auto* const fault = std::get_if<FaultPhase>(&record.what)) {
      std::ranges::for_each(fault->nodes, renumber);
      for (std::vector<std::size_t>& group : fault->groups) std::ranges::for_each(group, renumber);
    }
  }
}

/// The model's evidence has names in place of node indices, which may change.
TraceFile editable_trace(const Recording& recording) {
  TraceFile trace = recording.trace;
  for (const ViolationMark& violation : recording.model.violations)
    std::get<ClaimViolated>(trace.records[violation.record].what).evidence = violation.evidence;
  return trace;
}

Recording edited_recording(const Recording& original, TraceFile edited) {
  Recording recording = recording_of(std::move(edited));
  recording.model.goes_on = original.model.goes_on;
  recording.model.messages_dropped = original.model.messages_dropped;
  recording.model.is_excerpt = original.model.is_excerpt;
  recording.model.end = original.model.end;
  return recording;
}

std::vector<std::string> nodes_not_hidden(const RunModel& model, const ViewOptions& options, const NamePatterns& hide) {
  std::vector<std::string> names = options.nodes;
  if (names.empty())
    for (const std::size_t node : nodes_asked_for(model, options)) names.push_back(model.nodes[node].name);
  if (std::erase_if(names, [&](const std::string& name) { return matches_any(name, hide); }) == 0) return options.nodes;
  if (names.empty()) throw std::invalid_argument("hide: expected at least one node to remain visible");
  return names;
}

/// A view may have arranged the nodes' lanes to keep a partition in one piece.
void order_lanes_as_nodes(LanePanel& panel) {
  std::vector<Index> slots;
  for (Index lane = 0; lane < panel.lanes.size(); ++lane)
    if (panel.lane_of(panel.lanes[lane].name.node) == lane) slots.push_back(lane);
  std::vector<Index> sorted = slots;
  sort_stably(sorted, {}, [&](Index lane) { return panel.lanes[lane].name.node; });
  std::vector<Index> lanes(panel.lanes.size());
  std::iota(lanes.begin(), lanes.end(), Index{0});
  for (std::size_t i = 0; i < slots.size(); ++i) lanes[slots[i]] = sorted[i];
  panel = panel.with_lanes(lanes);
}

/// The record that the mark is about, or null.
const TraceRecord* subject_of(const Mark& mark, const TraceFile& trace) {
  return !mark.records.empty() && mark.records.front() < trace.records.size() ? &trace.records[mark.records.front()]
                                                                              : nullptr;
}

void hide_marks(Scene& scene, const TraceFile& trace, const NamePatterns& hide) {
  const HiddenEvents hidden(trace.header, hide);
  scene.visit_marks([&](Mark& mark) {
    const bool is_of_hidden_node = mark.node != none && matches_any(trace.header.nodes[mark.node].name, hide);
    const TraceRecord* const subject = subject_of(mark, trace);
    const bool is_hidden_event = subject != nullptr && (hidden(*subject) || hidden.has_label(mark.text));
    mark.is_hidden = is_of_hidden_node || is_hidden_event;
  });
}

void visit_texts(Scene& scene, const auto& visit) {
  scene.visit_marks([&](Mark& mark) {
    for (std::string* const text : {&mark.text, &mark.short_text, &mark.legend}) visit(*text);
  });
  for (Part& part : scene.parts) visit(part.title);
  std::ranges::for_each(scene.caption, visit);
  std::ranges::for_each(scene.remarks, visit);
  visit(scene.headline);
}

void rename_marks(Scene& scene, const TraceHeader& header, const DisplayNames& names) {
  const auto rename = [&](std::string& text) { text = with_display_names(text, names); };
  scene.visit_marks([&](Mark& mark) {
    if (mark.node != none) separate_number(mark.text, header.nodes[mark.node].name, names);
  });
  visit_texts(scene, rename);
  if (scene.violation) rename(scene.violation->evidence);
}

}  // namespace

bool can_hide(const TraceFile& trace, const std::string& word) {
  const auto matches = [&](const std::string& name) { return matches_any(name, {word}); };
  return std::ranges::any_of(trace.header.nodes, matches, &TraceNode::name) ||
         std::ranges::any_of(trace.header.messages, matches, &TraceMessageType::type) ||
         std::ranges::any_of(trace.records, HiddenEvents(trace.header, {word}));
}

Recording with_node_order(const Recording& recording, const std::vector<std::string>& order) {
  TraceFile trace = editable_trace(recording);
  reorder_nodes(trace, order);
  return edited_recording(recording, std::move(trace));
}

void omit_hidden(ViewInput& input, const Presentation& presentation) {
  const auto is_hidden_node = [&](std::size_t node) {
    return node != none && matches_any(input.name(node), presentation.hide);
  };
  if (std::erase_if(input.nodes, is_hidden_node) > 0 && input.nodes.empty())
    throw std::invalid_argument("hide: expected at least one node to remain visible");
  const HiddenEvents is_hidden(input.header, presentation.hide);
  std::erase_if(input.key_events, [&](const KeyEvent& key) {
    const bool is_hidden_event = key.at.record != none && is_hidden(input.run.trace.records[key.at.record]);
    return key.kind != KeyEvent::Kind::violation && key.kind != KeyEvent::Kind::shown &&
           (is_hidden_event || is_hidden_node(key.node));
  });
}

void present(Scene& scene, const ViewInput& input, const Presentation& presentation) {
  for (const std::string& words : input.options.highlight)
    scene.visit_marks([&](Mark& mark) { mark.is_highlighted |= has_word(mark.text, words); });
  const auto is_authors = [&](const std::string& text) {
    return std::ranges::any_of(input.key_events, [&](const KeyEvent& key) {
      return key.label == text && (!key.caption.empty() || key.kind == KeyEvent::Kind::note);
    });
  };
  visit_texts(scene, [&](std::string& text) {
    if (!is_authors(text)) text = with_short_times(with_quotes(text));
  });
  std::vector<std::string> hidden;
  for (const TraceNode& node : input.header.nodes)
    if (matches_any(node.name, presentation.hide)) hidden.push_back(node.name);
  constexpr std::size_t names_max = 4;
  if (!hidden.empty())
    scene.caption.push_back("hidden: " + (hidden.size() > names_max ? counted(hidden.size(), "node") : joined(hidden)));
  if (scene.violation) scene.violation->evidence = with_short_times(with_quotes(scene.violation->evidence));
  if (!presentation.order.empty())
    for (Part& part : scene.parts)
      if (auto* const lanes = std::get_if<LanePanel>(&part.panel)) order_lanes_as_nodes(*lanes);
  if (!presentation.hide.empty()) hide_marks(scene, input.run.trace, presentation.hide);
  if (!presentation.rename.empty()) rename_marks(scene, input.header, names_for(input.header, presentation.rename));
}

Recording presented(const Recording& recording, const Presentation& presentation) {
  TraceFile trace = editable_trace(recording);
  erase_hidden(trace, presentation.hide);
  reorder_nodes(trace, presentation.order);
  rename_in(trace, presentation.rename);
  return edited_recording(recording, std::move(trace));
}

ViewOptions presented_options(ViewOptions options, const RunModel& model, const Presentation& presentation) {
  options.nodes = nodes_not_hidden(model, options, presentation.hide);
  for (std::string& node : options.nodes) node = display_name(node, presentation.rename);
  return options;
}

}  // namespace orrery::diagrams
