// What each kind of fault does to the world when it starts and when it ends. Faults (faults.hpp) decides when that is.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "sim/faults/evaluate.hpp"
#include "sim/faults/scripts.hpp"
#include "sim/plan/plan.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// One occurrence of an action. Its *units* start and end separately: one for each node, or one for all its links.
struct FaultInstance {
  enum class Unit : std::uint8_t { to_come, active, ended };

  std::uint32_t number = 0;  ///< in the order in which they started
  std::uint32_t action = 0;
  std::vector<NodeId> nodes;                ///< by unit; empty unless the target is nodes
  std::vector<std::vector<NodeId>> groups;  ///< partition
  std::vector<Link> links;                  ///< network and message verbs
  std::vector<std::uint64_t> handles;       ///< by unit: a network overlay or rule, a boot number, a drift or a jump
  std::uint32_t units = 1;
  std::vector<Unit> states;  ///< by unit
  std::uint32_t ended = 0;
  std::uint32_t released = 0;  ///< rolling: how many units have been scheduled
  std::vector<NodeId> names;   ///< DNS verbs: whose names are affected
  std::uint32_t trap = 0;      ///< if it waited for a system call: the number of its trap
  bool over = false;
  bool lacks_effect = false;   ///< it has changed nothing so far, and counts as skipped
  std::vector<NodeId> missed;  ///< of `nodes`: those that were down when they were to be paused
};

/// One unit of a fault, with everything that its effect may read or change.
struct Injection {
  World& world;
  const std::shared_ptr<const Plan>& plan;
  const Action& action;
  FaultInstance& instance;
  std::uint32_t unit;
  NodeId node;  ///< no_node unless the target is nodes
  const RunState& state;
  Scripts& scripts;
  std::span<std::uint32_t> crashes;  ///< by node: how many faults keep it down
  std::uint64_t& messages_hit;       ///< by the action, not counting its active rules
};

/// Also restores the effect of an active unit, after an overlapping fault has ended.
void start_effect(const Injection& fault);
/// REQUIRES: the unit has started.
void end_effect(const Injection& fault);

/// Whether the unit will change anything when it starts now. Only for kinds of fault that have no end.
[[nodiscard]] bool would_take_effect(const Injection& fault);
/// Whether the unit changes anything at present. REQUIRES: it has started, and has not ended.
[[nodiscard]] bool is_taking_effect(const Injection& fault);

/// Chooses how far a clock_jump moves the node's clock.
[[nodiscard]] Duration draw_jump(World& world, const Action& action, NodeId node);
/// Removes a trap for system calls, and resumes the thread that it has stopped.
void remove_trap(World& world, std::uint32_t trap, NodeId node);

}  // namespace orrery::sim
