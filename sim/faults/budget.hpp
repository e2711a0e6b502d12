// The fault budget: how much may be broken at once. A server counts while it is down, paused or can't exchange messages
// with a majority; one whose disk was damaged counts until it is replaced. Broken servers may be counted by zone too,
// and it may be said how far the wall clocks of servers may differ.
#pragma once

#include <span>
#include <vector>

#include "sim/plan/action.hpp"
#include "sim/plan/plan.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// What an action would add to what is broken already.
struct Harm {
  std::vector<NodeId> nodes;  ///< down, paused or damaged
  std::vector<Link> cuts;
  /// How far the wall clocks of these nodes may be set off, by the action's worst luck.
  struct ClockShift {
    NodeId node;
    Duration least{};
    Duration most{};
  };
  std::vector<ClockShift> shifts;
  Duration lasting{};  ///< shifts: for so long every clock drifts on as well
};

/// Whether the budget may skip the action. It skips only those whose time or target is random.
[[nodiscard]] bool is_limited_by_budget(const Plan& plan, const Action& action);
/// Whether a node counts as broken once the verb has happened to it.
[[nodiscard]] bool harms_nodes(const Plan& plan, Verb verb);
/// What a clock jump, or a drift that lasts this long, may do to the wall clocks of the nodes.
[[nodiscard]] Harm clock_harm(const Action& action, std::span<const NodeId> nodes, Duration lasting);

/// Whether the harm stays within the plan's budget. Complexity: servers squared.
[[nodiscard]] bool within_budget(const World& world, const Plan& plan, const Harm& harm);
/// The same without the limit on clocks. With no further harm, whether the world is within the budget as it is.
[[nodiscard]] bool servers_within_budget(const World& world, const Plan& plan, const Harm& harm = {});
/// Whether the system's own limit (Parts::max_down) lets these nodes crash too.
[[nodiscard]] bool has_room_to_crash(const World& world, std::span<const NodeId> nodes);

}  // namespace orrery::sim
