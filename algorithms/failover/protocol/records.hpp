// The records in the write-ahead logs of nodes, monitors and controllers. An initial member's log is never empty, so a
// process that finds it empty has lost its data and its promises.
#pragma once

#include <cstdint>
#include <vector>

#include "algorithms/failover/protocol/messages.hpp"
#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/failover/protocol/types.hpp"

namespace orrery::failover {

/// Identifies the disk. `whole`: it has everything that the node's earlier disks held.
struct DiskLabel {
  DiskId disk{};
  bool whole = false;
  ORRERY_DESCRIBE(DiskLabel, disk, whole);
};
/// A node appended an entry to its log. `settled` is the commit index that it knew then.
struct EntryLogged {
  Index index{};
  Entry entry;
  Index settled{};
  ORRERY_DESCRIBE(EntryLogged, index, entry, settled);
};
/// The hash of a log that ends with this entry, given the hash of the log before it. Equal logs have equal hashes.
[[nodiscard]] std::uint64_t hash_after(std::uint64_t before, const Entry& entry);
/// The log is truncated from this index on.
struct LogCut {
  Index from{};
  ORRERY_DESCRIBE_AS("ShippedLogCut", LogCut, from);
};
/// A node follows this epoch; `promoted`: the last one that it led.
struct EpochSeen {
  Epoch epoch{};
  Epoch promoted{};
  ORRERY_DESCRIBE(EpochSeen, epoch, promoted);
};
/// A monitor rejects older epochs, and has voted for `voted_for`.
struct Promised {
  Shard shard = 0;
  Epoch epoch{};
  NodeId voted_for = no_node;
  ORRERY_DESCRIBE_AS("MonitorPromised", Promised, shard, epoch, voted_for);
};
/// A monitor has agreed to a configuration.
struct ConfigAgreed {
  ShardConfig config;
  ORRERY_DESCRIBE(ConfigAgreed, config);
};
/// A controller blocks the node's responses from epochs older than this.
struct PortClosed {
  NodeId of = no_node;
  Epoch epoch{};
  ORRERY_DESCRIBE(PortClosed, of, epoch);
};

}  // namespace orrery::failover
