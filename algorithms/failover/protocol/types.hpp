// The words of failover. A shard has one primary at a time, named by a configuration; configurations are ordered by
// epoch (each failover has its own) and, within one, by version (the in-sync set changes without a failover).
#pragma once

#include <algorithm>
#include <array>
#include <compare>
#include <cstdint>
#include <span>
#include <string_view>
#include <tuple>
#include <vector>

#include "algorithms/process/fields.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::failover {

using Shard = std::uint32_t;
/// Numbers the configurations of one shard that have a primary each; the first is 1.
using Epoch = Ordinal<struct FailoverEpochTag>;
/// A place in a shard's log; the first entry has 1.
using Index = Ordinal<struct FailoverIndexTag>;
/// Tells the disks apart that a node has one after the other; the first is 1.
using DiskId = Ordinal<struct FailoverDiskTag>;
inline constexpr DiskId founding_disk{1};

/// How the monitors decide who is primary.
enum class Decision : std::uint8_t {
  quorum,  ///< a majority votes for a coordinator, anew for each failover
  raft,    ///< through the log of their own Raft, whose leader coordinates
};

/// When a write is acknowledged.
enum class Replication : std::uint8_t {
  async,  ///< once it is on the primary's own disk
  sync,   ///< once it is on the disks of all in-sync replicas too
};

/// What is done to the old primary before another is promoted.
enum class Fencing : std::uint8_t {
  none,
  lease,       ///< it has authority only while its lease lasts, and the lease is waited out
  controller,  ///< a device at its port lets no answer of an older epoch through
};

/// Who may answer a read.
enum class Reads : std::uint8_t { primary, any };

/// Whether the shard's first node is made primary again once it is well.
enum class Failback : std::uint8_t { never, automatic };
inline constexpr std::array<std::string_view, 2> failback_names{"never", "auto"};
constexpr std::span<const std::string_view> names_of(Failback) { return failback_names; }

/// What one monitor thinks of a node.
enum class Belief : std::uint8_t { alive, suspect, dead };

/// Why a primary has no authority any more.
enum class Cause : std::uint8_t {
  newer_epoch,  ///< it heard of one
  lease,        ///< its lease ran out
  fenced,       ///< its controller told it
  handed_over,  ///< it was asked to
};

enum class Role : std::uint8_t { replica, primary, fenced };

enum class MonitorRole : std::uint8_t { watching, leading };

/// Who is a shard's primary, and which nodes have all that was acknowledged.
struct ShardConfig {
  Shard shard = 0;
  Epoch epoch{};
  std::uint64_t version = 0;
  NodeId primary = no_node;
  Epoch reign{};                ///< the first epoch since when it has been primary, always it
  std::vector<NodeId> in_sync;  ///< sorted, with the primary; only sync replication looks at it
  ORRERY_DESCRIBE(ShardConfig, shard, epoch, version, primary, reign, in_sync);
};

/// Whether `a` comes after `b`.
[[nodiscard]] inline bool is_newer(const ShardConfig& a, const ShardConfig& b) {
  return std::tie(a.epoch, a.version) > std::tie(b.epoch, b.version);
}
[[nodiscard]] inline bool has(const std::vector<NodeId>& nodes, NodeId node) {
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}
/// Adds the node at its place; false: it is there already. REQUIRES: `nodes` is sorted.
inline bool add_to(std::vector<NodeId>& nodes, NodeId node) {
  const auto at = std::lower_bound(nodes.begin(), nodes.end(), node);
  if (at != nodes.end() && *at == node) return false;
  nodes.insert(at, node);
  return true;
}

}  // namespace orrery::failover
