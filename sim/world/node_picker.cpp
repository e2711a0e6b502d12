#include "sim/world/node_picker.hpp"

#include <utility>

namespace orrery::sim {
namespace {

/// The node's position among the nodes of its kind, and their number. Choices that break symmetry depend on these.
std::pair<std::uint32_t, std::uint32_t> rank_of(const WorldSetup& setup, NodeId node) {
  const SystemSetup& system = setup.system_setup;
  const auto group = system.added.find(setup.nodes[node.value].group);
  if (group == system.added.end()) return {node.value, static_cast<std::uint32_t>(system.servers.size())};
  return {node.value - group->second.front().value, static_cast<std::uint32_t>(group->second.size())};
}

}  // namespace

std::uint32_t NodePicker::pick(const Site& site, std::uint32_t count) {
  const NodeId id = node_.id;
  const std::uint32_t repetition = context_.choices.next_repetition(site.id, id.value, 0);
  const auto [rank, ranks] = rank_of(setup_, id);
  const ChoiceSource* const at_boot = is_first_boot_ ? setup_.nodes[id.value].boot_choices.get() : nullptr;
  const ChoiceSource& source = at_boot != nullptr ? *at_boot : context_.choices.source();
  const std::uint32_t value = source.pick(site, {id.value, 0, context_.now, repetition, rank, ranks}, count);
  context_.listener.on_choice(id, site, count, value);
  return value;
}

Duration NodePicker::pick_duration(const Site& site, DurationRange range) {
  return context_.choices.apply_pins(node_.id, site, Picker::pick_duration(site, range), range);
}

Duration NodePicker::pick_duration(const Site& site, const Spread& spread) {
  constexpr std::uint32_t lowest = 0x8000'0000U;
  constexpr std::uint32_t highest = 0x7fff'ffffU;
  const DurationRange range{spread.at(lowest), spread.at(highest)};
  return context_.choices.apply_pins(node_.id, site, Picker::pick_duration(site, spread), range);
}

std::uint32_t NodePicker::boot_number() { return setup_.follows_real_nodes ? Picker::boot_number() : node_.boot; }

}  // namespace orrery::sim
