// Nodes that are out of service explain more than a partition does, so they come first.
#include "sim/driver/outage.hpp"

#include <algorithm>
#include <iterator>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace orrery::sim {
namespace {

std::string lasting_damage(const Plan& plan, const World& world) {
  std::vector<NodeId> nodes = plan.system_setup.servers;
  for (const auto& [group, members] : plan.system_setup.added) std::ranges::copy(members, std::back_inserter(nodes));
  std::vector<std::string_view> lost;
  for (const NodeId node : nodes)
    if (world.parted(node, node)) lost.push_back(world.name(node));
  if (!lost.empty()) return fmt::format("{} {} out of service", fmt::join(lost, ", "), lost.size() == 1 ? "is" : "are");
  for (const NodeId from : nodes)
    for (const NodeId to : nodes)
      if (world.parted(from, to))
        return fmt::format("{} is still partitioned from {}", world.name(from), world.name(to));
  return {};
}

}  // namespace

std::string lasting_outage(const Plan& plan, const World& world, std::string_view property) {
  std::string damage = lasting_damage(plan, world);
  if (damage.empty()) return {};
  const auto text = std::ranges::find(plan.system->outage_texts, property, &OutageText::property);
  if (text == plan.system->outage_texts.end()) return fmt::format("{} was not checked, because {}", property, damage);
  if (const std::string cause = text->cause != nullptr ? text->cause(world) : ""; !cause.empty())
    damage = fmt::format("{} ({})", cause, damage);
  return fmt::format("{} after the faults: {}", text->symptom, damage);
}

}  // namespace orrery::sim
