#include "sim/faults/fault_targets.hpp"

#include <cstddef>
#include <cstdint>
#include <utility>

#include "sim/plan/fault_kinds.hpp"

namespace orrery::sim {
namespace {

/// Whether random choices can leave the action without a target. A quantity alone cannot, if it has nodes to choose.
bool chance_may_leave_no_target(const Action& action) {
  const auto has_random_member = [](const Nodes& nodes) {
    return std::ranges::any_of(nodes.terms,
                               [](const Term& term) { return std::ranges::any_of(term.members, leaves_to_luck); });
  };
  const auto has_random_end = [](const LinkPattern& link) {
    return leaves_to_luck(link.from) || leaves_to_luck(link.to);
  };
  return has_random_member(action.nodes) || (action.of && has_random_member(*action.of)) ||
         has_random_end(action.link) || (action.messages.link && has_random_end(*action.messages.link)) ||
         std::ranges::any_of(action.groups, leaves_to_luck);
}

void add_both_directions(std::vector<Link>& links, NodeId a, NodeId b) {
  links.push_back({a, b});
  links.push_back({b, a});
}

/// Cuts every link between two different groups.
FaultTargets partition_into(std::vector<std::vector<NodeId>> groups) {
  std::vector<Link> links;
  for (std::size_t a = 0; a < groups.size(); ++a)
    for (std::size_t b = a + 1; b < groups.size(); ++b)
      for (const NodeId x : groups[a])
        for (const NodeId y : groups[b]) add_both_directions(links, x, y);
  return {.links = std::move(links), .groups = std::move(groups)};
}

/// Each node reaches its nearest neighbors on the ring, which form a majority with it. No two reach the same majority.
FaultTargets overlapping_majorities(const std::vector<NodeId>& ring) {
  const std::size_t count = ring.size();
  const std::size_t reach = (count / 2 + 1) / 2;
  FaultTargets targets;
  for (std::size_t i = 0; i < count; ++i) {
    targets.groups.push_back({ring[i]});
    for (std::size_t j = i + 1; j < count; ++j)
      if (std::min(j - i, count - (j - i)) > reach) add_both_directions(targets.links, ring[i], ring[j]);
  }
  return targets;
}

/// REQUIRES: there are at least two nodes.
FaultTargets split_in_two(const std::vector<NodeId>& nodes, PartitionShape shape, const Draw& draw) {
  const auto count = static_cast<std::uint32_t>(nodes.size());
  std::uint32_t first_size = count / 2;
  if (shape == PartitionShape::one) first_size = 1;
  if (shape == PartitionShape::random) first_size = 1 + draw(count - 1);
  const std::uint32_t bridges = shape == PartitionShape::bridge && count > 2 ? 1 : 0;  // it reaches both sides
  const auto middle = nodes.begin() + first_size;
  std::vector<std::vector<NodeId>> sides{{nodes.begin(), middle}, {middle + bridges, nodes.end()}};
  for (std::vector<NodeId>& side : sides) std::ranges::sort(side);
  return partition_into(std::move(sides));
}

}  // namespace

std::optional<FaultTargets> TargetSelector::select(const Action& action, const Draw& draw) const {
  FaultTargets targets;
  bool found = true;
  switch (fault_kind(action.verb).target) {
    case FaultTarget::nodes:
      targets.nodes = evaluator_.nodes(action.nodes, draw);
      if (action.of) targets.peers = evaluator_.nodes(*action.of, draw);
      found = !targets.nodes.empty() && (!action.of || !targets.peers.empty());
      break;
    case FaultTarget::partition:
      targets = select_partition(action, draw);
      found = !targets.links.empty();
      break;
    case FaultTarget::link:
      targets.links = evaluator_.links(action.link, draw);
      found = !targets.links.empty();
      break;
    case FaultTarget::messages:
      if (action.messages.link) targets.links = evaluator_.links(*action.messages.link, draw);
      found = !action.messages.link || !targets.links.empty();
      break;
    case FaultTarget::operation:
      found = !scripts_.is_open(action.script);
      break;
    case FaultTarget::pin:
      found = evaluator_.node_number(action.pin.node) >= 0;
      break;
    case FaultTarget::workload:
      break;
  }
  if (!found) return std::nullopt;
  return targets;
}

bool TargetSelector::may_find_target(const Action& action) const {
  return chance_may_leave_no_target(action) || select(action, [](std::uint32_t) { return 0U; }).has_value();
}

FaultTargets TargetSelector::select_partition(const Action& action, const Draw& draw) const {
  if (action.shape == PartitionShape::groups) {
    std::vector<std::vector<NodeId>> groups;
    std::vector<bool> placed(plan_.nodes.size());
    for (const Nodes& group : action.groups)
      for (const NodeId node : groups.emplace_back(evaluator_.nodes(group, draw))) placed[node.value] = true;
    if (action.rest) {
      std::vector<NodeId>& rest = groups.emplace_back();
      for (std::uint32_t i = 0; i < placed.size(); ++i)
        if (!placed[i]) rest.push_back({i});
    }
    return partition_into(std::move(groups));
  }
  std::vector<NodeId> nodes = action.of ? evaluator_.nodes(*action.of, draw) : plan_.system_setup.servers;
  if (nodes.size() < 2) return {};
  for (std::size_t i = 0; i + 1 < nodes.size(); ++i)  // a Fisher-Yates shuffle
    std::swap(nodes[i], nodes[i + draw(static_cast<std::uint32_t>(nodes.size() - i))]);
  if (action.shape == PartitionShape::overlapping_majorities) return overlapping_majorities(nodes);
  return split_in_two(nodes, action.shape, draw);
}

bool targets_follow_roles(const Action& action) {
  return action.verb != Verb::op && action.verb != Verb::pin && !any_selector(action, looks_into_states);
}

}  // namespace orrery::sim
