// The fault budget: counting the servers that are broken, or cut off from a majority.
#include "sim/faults/budget.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/faults/fault_targets.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/fault_kinds.hpp"

namespace orrery::sim {
namespace {

/// How far a clock of this drift gets ahead of true time.
Duration ahead_after(Duration time, std::int64_t ppm) {
  constexpr std::int64_t million = 1'000'000;
  return Duration(time.count() / million * ppm + time.count() % million * ppm / million);
}

/// Whether the wall clocks of servers stay together as closely as the plan says, whatever luck brings.
bool clocks_agree(const World& world, const Plan& plan, const Harm& harm) {
  if (!plan.budget.clock || harm.shifts.empty()) return true;
  Duration least = Duration::max();
  Duration most = Duration::min();
  for (const NodeId server : plan.system_setup.servers) {
    const NodeClock& clock = world.node(server).clock;
    const Duration off = clock.wall(world.now()).time_since_epoch() - world.now();
    Duration lo = off;
    Duration hi = off + ahead_after(harm.lasting, clock.drift_ppm());
    if (hi < lo) std::swap(lo, hi);
    for (const Harm::ClockShift& shift : harm.shifts)
      if (shift.node == server) {
        lo = off + std::min(shift.least, Duration(0));
        hi = off + std::max(shift.most, Duration(0));
      }
    least = std::min(least, lo);
    most = std::max(most, hi);
  }
  return least > most || most - least <= *plan.budget.clock;
}

}  // namespace

bool is_limited_by_budget(const Plan& plan, const Action& action) {
  const BudgetUse use = fault_kind(action.verb).budget;
  const bool uses_budget =
      harms_nodes(plan, action.verb) || use == BudgetUse::links || (use == BudgetUse::clocks && plan.budget.clock);
  if (action.is_step || !uses_budget) return false;
  return action.every || action.chance || any_selector(action, leaves_to_luck) ||
         (action.verb == Verb::partition && action.shape != PartitionShape::groups);
}

bool harms_nodes(const Plan& plan, Verb verb) {
  const BudgetUse use = fault_kind(verb).budget;
  return use == BudgetUse::nodes ||
         (use == BudgetUse::blocking_nodes && std::ranges::any_of(plan.nodes, &NodeSetup::disk_blocks));
}

Harm clock_harm(const Action& action, std::span<const NodeId> nodes, Duration lasting) {
  Harm harm;
  const auto shift = [&](Duration least, Duration most) {
    for (const NodeId node : nodes) harm.shifts.push_back({node, least, most});
  };
  if (action.verb != Verb::clock_jump) {
    harm.lasting = lasting;
    shift(ahead_after(lasting, action.ppm.lo), ahead_after(lasting, action.ppm.hi));
  } else if (action.clock != ClockKind::monotonic) {
    constexpr std::uint32_t lowest = 0x8000'0000U;
    shift(action.by.at(lowest), action.by.upper());
  }
  return harm;
}

bool has_room_to_crash(const World& world, std::span<const NodeId> nodes) {
  const auto is_running = [&](NodeId node) { return world.node(node).status != Status::crashed; };
  return static_cast<std::uint32_t>(std::ranges::count_if(nodes, is_running)) <= world.room_for_crashes();
}

bool within_budget(const World& world, const Plan& plan, const Harm& harm) {
  if (plan.budget.kind == Budget::Kind::none) return true;
  if (!clocks_agree(world, plan, harm)) return false;
  const bool only_moves_clocks = harm.nodes.empty() && harm.cuts.empty();
  return only_moves_clocks || servers_within_budget(world, plan, harm);
}

bool servers_within_budget(const World& world, const Plan& plan, const Harm& harm) {
  if (plan.budget.kind == Budget::Kind::none) return true;
  const std::vector<NodeId>& servers = plan.system_setup.servers;
  const auto count = static_cast<std::uint32_t>(servers.size());
  const std::uint32_t allowed =
      plan.budget.kind == Budget::Kind::nodes ? plan.budget.nodes : (count == 0 ? 0 : (count - 1) / 2);
  const auto harmed = [&](NodeId node) {
    const bool booted = world.node(node).boot > 0;  // before the run nobody is down
    const NodeMachine* const machine = world.machine_of(node);
    return (booted && world.node(node).status != Status::up) || world.node(node).disk.damaged() ||
           (machine != nullptr && machine->is_impaired()) || world.node(node).disk.lying ||
           world.node(node).disk.full || (world.node(node).disk.blocks && world.node(node).disk.stalls > 0) ||
           contains(harm.nodes, node);
  };
  const auto passes = [&](NodeId from, NodeId to) {
    return !world.network().link(from, to).cut && std::ranges::find(harm.cuts, Link{from, to}) == harm.cuts.end();
  };
  std::uint32_t broken = 0;
  std::set<std::uint32_t> zones;
  const auto count_broken = [&](NodeId node) {
    ++broken;
    if (plan.budget.zones) zones.insert(plan.budget.zone_of[node.value]);
  };
  for (const NodeId node : servers) {
    if (harmed(node)) {
      count_broken(node);
      continue;
    }
    std::uint32_t reached = 0;
    for (const NodeId peer : servers)
      if (!harmed(peer) && (peer == node || (passes(node, peer) && passes(peer, node)))) ++reached;
    if (reached <= count / 2) count_broken(node);
  }
  return broken <= allowed && (!plan.budget.zones || zones.size() <= *plan.budget.zones);
}

}  // namespace orrery::sim
