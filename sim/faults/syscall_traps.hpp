// Faults that wait for a system call of an unmodified binary. Their nodes are chosen when they are triggered, and each
// gets a trap. The budget is consulted, and "for" begins to count, only when one of those nodes reaches the call.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "sim/faults/fault_instance.hpp"
#include "sim/plan/action.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

class SyscallTraps {
 public:
  [[nodiscard]] bool empty() const { return waiting_.empty(); }
  /// Sets a trap on the instance's nodes. REQUIRES: no other instance of `action` is waiting.
  void set(World& world, const Action& action, FaultInstance instance);
  /// Removes the trap of this action, if it has one.
  void cancel(World& world, std::uint32_t action);
  /// `node` has reached the trap. Removes the trap from the other nodes, and returns its instance. The caller removes
  /// it from `node`. Returns nothing if another node came first.
  [[nodiscard]] std::optional<FaultInstance> spring(World& world, std::uint32_t trap, NodeId node);

 private:
  std::map<std::uint32_t, FaultInstance> waiting_;  // by action
  std::uint32_t last_trap_ = 0;
};

/// Removes a trap from one node, and resumes the thread that it has stopped there.
void remove_trap(World& world, std::uint32_t trap, NodeId node);

}  // namespace orrery::sim
