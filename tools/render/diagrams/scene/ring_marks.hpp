// The hash ring of a run as panels: who owns which range and which keys, and what a change moved.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/render/diagrams/scene/ring_states.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"

namespace orrery::diagrams {

/// The keys of the ring that an entry of `show` names.
[[nodiscard]] std::vector<std::string> keys_named_by(std::string_view entry, const RingState& state);

/// The keys whose walks explain a change that the author names none for: the first few that the violation cites, or
/// else one example that has replicas.
[[nodiscard]] std::vector<std::string> example_keys(const ViewInput& input, const RingChange& change);

/// The ring after the change, with what moved if there is a state before it. Each of `walked` that the ring lists gets
/// a label, and its walk to its replicas. If they `are_named` by the author, they replace the statistics.
[[nodiscard]] RingPanel ring_panel(const ViewInput& input, const RingHistory& history, const RingChange& change,
                                   const std::vector<std::string>& walked = {}, bool are_named = false);

/// For a ring whose positions are unknown: a row of keys for each owner. Those that a violation cites come first, and
/// then those that moved.
[[nodiscard]] GridPanel ring_key_table(const ViewInput& input, const RingHistory& history, const RingChange& change);

/// For each instant, the ring just after it, with what moved since the previous instant; nullopt if no ring was
/// reported by then. Clear `loads` to give the whole area to the ring. REQUIRES: the instants ascend.
[[nodiscard]] std::vector<std::optional<RingPanel>> ring_panels(const ViewInput& input,
                                                                const std::vector<Instant>& instants);

}  // namespace orrery::diagrams
