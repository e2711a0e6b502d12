// One occurrence of an action, from when it has found its targets until it has ended on all of them. Its *units* start
// and end separately: one for each target node, or a single one if its targets are not nodes.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "sim/faults/fault_targets.hpp"

namespace orrery::sim {

struct FaultInstance {
  enum class Unit : std::uint8_t { to_come, active, ended };

  std::uint32_t action = 0;
  FaultTargets targets;
  std::uint32_t trap = 0;  ///< if it waited for a system call: the number of its trap

  // These are set once it starts.
  std::uint32_t number = 0;              ///< in the order in which instances started
  std::vector<Unit> states{};            ///< by unit
  std::vector<std::uint64_t> handles{};  ///< by unit: a network overlay or rule, a boot number, a drift or a jump
  std::uint32_t scheduled = 0;           ///< how many units have a start time; fewer than all only if it is rolling
  std::uint32_t ended = 0;               ///< how many units have ended
  bool lacks_effect = false;             ///< it has changed nothing so far, and counts as skipped
  std::vector<NodeId> missed{};          ///< the nodes that were down when they were to be paused

  [[nodiscard]] std::uint32_t units() const { return std::max(1U, static_cast<std::uint32_t>(targets.nodes.size())); }
  [[nodiscard]] bool is_over() const { return ended == units(); }
};

}  // namespace orrery::sim
