// Spans follow the order of the records and not their times, because a scripted run does much at one instant.
#include "tools/render/diagrams/sequence/lanes.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <tuple>
#include <utility>
#include <variant>

#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/sequence/event_text.hpp"

namespace orrery::diagrams::sequence {
namespace {

std::vector<std::size_t> involvement(const EventGraph& graph, const Subject& subject, const EventSet& events) {
  const std::size_t key_weight = events.size() + 1;
  std::vector<std::size_t> weights(graph.story().nodes.size());
  for (const Index node : subject.evidence.nodes) weights[node] = key_weight * key_weight;
  for (const Index event : events) {
    const std::size_t weight = subject.events.contains(event) ? key_weight : 1;
    if (const Index node = graph.events[event].node; node != none) weights[node] += weight;
    if (graph.is(event, Event::Kind::message)) weights[graph.flight(event).to] += weight;
    if (const auto* const fault = std::get_if<FaultPhase>(&graph.record(event).what))
      for (std::size_t node = 0; node < weights.size(); ++node)
        if (fault->nodes == std::vector{node} || std::ranges::count(fault->groups, std::vector{node}) > 0)
          weights[node] += weight;
  }
  return weights;
}

class SpanTracker {
 public:
  SpanTracker(const EventGraph& graph, const Lanes& lanes) : graph_(graph), lanes_(lanes) {}

  /// The event takes effect at this item; none: before the first.
  void take(Index event, Index item) {
    item_ = item;
    const auto& what = graph_.record(event).what;
    if (const auto* const fault = std::get_if<FaultPhase>(&what)) return take_fault(*fault);
    const Index node = graph_.events[event].node;
    if (!lanes_.has_own(node)) return;
    const Index lane = lanes_.of_node[node];
    const auto* const changed = std::get_if<StatusChanged>(&what);
    const Key key{changed == nullptr ? "role" : "status", lane};
    close(key);
    if (changed == nullptr && !graph_.role(event).words().empty())
      open(key, {.lane = lane, .text = text_of(graph_, event), .style = graph_.role(event).style});
    if (changed == nullptr || changed->status == NodeStatus::up) return;
    const bool is_paused = changed->status == NodeStatus::paused;
    if (!is_paused) close({"role", lane});
    open(key, {.kind = is_paused ? Span::Kind::paused : Span::Kind::down,
               .lane = lane,
               .text = is_paused ? "paused" : "down"});
  }

  std::vector<Span> finish() && {
    for (auto& [key, span] : open_) spans_.push_back(std::move(span));
    std::ranges::stable_sort(spans_, {}, &Span::kind);
    return std::move(spans_);
  }

 private:
  using Key = std::pair<std::string, Index>;

  void open(const Key& key, Span span) {
    span.first = item_;
    open_.emplace(key, std::move(span));
  }

  void close(const Key& key) {
    while (auto entry = open_.extract(key)) {
      entry.mapped().last = item_;
      if (entry.mapped().first != item_) spans_.push_back(std::move(entry.mapped()));
    }
  }

  /// A wall would also separate the lanes beyond its two neighbors, so it is only drawn if every server has a side.
  void take_fault(const FaultPhase& fault) {
    const Key key{fault.id + fault.label, none};
    if (!fault.start) return close(key);
    if (fault.groups.size() < 2) return;
    open(key, {.kind = Span::Kind::fault});
    const Cut cut{.label = {}, .groups = fault.groups};
    const auto has_side = [&](Index node) { return cut.groups_with(node).size() == 1; };
    if (fault.one_way || !std::ranges::all_of(lanes_.nodes, [&](Index node) {
          return has_side(node) || graph_.story().is_client(node);
        }))
      return;
    for (Index lane = 0; lane + 1 < lanes_.nodes.size(); ++lane) {
      const Index left = lanes_.nodes[lane];
      const Index right = lanes_.nodes[lane + 1];
      if (has_side(left) && has_side(right) && cut.groups_with(left) != cut.groups_with(right))
        open(key, {.kind = Span::Kind::wall, .lane = lane});
    }
  }

  const EventGraph& graph_;
  const Lanes& lanes_;
  Index item_ = none;
  std::multimap<Key, Span> open_;
  std::vector<Span> spans_;
};

/// Puts the sides of the first partition next to each other, with their clients on the outside.
void group_by_side(const Story& story, std::vector<Index>& nodes) {
  if (story.keeps_order || story.cuts.empty() || nodes.empty()) return;
  const Cut& cut = story.cuts.front();
  if (std::ranges::any_of(nodes,
                          [&](Index node) { return !story.is_client(node) && cut.groups_with(node).size() != 1; }))
    return;
  const std::vector<std::size_t> first_side = cut.groups_with(nodes.front());
  std::ranges::stable_sort(nodes, {}, [&](Index node) {
    const std::vector<std::size_t> side = cut.groups_with(node);
    const bool is_first = side == first_side;
    return std::tuple(!is_first, side.empty(), side, story.is_client(node) != is_first);
  });
}

}  // namespace

Lanes lanes_for(const EventGraph& graph, const Subject& subject, const EventSet& events, std::size_t lanes_max) {
  const std::vector<std::size_t> weights = involvement(graph, subject, events);
  Lanes lanes{.of_node = std::vector<Index>(weights.size(), none)};
  for (Index node = 0; node < weights.size(); ++node)
    if (weights[node] > 0) lanes.nodes.push_back(node);
  const std::size_t involved = lanes.nodes.size();
  if (involved > lanes_max) {
    for (const Index node : lanes.nodes) lanes.of_node[node] = static_cast<Index>(lanes_max - 1);
    std::ranges::stable_sort(lanes.nodes, std::greater{}, [&](Index node) { return weights[node]; });
    lanes.nodes.resize(lanes_max - 1);
    std::ranges::sort(lanes.nodes);
  }
  group_by_side(graph.story(), lanes.nodes);
  for (const Index node : lanes.nodes) {
    lanes.of_node[node] = static_cast<Index>(lanes.names.size());
    lanes.names.push_back(graph.story().nodes[node].name);
  }
  if (involved > lanes_max) lanes.names.push_back(counted(involved - lanes.nodes.size(), "other"));
  return lanes;
}

std::vector<Span> spans_of(const EventGraph& graph, const std::vector<Index>& changes, const Lanes& lanes,
                           const std::vector<Item>& items) {
  const auto record_of = [&](Index event) { return graph.events[event].record; };
  const auto is_before = [&](const Item& item, Index change) {
    return !item.events.contains(change) &&
           (item.events.empty() || record_of(std::ranges::min(item.events, {}, record_of)) < record_of(change));
  };
  SpanTracker tracker(graph, lanes);
  Index item = 0;
  for (const Index change : changes) {
    while (item < items.size() && is_before(items[item], change)) ++item;
    if (item == items.size()) break;
    const bool is_initial = graph.events[change].is_repeat && graph.time(change) == 0;
    tracker.take(change, is_initial || (item == 0 && !items.front().events.contains(change)) ? none : item);
  }
  return std::move(tracker).finish();
}

}  // namespace orrery::diagrams::sequence
