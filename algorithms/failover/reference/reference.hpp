// The reference model of failover: the state of a node, a monitor, a controller and a client, and what each may and
// must do on each message. All functions are pure and share no code with the real processes. rules.hpp checks every
// step of those processes against them.
//
// Why it is safe: an epoch has one coordinator, because election takes a majority and no monitor votes twice. The
// coordinator builds on the newest configuration that a voter knew, and a voter accepts nothing older afterward, so the
// coordinator knows every configuration that was ever in effect. It fences that configuration's primary, chooses a
// member of its in-sync set, and promotes it once a majority has accepted. A primary acknowledges only what the whole
// in-sync set has on disk.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/failover/protocol/records.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::failover::reference {

/// Conditions that depend on a clock are known only approximately. Rules allow `perhaps`, and require only `yes`.
enum class Truth : std::uint8_t { no, perhaps, yes };
[[nodiscard]] constexpr Truth truth(bool value) { return value ? Truth::yes : Truth::no; }
[[nodiscard]] constexpr Truth opposite(Truth known) {
  return known == Truth::perhaps ? known : truth(known == Truth::no);
}
[[nodiscard]] constexpr bool fits(Truth known, bool said) { return known != truth(!said); }

/// Whether the message vouches for its sender's log, and so may be sent only once that is on disk.
[[nodiscard]] bool is_promise(const Message& message);

// ---- A node

/// What a primary knows of another node of its shard.
struct Replica {
  NodeId node = no_node;
  DiskId disk{};
  Index next{};           ///< the next entry to ship
  Index match{};          ///< has confirmed the log up to here
  bool known = false;     ///< the point where the logs match is known
  bool answered = false;  ///< since the last heartbeat
};
struct Node {
  NodeId self = no_node;
  DiskLabel label;
  EpochSeen seen;
  Chunked<Entry> log;
  Index durable{};
  Index settled{};
  NodeId primary = no_node;  ///< of the epoch that it follows, as far as it has heard
  bool leads = false;        ///< it was promoted in that epoch, since its last boot
  bool fenced = false;
  ShardConfig config;  ///< if it leads: the configuration that the monitors accepted
  std::optional<ShardConfig> proposed;
  std::vector<Replica> replicas;

  [[nodiscard]] Index last() const { return {log.size()}; }
  /// 0 where there is no entry.
  [[nodiscard]] Epoch epoch_at(Index at) const {
    return at == Index{} || at > last() ? Epoch{} : log[at.value - 1].epoch;
  }
};

[[nodiscard]] bool is_promoted_by(const Node& node, const Promote& promote);
/// An epoch that has a primary, and that primary if the message names it.
struct News {
  Epoch epoch{};
  NodeId primary = no_node;
};
/// The epoch that the node must follow after this message; empty if it is unchanged.
[[nodiscard]] std::optional<News> news_in(const Node& node, NodeId from, const Message& message);

/// What a replica does with what is shipped to it.
struct Taking {
  bool ok = false;
  Index index{};  ///< ok: the logs match up to here; otherwise: they match at most up to here
  Index kept{};   ///< how much of its own log it keeps; shipped entries beyond this are appended
};
[[nodiscard]] Taking take(const Node& node, const Ship& ship);
/// Whether a node that lost its disk has caught up. REQUIRES: its log matches the primary's up to `agreed`.
[[nodiscard]] bool is_whole_again(const Node& node, const Ship& ship, Index agreed);
/// What the primary knows about the replica after its reply; empty if the reply is stale.
[[nodiscard]] std::optional<Replica> after_reply(const Node& node, Replica replica, const ShipReply& reply);
/// The commit index: how much of a primary's log survives any failover that the options promise to tolerate.
[[nodiscard]] Index settled(const Node& node, const Options& options);
/// When the lease starts. `confirmed`: for each monitor, the send time of the last heartbeat that it acknowledged.
[[nodiscard]] Duration lease_begin(const std::vector<Duration>& confirmed);
/// Whether a primary may propose `next`. `lagging`: the replicas that have lagged for too long.
[[nodiscard]] bool may_propose(const Node& node, const ShardConfig& next, const std::vector<NodeId>& lagging,
                               const Options& options);

/// The keys and sessions that result from applying a log.
struct Store {
  struct Last {
    kv::Serial serial{};
    Message result;
  };
  std::map<std::string, std::string> values;
  std::map<kv::SessionId, Last> sessions;

  [[nodiscard]] Message read(const std::string& key) const;
  void write(const kv::Request& request);
};

// ---- A monitor, of one shard

struct View {
  ShardConfig config;  ///< the newest that it has agreed to
  Epoch promised{};    ///< it rejects older epochs
  NodeId voted_for = no_node;
};
/// The view after a record of the journal, or after a command of the monitors' log.
[[nodiscard]] View after_record(View view, const Message& record);
[[nodiscard]] bool grants_vote(const View& view, NodeId candidate, const AskVote& ask);
[[nodiscard]] bool renews_lease(const View& view, NodeId node, const NodeBeat& beat);
/// Whether the monitor accepts and logs a proposed configuration.
[[nodiscard]] bool accepts(const View& view, const ShardConfig& config);

/// The coordinator's state of a failover.
struct Attempt {
  Epoch epoch{};
  bool planned = false;  ///< a handover from a healthy primary
  ShardConfig basis;     ///< the newest that a voter knew
  bool elected = false;
  bool asked = false;    ///< the primary was asked to hand over
  bool handed = false;   ///< the primary has handed over
  bool ordered = false;  ///< its controller was asked to fence its port
  bool shut = false;     ///< the port is fenced
  std::optional<ShardConfig> chosen;
  std::vector<NodeId> votes;
  std::vector<NodeId> consents;
  bool promoted = false;
};
enum class Move : std::uint8_t { wait, hand_over, fence, choose, promote };
/// The coordinator's next action. It may always choose the current primary, which needs no fencing.
[[nodiscard]] Move next_move(const Attempt& attempt, const Config& config, bool lease_over);
/// The configuration that makes `primary` the successor. `fit`: live nodes with a complete disk; `silent`: nodes that
/// are not live.
[[nodiscard]] ShardConfig successor(const Attempt& attempt, NodeId primary, const std::vector<NodeId>& fit,
                                    const std::vector<NodeId>& silent, const Options& options);

// ---- A controller, and a client

[[nodiscard]] constexpr bool passes(Epoch port, const Outgoing& outgoing) { return outgoing.epoch >= port; }
[[nodiscard]] bool answers(const Answer& answer, const kv::Request& request);
/// The outcome of a call, given its response; empty if the call continues.
[[nodiscard]] std::optional<Outcome> outcome_of(const Answer& answer);

}  // namespace orrery::failover::reference
