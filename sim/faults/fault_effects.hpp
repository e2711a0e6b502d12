// What each kind of fault does to the world when it starts and when it ends. ActiveFaults decides when that is.
#pragma once

#include <cstdint>
#include <memory>
#include <span>

#include "sim/faults/fault_instance.hpp"
#include "sim/plan/plan.hpp"
#include "sim/scripting/evaluate.hpp"
#include "sim/scripting/scripts.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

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

/// For a unit that is about to start: settles what the report of its fault must show, such as the size of a clock jump.
void prepare_effect(const Injection& fault);
/// Also restores the effect of an active unit, after an overlapping fault has ended.
void start_effect(const Injection& fault);
/// REQUIRES: the unit has started.
void end_effect(const Injection& fault);
/// Whether the unit can change anything. REQUIRES: it is active, or, for a kind without an end, about to start.
[[nodiscard]] bool has_effect(const Injection& fault);

}  // namespace orrery::sim
