// A node: primary or replica of one shard. A primary puts writes into its log, ships the log and acknowledges what is
// settled; a replica keeps the primary's log and no other. What keeps two primaries apart: a node follows the greatest
// epoch that it has promised on disk; it leads only an epoch that it was promoted in during this life; and it answers
// as a primary only while it has authority (see look_at_authority()). After a boot it leads nothing until it is
// promoted anew. Who has lost its disk says so, and is not promoted before it has again all that there was.
//
// The parts: node.cpp (boot, requests), node_primacy.cpp (promotion, authority, abdication), node_shipping.cpp (the
// log), node_in_sync.cpp (the in-sync set).
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "algorithms/failover/protocol/facts.hpp"
#include "algorithms/failover/protocol/messages.hpp"
#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/kv/machine.hpp"
#include "algorithms/process/process.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/process/tcp_server.hpp"

namespace orrery::failover {

struct NodeFace {
  Role role{};
  Shard shard = 0;
  Epoch epoch{};
  Index last_index{};
  Epoch last_epoch{};
  Index settled{};
  std::uint64_t hash = 0;  ///< of all entries: equal logs, equal hashes
  std::uint64_t queued = 0;
  ORRERY_DESCRIBE_AS("FailoverNode", NodeFace, role, shard, epoch, last_index, last_epoch, settled, hash, queued);
};

struct LogEntry {
  Entry entry;
  Lsn lsn{};               ///< where the node's journal has it
  std::uint64_t hash = 0;  ///< of this entry and all before
  ORRERY_DESCRIBE_AS("FailoverLogEntry", LogEntry, entry, lsn, hash);
};

/// What a primary knows of another node of its shard.
struct Follower {
  NodeId node = no_node;
  DiskId disk{};                 ///< that all of this is about; 0: it has not answered yet
  Index next{};                  ///< ships from here
  Index match{};                 ///< it has the log up to here on disk
  bool known = false;            ///< `match` was learned in this epoch
  bool answered = false;         ///< since the last round
  std::optional<Monotonic> lag;  ///< since when it has not had `mark`
  Index mark{};                  ///< all that there was then
  ORRERY_DESCRIBE(Follower, node, disk, next, match, known, answered, lag, mark);
};

/// A request at a node, from whoever asks, its client or one that asks for it.
struct Asking {
  NodeId from = no_node;
  Message request;
  ORRERY_DESCRIBE_AS("FailoverAsking", Asking, from, request);
};

/// An answer that waits until the log is settled up to `index`.
struct Waiting {
  NodeId to = no_node;
  Index index{};
  bool write = false;
  Message answer;
  ORRERY_DESCRIBE_AS("WaitingAnswer", Waiting, to, index, write, answer);
};

struct NodeState {
  Duration boot{};
  DiskId disk{};
  bool whole = false;    ///< it has all that the disks before this one held
  Epoch epoch{};         ///< the greatest that it follows
  Epoch promoted{};      ///< the last that it was promoted in
  bool leading = false;  ///< it leads `epoch`, with authority or without
  bool caught_up = false;
  bool authority = false;
  bool fenced = false;
  Monotonic promoted_at{};
  NodeId primary = no_node;  ///< of `epoch`, as far as it knows
  Lsn durable{};
  Lsn promise{};  ///< of the last EpochSeen
  Chunked<LogEntry> log;
  Index durable_index{};
  Index settled{};
  Index acknowledged{};  ///< what it may have acknowledged itself
  kv::Machine machine;
  std::vector<Follower> followers;  ///< leading: the other members
  std::vector<Monotonic> leases;    ///< leading: by monitor, when it sent the last beat that was confirmed
  ShardConfig config;               ///< leading: what the monitors have agreed to
  std::optional<ShardConfig> proposed;
  std::vector<NodeId> consents;  ///< of monitors to `proposed`
  std::optional<HandOver> giving_way;
  NodeId giving_way_to = no_node;  ///< the coordinator
  Monotonic giving_way_until{};    ///< then it goes on
  Chunked<Waiting> waiting;        ///< in the order of their indexes
  Chunked<Asking> queue;           ///< requests; the first is being served
  ORRERY_DESCRIBE_AS("FailoverNodeState", NodeState, boot, disk, whole, epoch, promoted, leading, caught_up, authority,
                     fenced, promoted_at, primary, durable, promise, log, durable_index, settled, acknowledged, machine,
                     followers, leases, config, proposed, consents, giving_way, giving_way_to, giving_way_until,
                     waiting, queue);
};

class Node final : public ProcessOf<Node, NodeWire>, public TcpServer {
 public:
  static constexpr TimerId beat_timer{0};
  static constexpr TimerId ship_timer{1};
  static constexpr TimerId lease_timer{2};
  static constexpr TimerId promotion_timer{3};
  static constexpr TimerId service_timer{4};
  static constexpr TimerId renewal_timer{5};

