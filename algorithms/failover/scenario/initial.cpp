// The initial contents of a write-ahead log: a disk label, or Raft's initial records.
#include "algorithms/failover/scenario/initial.hpp"

#include "algorithms/failover/protocol/records.hpp"
#include "algorithms/raft/scenario/initial.hpp"

namespace orrery::failover {

std::vector<Message> founding_records(const Config& config, NodeId node) {
  const bool monitor = has(config.cast.monitors, node);
  if (monitor && config.log != nullptr) return raft::founding(config.cast.monitors)(node);
  if (!monitor && !config.is_node(node)) return {};
  return {Message::of(DiskLabel{founding_disk, true})};
}

}  // namespace orrery::failover
