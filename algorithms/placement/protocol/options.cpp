// What nodes derive from their configuration: the keys, the members and the placement.
#include "algorithms/placement/protocol/options.hpp"

#include <array>
#include <charconv>
#include <string>

namespace orrery::placement {

bool Config::is_hot(std::uint32_t i) const {
  const auto share = static_cast<std::uint64_t>(options.hot_share.parts_per_billion);
  const auto hot_of_first = [&](std::uint64_t requests) { return (requests * share + 999'999'999U) / 1'000'000'000U; };
  return hot_of_first(i + std::uint64_t{1}) > hot_of_first(i);
}

std::string Config::key(std::uint32_t i) const {
  std::array<char, 11> text{'k'};
  return {text.data(), std::to_chars(text.data() + 1, text.data() + text.size(), is_hot(i) ? 0 : i).ptr};
}

NodeId Config::node_called(std::string_view name) const {
  for (const auto* group : {&servers, &spares})
    for (const NodeId node : *group)
      if (names[node.value] == name) return node;
  return no_node;
}

std::vector<NodeId> Config::nodes_by_slot(const hashing::Members& members) const {
  std::vector<NodeId> nodes(members.slots(), no_node);
  for (const hashing::Slot slot : members.live()) nodes[slot] = node_called(members[slot].name);
  return nodes;
}

std::uint64_t Config::session_of_boot(std::uint32_t boot) const {
  return mutants.on(Mutant::command_numbers_reused) ? 0 : boot;
}

hashing::Member Config::member(NodeId node, Ratio weight) const {
  const bool knows_weights = !mutants.on(Mutant::modulo_instead_of_ring);
  const double share = knows_weights ? static_cast<double>(weight.parts_per_billion) / 1e9 : 1;
  return {names[node.value], zones[node.value], share};
}

hashing::AnyPlacement Config::make(const std::vector<std::pair<NodeId, Ratio>>& members, std::uint64_t seed) const {
  hashing::PlacementSpec spec;
  spec.algorithm = name_of(options.algorithm);
  if (mutants.on(Mutant::modulo_instead_of_ring)) spec.algorithm = "mod";
  for (const auto& [node, weight] : members) spec.members.push_back(member(node, weight));
  spec.hash = options.hash;
  spec.seed = seed;
  spec.vnodes = options.vnodes;
  spec.table_size = options.table_size;
  spec.probes = options.probes;
  spec.capacity = options.capacity;
  spec.num_tokens = options.num_tokens;
  spec.mistakes.wrap_off_by_one = mutants.on(Mutant::wrap_off_by_one);
  spec.mistakes.walk_counts_points = mutants.on(Mutant::replicas_on_one_host);
  spec.mistakes.ties_by_insertion = mutants.on(Mutant::ties_by_insertion);
  spec.mistakes.weights_truncated = mutants.on(Mutant::weights_truncated);
  spec.mistakes.points_in_a_row = mutants.on(Mutant::points_in_a_row);
  spec.mistakes.newcomers_alike = mutants.on(Mutant::newcomers_alike);
  spec.mistakes.points_left_behind = mutants.on(Mutant::points_left_behind);
  return hashing::make_placement(spec);
}

}  // namespace orrery::placement
