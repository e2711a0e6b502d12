// The messages that nodes, monitors, controllers and clients exchange.
#pragma once

#include <cstdint>
#include <variant>
#include <vector>

#include "algorithms/failover/protocol/types.hpp"
#include "algorithms/kv/wire.hpp"
#include "algorithms/process/message.hpp"

namespace orrery::failover {

/// A node's heartbeat to every monitor, with its log position.
struct NodeBeat {
  Duration sent{};  ///< on the sender's clock; echoed in the reply
  Duration boot{};  ///< identifies the node's incarnation
  Epoch epoch{};
  bool leading = false;  ///< it was promoted in this epoch, since its last boot
  bool serving = false;  ///< and has taken over
  Epoch last_epoch{};
  Index last_index{};
  bool whole = false;  ///< false: it has lost its disk and has not caught up yet
  ORRERY_DESCRIBE(NodeBeat, sent, boot, epoch, leading, serving, last_epoch, last_index, whole);
};
/// Acknowledges a heartbeat. If `granted` is the heartbeat's epoch, it also renews the lease.
struct BeatAck {
  Duration sent{};
  Epoch granted{};  ///< 0: none
  ShardConfig config;
  ORRERY_DESCRIBE(BeatAck, sent, granted, config);
};
/// The kernel of a killed node has closed its connection to a monitor.
struct NodeKilled {
  Duration boot{};  ///< as in NodeBeat
  ORRERY_DESCRIBE(NodeKilled, boot);
};
/// A shard whose primary of that epoch does not serve, in the sender's view.
struct Vacancy {
  Shard shard = 0;
  Epoch epoch{};
  ORRERY_DESCRIBE_AS("ShardVacancy", Vacancy, shard, epoch);
};
/// A monitor to the other monitors: its view of the shards and the configurations that it has accepted.
struct Hello {
  std::vector<Vacancy> vacant;
  std::vector<ShardConfig> configs;
  ORRERY_DESCRIBE_AS("MonitorHello", Hello, vacant, configs);
};
/// Requests a vote to become the coordinator of this epoch.
struct AskVote {
  Shard shard = 0;
  Epoch epoch{};
  ORRERY_DESCRIBE(AskVote, shard, epoch);
};
struct Vote {
  Shard shard = 0;
  Epoch epoch{};
  bool granted = false;
  Epoch promised{};    ///< the voter rejects older epochs
  ShardConfig config;  ///< the newest that the voter has agreed to
  ORRERY_DESCRIBE_AS("CoordinatorVote", Vote, shard, epoch, granted, promised, config);
};
/// Accompanies a vote in this epoch: every lease that the voter has renewed expires within `left`.
struct LeaseLeft {
  Shard shard = 0;
  Epoch epoch{};
  Duration left{};
  ORRERY_DESCRIBE(LeaseLeft, shard, epoch, left);
};
/// A coordinator, or a primary that changes its in-sync set, to every monitor.
struct Configure {
  ShardConfig config;
  ORRERY_DESCRIBE(Configure, config);
};
/// The monitor has stored the configuration durably.
struct Configured {
  Shard shard = 0;
  Epoch epoch{};
  std::uint64_t version = 0;
  ORRERY_DESCRIBE(Configured, shard, epoch, version);
};
/// A coordinator to the node that it has chosen, once the monitors have agreed.
struct Promote {
  ShardConfig config;
  ORRERY_DESCRIBE(Promote, config);
};
/// A monitor to the clients: the current primary.
struct Announce {
  Shard shard = 0;
  Epoch epoch{};
  NodeId primary = no_node;
  ORRERY_DESCRIBE(Announce, shard, epoch, primary);
};
/// A coordinator asks a healthy primary to hand over to `to`.
struct HandOver {
  Epoch epoch{};
  NodeId to = no_node;
  ORRERY_DESCRIBE(HandOver, epoch, to);
};
/// The primary has stopped serving, and `to` has its whole log.
struct HandedOver {
  Shard shard = 0;
  Epoch epoch{};
  ShardConfig config;  ///< the last one under which it served
  ORRERY_DESCRIBE(HandedOver, shard, epoch, config);
};

/// An operator to any monitor: make `to` the primary of its shard.
struct TransferOrder {
  std::uint64_t number = 0;  ///< the operator's request number
  NodeId to = no_node;
  ORRERY_DESCRIBE(TransferOrder, number, to);
};
/// The requested node is now the primary and is serving.
struct TransferDone {
  std::uint64_t number = 0;
  ORRERY_DESCRIBE(TransferDone, number);
};

/// A log entry. One with an empty request is a primary's first entry, a no-op.
struct Entry {
  Epoch epoch{};
  Message request;
  ORRERY_DESCRIBE_AS("ShippedEntry", Entry, epoch, request);
};
/// A primary to a replica: the entries after `prev_index`. Without entries, it is a heartbeat.
struct Ship {
  Epoch epoch{};
  Index prev_index{};
  Epoch prev_epoch{};
  std::vector<Entry> entries;
  Index settled{};
  DiskId disk{};  ///< the replica's disk, as far as the primary knows
  ORRERY_DESCRIBE(Ship, epoch, prev_index, prev_epoch, entries, settled, disk);
};
struct ShipReply {
  Epoch epoch{};  ///< the newest that the replica knows
  bool ok = false;
  Index index{};   ///< ok: the logs match up to here, on disk; otherwise: retry after this index
  DiskId disk{};   ///< the replica's current disk
  DiskId asked{};  ///< the disk that Ship named
  ORRERY_DESCRIBE(ShipReply, epoch, ok, index, disk, asked);
};

/// A coordinator to the controller of `of`: block that node's responses from epochs older than `epoch`.
struct FenceOrder {
  NodeId of = no_node;
  Epoch epoch{};
  ORRERY_DESCRIBE(FenceOrder, of, epoch);
};
struct FenceReport {
  NodeId of = no_node;
  Epoch epoch{};
  ORRERY_DESCRIBE(FenceReport, of, epoch);
};
/// A controller to its node: the node is fenced until it follows this epoch.
struct PowerOff {
  Epoch epoch{};
  ORRERY_DESCRIBE(PowerOff, epoch);
};

enum class AnswerStatus : std::uint8_t {
  done,
  not_primary,  ///< ask `primary`; says nothing of other copies of the request
  overloaded,   ///< nothing was done with this copy
  unknown_command,
  superseded,  ///< a later request of the session was executed, so this one's result is no longer known
};
/// To a client.
struct Answer {
  kv::SessionId session{};
  kv::Serial serial{};
  AnswerStatus status{};
  Message result;            ///< done: the command's result
  NodeId primary = no_node;  ///< not_primary: as far as the node knows
  Epoch epoch{};             ///< the node's epoch
  ORRERY_DESCRIBE(Answer, session, serial, status, result, primary, epoch);
};
/// A response on its way through the node's fencing controller.
struct Outgoing {
  NodeId to = no_node;
  Shard shard = 0;
  Epoch epoch{};
  Index index{};  ///< of the write that it acknowledges; 0: none
  Message answer;
  ORRERY_DESCRIBE(Outgoing, to, shard, epoch, index, answer);
};

using NodeWire = std::variant<BeatAck, Promote, HandOver, Configured, Ship, ShipReply, PowerOff, kv::Request>;
using MonitorWire = std::variant<NodeBeat, NodeKilled, Hello, AskVote, Vote, LeaseLeft, Configure, Configured,
                                 HandedOver, FenceReport, TransferOrder>;
using ControllerWire = std::variant<FenceOrder, Outgoing>;
using ClientWire = std::variant<Answer, Announce, TransferDone>;

}  // namespace orrery::failover