  /// REQUIRES: config is not null and `self` is one of its nodes.
  Node(std::shared_ptr<const Config> config, NodeId self)
      : config_(std::move(config)), self_(self), shard_(config_->shard_of[self.value]) {}

  void on_start(Context& context, const Durable& durable) override;
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context& context, Lsn upto) override;
  void on(Context& context, NodeId from, const BeatAck& ack);
  void on(Context& context, NodeId from, const Promote& promote);
  void on(Context& context, NodeId from, const HandOver& hand_over);
  void on(Context& context, NodeId from, const Configured& configured);
  void on(Context& context, NodeId from, const Ship& ship);
  void on(Context& context, NodeId from, const ShipReply& reply);
  void on(Context& context, NodeId from, const PowerOff& off);
  void on(Context& context, NodeId from, const kv::Request& request);

  [[nodiscard]] NodeFace face() const;
  [[nodiscard]] Index last_index() const { return {state.log.size()}; }
  [[nodiscard]] Epoch last_epoch() const { return epoch_at(last_index()); }
  /// Of the entry there; 0 before the first. REQUIRES: index <= last_index().
  [[nodiscard]] Epoch epoch_at(Index index) const {
    return index == Index{} ? Epoch{} : state.log[index.value - 1].entry.epoch;
  }
  /// Of all entries up to there: equal logs, equal hashes. REQUIRES: index <= last_index().
  [[nodiscard]] std::uint64_t hash_at(Index index) const {
    return index == Index{} ? 0 : state.log[index.value - 1].hash;
  }

  NodeState state;

 private:
  [[nodiscard]] const Options& options() const { return config_->options_of(self_); }
  [[nodiscard]] const Rules& rules() const { return *config_->rules; }
  [[nodiscard]] bool syncs() const { return config_->options.replication == Replication::sync; }

  // node.cpp
  [[nodiscard]] std::vector<Send> resets() const override;
  /// Clients retry at their own pace, so a refusal changes nothing for them.
  [[nodiscard]] Message refusal(const Message&) const override { return {}; }
  bool replay(const Durable& durable, std::uint64_t count);
  void label_disk(Context& context, bool whole);
  void beat(Context& context);
  void serve(Context& context, NodeId from, const kv::Request& request);
  void read(Context& context, NodeId from, const kv::Request& request, bool own);
  void answer(Context& context, NodeId to, Message answer, Index acknowledges);
  void turn_away(Context& context, NodeId from, const kv::Request& request, AnswerStatus status);
  void release(Context& context);

  // node_primacy.cpp
  void follow(Context& context, Epoch epoch, NodeId primary, Cause cause);
  void promise(Context& context);
  void lead(Context& context, const ShardConfig& config);
  [[nodiscard]] Monotonic lease_until() const;
  void retry_renewal(Context& context);
  void look_at_authority(Context& context);
  void abdicate(Context& context, Cause cause);
  void give_way(Context& context);

  // node_shipping.cpp
  void append(Context& context, Entry entry);
  void cut_from(Context& context, Index from);
  void rebuild();
  [[nodiscard]] Follower follower_of(const Context& context, NodeId node, DiskId disk) const;
  void ship_to(Context& context, Follower& follower);
  void ship_all(Context& context);
  void ship_round(Context& context);
  void settle(Context& context);

  // node_in_sync.cpp
  [[nodiscard]] Index settled_by_replicas() const;
  void look_at_followers(Context& context);
  void propose(Context& context);

  std::shared_ptr<const Config> config_;
  NodeId self_;
  Shard shard_;
};

}  // namespace orrery::failover
