// Placement without a ring, such as modulo or rendezvous hashing. Such a run reports no ring, but each change sends
// every node a message with the fields `keys` and `member`, which is enough to draw the load before and after.
#pragma once

#include <optional>

#include "tools/render/diagrams/records.hpp"

namespace orrery::diagrams {

/// A trace of only facts, in which each change is a ring with loads but no arcs. Nullopt if the run reports a ring of
/// its own, or sends no such messages.
[[nodiscard]] std::optional<TraceFile> rings_from_shares(const TraceFile& trace);

}  // namespace orrery::diagrams
