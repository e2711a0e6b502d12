// The state machine of the monitors' log, where failover is decided by Raft: of each shard who is primary, in which
// epoch, and its in-sync set. To open an epoch takes the role away from the primary of the one before; the first
// configuration of an epoch names its primary, and the log has room for only one first. Later ones of the epoch change
// the in-sync set.
#pragma once

#include <vector>

#include "algorithms/failover/protocol/messages.hpp"
#include "algorithms/failover/protocol/types.hpp"

namespace orrery::failover {

/// A command: the shard has no primary until one is named in this epoch.
struct OpenEpoch {
  Shard shard = 0;
  Epoch epoch{};
  ORRERY_DESCRIBE(OpenEpoch, shard, epoch);
};
/// What became of a command.
struct Ruled {
  bool effective = false;  ///< else it came too late, and changed nothing
  ORRERY_DESCRIBE(Ruled, effective);
};

struct ShardRecord {
  ShardConfig config;
  Epoch opened{};  ///< the newest epoch; greater than that of `config`: the role is taken away, and given to nobody yet
  ORRERY_DESCRIBE(ShardRecord, config, opened);
};

struct Registry {
  std::vector<ShardRecord> shards;

  /// Its commands are OpenEpoch and Configure.
  [[nodiscard]] static bool understands(const Message& command) {
    return command.as<OpenEpoch>() != nullptr || command.as<Configure>() != nullptr;
  }
  /// Carries `command` out; false: it changes nothing. REQUIRES: understands(command).
  bool take(const Message& command) {
    if (const auto* open = command.as<OpenEpoch>()) {
      ShardRecord& shard = shards[open->shard];
      if (open->epoch <= shard.opened) return false;
      shard.opened = open->epoch;
      return true;
    }
    const ShardConfig& next = command.as<Configure>()->config;
    ShardRecord& shard = shards[next.shard];
    const bool named = shard.config.epoch == shard.opened;
    if (next.epoch != shard.opened || !is_newer(next, shard.config)) return false;
    if (named && next.primary != shard.config.primary) return false;
    shard.config = next;
    return true;
  }
  Message apply(const Message& command) { return Message::of(Ruled{take(command)}); }

  ORRERY_DESCRIBE_AS("FailoverRegistry", Registry, shards);
};

}  // namespace orrery::failover
