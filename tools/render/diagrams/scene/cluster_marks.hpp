// The state of a cluster at chosen instants of a run, as panels: its nodes and messages, and its locks.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "tools/render/diagrams/scene/view_input.hpp"

namespace orrery::diagrams {

struct ClusterMoment {
  Instant at{};         ///< the state is that just after this record
  EventSet messages{};  ///< those that have been sent by then are drawn
};

struct ClusterSnapshot {
  ClusterPanel cluster{};
  GridPanel locks{};                  ///< as the service sees them; it has no rows if the system has no locks
  std::vector<std::string> faults{};  ///< the active faults that `cluster` does not show
};

/// One snapshot for each moment, all with the same nodes in the same places. REQUIRES: the moments ascend, and each has
/// a record. O(records * moments) at worst, if nodes receive no messages.
[[nodiscard]] std::vector<ClusterSnapshot> cluster_snapshots(const ViewInput& input, std::vector<std::size_t> nodes,
                                                             const std::vector<ClusterMoment>& moments);

/// "n1, n2, n3", or "n1, n2 and 46 others".
[[nodiscard]] std::string node_names(const ViewInput& input, const std::vector<std::size_t>& nodes);

/// To the nearest millisecond, unless it is less than one.
[[nodiscard]] std::string rounded_time_text(TraceTime time);

}  // namespace orrery::diagrams
