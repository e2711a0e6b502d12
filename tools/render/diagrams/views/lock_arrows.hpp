// Chooses the messages of the lock view. Its bars say most of what happened, so where arrows would crowd them or be too
// steep to read, only those remain that the bars do not imply.
#pragma once

#include <map>
#include <set>

#include "tools/render/diagrams/views/bars.hpp"

namespace orrery::diagrams {

/// The color of a client's beliefs, grants and messages.
[[nodiscard]] Style client_style(const RunModel& model, std::size_t client);

/// Adds arrows between clients and the other nodes that have `lanes`. Returns how many such messages it omits.
/// REQUIRES: the panel has its bars and points.
std::size_t add_lock_arrows(LanePanel& panel, const ViewInput& input, const std::map<std::size_t, Index>& lanes,
                            const std::set<std::size_t>& resources);

}  // namespace orrery::diagrams
