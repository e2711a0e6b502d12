// A naive model checker, against which sim/explore is tested and measured: breadth first, with a copy of the world for
// each enabled event. Two states are equal if their nodes' states and their pending events are.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "sim/explore/budget.hpp"
#include "sim/world/world.hpp"

namespace orrery::bench {

struct PlainResult {
  std::uint64_t states = 0;
  bool exhausted = false;
  std::optional<std::uint32_t> fails_after{};  ///< so many moves, at the least
};

/// Searches from `root`, which must be frozen. If `addressed`, each operation is tried at every server and never times
/// out; otherwise a node's timers fire in the order of their deadlines. `see`, if not empty, is called with each new
/// state. Partitions are not tried.
[[nodiscard]] PlainResult plain_search(sim::World root, const explore::Budget& budget, bool addressed,
                                       std::uint64_t most_states,
                                       const std::function<void(const sim::World&)>& see = {});

/// The same without merging any states, so that it is right whatever the nodes and checkers remember.
[[nodiscard]] PlainResult search_every_run(sim::World root, const explore::Budget& budget, bool addressed,
                                           std::uint64_t most_states);

}  // namespace orrery::bench
