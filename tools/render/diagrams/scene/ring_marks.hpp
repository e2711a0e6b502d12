// The hash ring of a run as panels: who owns which range and which keys, and what a change moved.
#pragma once

#include <optional>
#include <vector>

#include "tools/render/diagrams/scene/ring_states.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"

namespace orrery::diagrams {

/// The ring after the change, with what moved if there is a state before it.
[[nodiscard]] RingPanel ring_panel(const ViewInput& input, const RingHistory& history, const RingChange& change);

/// For a ring whose positions are unknown: a row of keys for each owner. Those that a violation cites come first, and
/// then those that moved.
[[nodiscard]] GridPanel ring_key_table(const ViewInput& input, const RingHistory& history, const RingChange& change);

/// For each instant, the ring just after it, with what moved since the previous instant; nullopt if no ring was
/// reported by then. Clear `loads` to give the whole area to the ring. REQUIRES: the instants ascend.
[[nodiscard]] std::vector<std::optional<RingPanel>> ring_panels(const ViewInput& input,
                                                                const std::vector<Instant>& instants);

}  // namespace orrery::diagrams
