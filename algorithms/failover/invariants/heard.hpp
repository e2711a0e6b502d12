// The messages that were delivered to each monitor, as observed by the checker. These, and not the monitor's own
// reports, determine whether it may consider a primary dead and which successor it may choose. Times are true time;
// clocks may be off by 2%.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "algorithms/failover/protocol/facts.hpp"
#include "algorithms/failover/protocol/messages.hpp"
#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::failover {

/// What one monitor has received from a node since the monitor's last boot.
struct HeardNode {
  NodeBeat last;
  Duration heard{};
  Duration served{};  ///< when it last reported serving, in epoch `served_in`
  Epoch served_in{};
};

/// What one monitor has received and logged.
struct Told {
  Duration boot{};
  Duration clock_ahead{};         ///< its monotonic clock minus true time, at its last step
  bool notices_restarts = false;  ///< the option `resume_on_restart`
  std::vector<HeardNode> nodes;   ///< by id
  /// The newest configurations in its log, by shard. Several are kept, because a crash may lose the last one.
  std::vector<std::vector<std::pair<Lsn, ShardConfig>>> agreed;
  /// By shard: the greatest epoch in which it has promoted a node.
  std::vector<Epoch> promoted;
  /// By shard: the epochs for which it is not yet in Elections::silent_to.
  std::vector<std::vector<Epoch>> unsuspected;
};

/// What the messages show of the decisions in a shard's Raft log.
struct Decisions {
  ShardConfig told;                   ///< the newest that a monitor has announced to a node as decided
  std::vector<ShardConfig> proposed;  ///< newer in-sync sets that primaries have proposed
};

/// A shard's elections.
struct Elections {
  struct Reign {
    NodeId primary = no_node;
    Duration since{};
  };
  std::map<Epoch, Reign> reigns;                         ///< who was chosen
  std::map<Epoch, std::vector<NodeId>> silent_to;        ///< by epoch: monitors that may consider its primary dead
  std::map<std::pair<Epoch, NodeId>, ShardConfig> asks;  ///< by candidate: the newest configuration a voter knew
  std::map<Epoch, ShardConfig> basis;                    ///< the same, for the elected candidate
  std::map<std::pair<Epoch, NodeId>, Epoch> against;     ///< by candidate: the primary's epoch in its own log
  Decisions latest;
  std::map<Epoch, Decisions> before;  ///< by epoch: `latest`, just before that epoch was announced

  void announce(const ShardConfig& config);
  /// The decisions of earlier epochs. A deposed coordinator may still choose a primary after a later epoch has been
  /// announced: it cannot know of that epoch, and Raft never commits its choice.
  [[nodiscard]] const Decisions& known_in(Epoch epoch) const;
};

class Heard {
 public:
  /// Whether the message carries a proposal for the Raft log or a decision from it.
  [[nodiscard]] static bool is_decision(const Message& message);

  void begin(const Config& config);
  /// Tracks what the event delivers to a monitor, and what the monitor logs.
  void follow(const Step& step, const Config& config);
  void elected(NodeId monitor, const Elected& fact);
  void chosen(const Chosen& fact, Duration now);
  /// Notes what is known of the elections. The rest follows from each monitor's own events.
  void recall(Remembered& memory) const;

  /// The epoch of the primary that the monitor wants to replace. It comes from the monitor's log or, with Raft, from
  /// its own report `said`, unless that is older than its own actions.
  [[nodiscard]] Epoch stood_against(const Elected& fact, NodeId monitor, Epoch said) const;
  /// How many monitors have missed enough heartbeats from the epoch's primary that they may consider it dead.
  [[nodiscard]] std::size_t may_believe_dead(const Config& config, Shard shard, Epoch epoch, Duration now) const;
  /// A better candidate than the chosen node, given what the monitor has received. Returns no_node if there is none,
  /// and the chosen node itself if it is ineligible. `said`: the in-sync set that the coordinator reports, which is
  /// used only while a Raft decision has not been announced.
  [[nodiscard]] NodeId better_than(const Config& config, const Chosen& fact, NodeId monitor, Duration now,
                                   const std::vector<NodeId>& said) const;

 private:
  void hear(const Step& step, const Config& config, const NodeBeat& beat);
  /// Notes the epochs whose primary the step's monitor may now consider dead. `of`: only this node's; no_node: all.
  void note_silences(const Step& step, const Config& config, Shard shard, NodeId of);
  void follow_decisions(const Step& step);
  /// The in-sync set, according to the announced decisions.
  struct InSync {
    std::vector<NodeId> surely;
    std::vector<NodeId> perhaps;
  };
  [[nodiscard]] InSync in_sync(const Chosen& fact, const std::vector<NodeId>& said) const;

  std::vector<Told> told_;  ///< by id
  std::vector<Elections> shards_;
};

}  // namespace orrery::failover
