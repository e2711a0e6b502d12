// The internal events of the fault injector (the director). Each event's subject is packed into its code. Components of
// the director schedule them, and its act() dispatches them.
#pragma once

#include <algorithm>
#include <cstdint>

#include "algorithms/process/spread.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

enum class DirectorEvent : std::uint8_t {
  arm,         ///< an action's condition is watched from now on
  fire,        ///< an action starts; the unit is 1 + the node that made its condition true, or 0
  begin_unit,  ///< an active action reaches its next node
  end_unit,    ///< it ends on that node
  calm,        ///< the recovery period begins: all faults end
  operation,   ///< a script's next operation
  watch_step,  ///< a step's condition is watched from now on
  take_step,
  alarm,            ///< the system's phases have a deadline
  syscall_reached,  ///< a node has run into the trap of an action
};

/// REQUIRES: what < 2^32, unit < 2^24.
[[nodiscard]] constexpr std::uint64_t code_of(DirectorEvent event, std::uint64_t what, std::uint64_t unit = 0) {
  return static_cast<std::uint64_t>(event) << 56U | what << 24U | unit;
}

/// A random duration for the subject that `key` identifies; never negative.
[[nodiscard]] inline Duration draw_duration(World& world, const Spread& spread, std::uint64_t key, const Site& site) {
  if (spread.is_fixed()) return spread.usual();
  return std::max(Duration(0), spread.at(world.pick(site, key, full_range)));
}

}  // namespace orrery::sim
