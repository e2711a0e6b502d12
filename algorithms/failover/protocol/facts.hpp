// The facts that processes emit during a failover, for properties, statistics and diagrams.
#pragma once

#include <cstdint>

#include "algorithms/failover/protocol/types.hpp"

namespace orrery::failover {

/// A heartbeat from the node did not arrive on time.
struct HeartbeatMissed {
  NodeId of = no_node;
  ORRERY_DESCRIBE(HeartbeatMissed, of);
};
/// The monitor's own view of a node has changed.
struct BeliefChanged {
  NodeId of = no_node;
  Belief belief{};
  ORRERY_DESCRIBE(BeliefChanged, of, belief);
};
/// In the monitor's view, the shard has no serving primary in that epoch, or has one again.
struct VacancyBelieved {
  Shard shard = 0;
  Epoch epoch{};
  NodeId of = no_node;
  bool vacant = false;
  ORRERY_DESCRIBE(VacancyBelieved, shard, epoch, of, vacant);
};
/// The monitor knows that a quorum considers the primary dead.
struct Agreed {
  NodeId of = no_node;
  Shard shard = 0;
  Epoch epoch{};
  std::uint32_t monitors = 0;
  Duration silent{};  ///< time since the last sign of a serving primary
  ORRERY_DESCRIBE(Agreed, of, shard, epoch, monitors, silent);
};
/// The monitor knows that a quorum has heard the primary restart. It needs a new epoch, but nobody considers it dead.
struct RestartAgreed {
  NodeId of = no_node;
  Shard shard = 0;
  Epoch epoch{};
  ORRERY_DESCRIBE(RestartAgreed, of, shard, epoch);
};

/// A monitor casts its one vote of the epoch.
struct Voted {
  Shard shard = 0;
  Epoch epoch{};
  NodeId to = no_node;
  ORRERY_DESCRIBE(Voted, shard, epoch, to);
};
/// The monitor coordinates the failover of this epoch.
struct Elected {
  Shard shard = 0;
  Epoch epoch{};
  std::uint32_t votes = 0;  ///< 0: decided through Raft
  bool planned = false;
  Duration took{};
  ORRERY_DESCRIBE(Elected, shard, epoch, votes, planned, took);
};
/// The coordinator starts to fence the node.
struct FencingBegan {
  NodeId of = no_node;
  Epoch epoch{};
  ORRERY_DESCRIBE(FencingBegan, of, epoch);
};
/// Fencing has succeeded or failed.
struct FencingEnded {
  NodeId of = no_node;
  Epoch epoch{};
  bool done = false;
  Duration took{};
  ORRERY_DESCRIBE(FencingEnded, of, epoch, done, took);
};
/// The coordinator has chosen the next primary, by what it knew of the candidates.
struct Chosen {
  Shard shard = 0;
  Epoch epoch{};
  NodeId of = no_node;
  NodeId before = no_node;
  ORRERY_DESCRIBE(Chosen, shard, epoch, of, before);
};
/// A node that could have been chosen, as the coordinator knew it; one fact each, before Chosen.
struct Candidate {
  Shard shard = 0;
  Epoch epoch{};
  NodeId of = no_node;
  Epoch last_epoch{};
  Index last_index{};
  bool in_sync = false;
  ORRERY_DESCRIBE(Candidate, shard, epoch, of, last_epoch, last_index, in_sync);
};
/// The node was promoted in place of another. A primary that only continues in a new epoch does not report this.
struct Promoted {
  Shard shard = 0;
  Epoch epoch{};
  ORRERY_DESCRIBE(Promoted, shard, epoch);
};
/// The node was promoted and is catching up before it takes over.
struct CatchingUp {
  Shard shard = 0;
  Epoch epoch{};
  ORRERY_DESCRIBE(CatchingUp, shard, epoch);
};
/// The node is now the primary and has authority.
struct TookOver {
  Shard shard = 0;
  Epoch epoch{};
  Index last_index{};
  Duration took{};
  ORRERY_DESCRIBE(TookOver, shard, epoch, last_index, took);
};
/// The node has lost its authority.
struct Abdicated {
  Shard shard = 0;
  Epoch epoch{};
  Cause cause{};
  ORRERY_DESCRIBE(Abdicated, shard, epoch, cause);
};
/// A primary has handed over to this epoch, and will not serve in an older one.
struct GaveWay {
  Shard shard = 0;
  Epoch epoch{};
  Index last_index{};
  ORRERY_DESCRIBE(GaveWay, shard, epoch, last_index);
};
/// A client sends the shard's writes to this node from now.
struct Routed {
  Shard shard = 0;
  NodeId to = no_node;
  Epoch epoch{};
  Duration took{};
  ORRERY_DESCRIBE(Routed, shard, to, epoch, took);
};
/// A primary has put a request into its log.
struct Accepted {
  Shard shard = 0;
  Epoch epoch{};
  Index index{};
  ORRERY_DESCRIBE(Accepted, shard, epoch, index);
};
/// The answer to a write leaves node `by`.
struct Acknowledged {
  Shard shard = 0;
  Epoch epoch{};
  Index index{};
  NodeId by = no_node;
  ORRERY_DESCRIBE(Acknowledged, shard, epoch, index, by);
};
/// A fenced port blocks a response from an older epoch.
struct Blocked {
  NodeId of = no_node;
  Epoch epoch{};
  ORRERY_DESCRIBE(Blocked, of, epoch);
};
/// A node truncated the entries `from` to `upto`, where its log diverged from the primary's.
struct Discarded {
  Shard shard = 0;
  Epoch epoch{};
  Index from{};
  Index upto{};
  std::uint64_t acknowledged = 0;
  ORRERY_DESCRIBE(Discarded, shard, epoch, from, upto, acknowledged);
};
/// A node finds its disk empty, and this is not its first boot: its data is lost.
struct LostDisk {
  Shard shard = 0;
  ORRERY_DESCRIBE(LostDisk, shard);
};
/// The node has caught up after losing its disk, and may be promoted again.
struct RegainedAll {
  Shard shard = 0;
  ORRERY_DESCRIBE(RegainedAll, shard);
};
/// The primary's new in-sync set, once the monitors have accepted it.
struct InSyncChanged {
  Shard shard = 0;
  Epoch epoch{};
  std::uint64_t version = 0;
  std::uint32_t count = 0;
  ORRERY_DESCRIBE(InSyncChanged, shard, epoch, version, count);
};
/// The first node of the shard is primary again.
struct FailedBack {
  Shard shard = 0;
  Epoch epoch{};
  NodeId of = no_node;
  ORRERY_DESCRIBE(FailedBack, shard, epoch, of);
};
/// A node other than the shard's first is primary because an operator requested it.
struct Transferred {
  Shard shard = 0;
  Epoch epoch{};
  NodeId of = no_node;
  ORRERY_DESCRIBE(Transferred, shard, epoch, of);
};
/// A controller now blocks the node's responses from older epochs.
struct PortFenced {
  NodeId of = no_node;
  Epoch epoch{};
  ORRERY_DESCRIBE(PortFenced, of, epoch);
};
/// A failover is due, but the previous one was too recent.
struct RecoveryBlocked {
  Shard shard = 0;
  Epoch epoch{};
  ORRERY_DESCRIBE(RecoveryBlocked, shard, epoch);
};

}  // namespace orrery::failover
