// A monitor watches all nodes by their heartbeats and, with the other monitors, decides who is primary. One coordinates
// each failover: it has the votes of a majority (and of the quorum) for an epoch in which nobody votes twice. From its
// voters it learns the newest configuration that any of them has agreed to; a new one holds once a majority has it on
// disk, and they agree to nothing older then. So no two coordinators decide against each other: a configuration that
// held is known to every later coordinator (as in Paxos, each epoch a ballot). Or a log decides (log_monitor.hpp): then
// its leader coordinates, and votes and consents are entries.
//
// The parts: monitor.cpp (boot, messages), monitor_watch.cpp (beliefs, vacancy, agreement), monitor_election.cpp,
// monitor_log.cpp, monitor_failover.cpp (fencing, choice, promotion).
// source: Redis Sentinel, sentinel.c (SDOWN, ODOWN, votes); Pacemaker (fencing first); Orchestrator (the block period)
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "algorithms/failover/protocol/facts.hpp"
#include "algorithms/failover/protocol/messages.hpp"
#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/process/process.hpp"

namespace orrery::failover {

struct MonitorFace {
  MonitorRole role{};
  Epoch epoch{};             ///< the greatest that it has promised
  std::uint32_t dead = 0;    ///< nodes that it takes for dead
  std::uint32_t vacant = 0;  ///< shards without a primary, in its view
  ORRERY_DESCRIBE_AS("FailoverMonitor", MonitorFace, role, epoch, dead, vacant);
};

/// A node as the monitor hears it.
struct Watched {
  NodeId node = no_node;
  Monotonic heard{};
  std::uint32_t missed = 0;  ///< heartbeats since then
  Belief belief{};
  NodeBeat last;  ///< what it said
  Index mark{};   ///< what the primary had when the node last had all of the mark before
  Monotonic marked{};
  bool killed = false;  ///< since its last heartbeat
  ORRERY_DESCRIBE_AS("WatchedNode", Watched, node, heard, missed, belief, last, mark, marked, killed);
};

/// Another monitor's word that a shard is vacant.
struct Opinion {
  NodeId monitor = no_node;
  Epoch epoch{};
  Monotonic heard{};
  ORRERY_DESCRIBE_AS("VacancyOpinion", Opinion, monitor, epoch, heard);
};

enum class Phase : std::uint8_t { voting, handing_over, fencing, configuring, promoting };

/// By when the leases that a voter has renewed are over, on the coordinator's clock.
struct LeaseEnd {
  NodeId voter = no_node;
  Monotonic at{};
  ORRERY_DESCRIBE(LeaseEnd, voter, at);
};

/// A failover that this monitor coordinates, or wants to.
struct Attempt {
  Epoch epoch{};
  Phase phase{};
  bool planned = false;  ///< a fail-back, an operator's wish, or an epoch to be closed: the primary is well
  NodeId to = no_node;   ///< planned: who is to be primary, perhaps who is already
  ShardConfig best;      ///< the newest that a voter knew
  ShardConfig wanted;
  std::vector<NodeId> votes;
  std::vector<NodeId> consents;
  Monotonic began{};
  Monotonic phase_began{};
  Monotonic due{};  ///< the phase is to be looked at again
  std::uint32_t orders = 0;
  std::vector<LeaseEnd> lease_ends;
  ORRERY_DESCRIBE_AS("FailoverAttempt", Attempt, epoch, phase, planned, to, best, wanted, votes, consents, began,
                     phase_began, due, orders, lease_ends);
};

struct ShardView {
  ShardConfig config;  ///< the newest that it has agreed to
  Epoch promised{};
  NodeId voted_for = no_node;
  Monotonic config_since{};
  Monotonic served{};  ///< last heard of its primary serving
  bool vacant = false;
  bool agreed = false;
  std::vector<Opinion> opinions;
  Monotonic quiet_until{};             ///< stands for coordinator no sooner
  Monotonic spared_until{};            ///< and asks no primary that is well to hand over
  std::optional<Monotonic> stands_at;  ///< it wants to be coordinator, then
  Monotonic blocked_until{};           ///< no automatic failover before
  bool block_told = false;
  Epoch announced{};
  std::optional<Monotonic> well_since;  ///< fail-back: the first node is as good as the primary
  std::optional<Monotonic> open_since;  ///< it has promised an epoch that nobody leads, and the primary goes on
  Lsn vote_lsn{};                       ///< of its own vote
  Lsn config_lsn{};                     ///< of `config`
  std::optional<Attempt> attempt;
  ORRERY_DESCRIBE(ShardView, config, promised, voted_for, config_since, served, vacant, agreed, opinions, quiet_until,
                  spared_until, stands_at, blocked_until, block_told, announced, well_since, open_since, vote_lsn,
                  config_lsn, attempt);
};

struct MonitorState {
  Lsn durable{};
  /// It has lost its disk, and what it had promised with it: it votes no more, agrees to nothing and renews no lease. A
  /// log gives the vote back in time; those who only vote have no way to.
  bool voteless = false;
  std::vector<Watched> watched;  ///< in rank order
  std::vector<ShardView> shards;
  std::vector<Monotonic> greeted;  ///< by rank: when each monitor last said hello
  bool leads_log = false;          ///< where a log decides: and knows all that is committed
  std::vector<Message> proposals;  ///< commands for the log, until the end of the event
  Wall ticked{};                   ///< Sentinel: when its periodic timer last fired
  Monotonic tilted_until{};        ///< Sentinel: the end of TILT mode
  ORRERY_DESCRIBE_AS("FailoverMonitorState", MonitorState, durable, voteless, watched, shards, greeted, leads_log,
                     proposals, ticked, tilted_until);
};

struct Registry;

class Monitor final : public ProcessOf<Monitor, MonitorWire> {
 public:
  static constexpr TimerId hello_timer{0};
  static constexpr TimerId watch_timer{1};

  /// REQUIRES: config is not null and `self` is one of its monitors.
  Monitor(std::shared_ptr<const Config> config, NodeId self) : config_(std::move(config)), self_(self) {}

  void on_start(Context& context, const Durable& durable) override;
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context& context, Lsn upto) override;
  void on(Context& context, NodeId from, const NodeBeat& beat);
  void on(Context& context, NodeId from, const NodeKilled& killed);
  void on(Context& context, NodeId from, const Hello& hello);
  void on(Context& context, NodeId from, const AskVote& ask);
  void on(Context& context, NodeId from, const Vote& vote);
  void on(Context& context, NodeId from, const LeaseLeft& lease);
  void on(Context& context, NodeId from, const Configure& configure);
  void on(Context& context, NodeId from, const Configured& configured);
  void on(Context& context, NodeId from, const HandedOver& handed);
  void on(Context& context, NodeId from, const FenceReport& report);
  void on(Context& context, NodeId from, const TransferOrder& order);

  /// Where a log decides: what it says now. `decided` is committed; `logged` is all that this monitor has of it, and
  /// binds it already. `votes`: it has a say in what the log decides. REQUIRES: on_start() was called.
  void heed(Context& context, const Registry& decided, const Registry& logged, bool leads, bool votes);

  [[nodiscard]] MonitorFace face() const;

  MonitorState state;

 private:
  [[nodiscard]] const Options& options() const { return config_->options_of(self_); }
  [[nodiscard]] const Rules& rules() const { return *config_->rules; }
  [[nodiscard]] bool by_log() const { return config_->log != nullptr; }
  [[nodiscard]] Watched& watched(NodeId node);

  // monitor.cpp
  bool replay(const Durable& durable, std::uint64_t count);
  void agree_to(Context& context, const ShardConfig& config);
  void say_hello(Context& context);
  void to_others(Context& context, const Message& message, bool after_disk);

  // monitor_watch.cpp
  void check_tilt(Context& context);
  [[nodiscard]] bool may_resume(const ShardView& view);
  void look(Context& context);
  [[nodiscard]] Monotonic next_miss(const Watched& node) const;
  void look_at_beats(Context& context);
  void look_at_vacancy(Context& context, ShardView& view);
  void look_at_agreement(Context& context, ShardView& view);
  void look_for_failback(Context& context, ShardView& view);
  [[nodiscard]] bool may_take_over(Context& context, const ShardView& view, NodeId node);
  [[nodiscard]] bool may_hand_over(Context& context, const ShardView& view) const;
  void announce(Context& context, ShardView& view);
  void arm(Context& context);

  // monitor_election.cpp
  [[nodiscard]] bool may_stand(Context& context, const ShardView& view) const;
  void consider(Context& context, ShardView& view);
  [[nodiscard]] Duration election_delay(Context& context, const ShardView& view);
  void wait_after_vote(Context& context, ShardView& view) const;
  void repeat_vote_requests(Context& context);
  void look_at_open_epoch(Context& context, ShardView& view);
  [[nodiscard]] bool hears_majority(Context& context) const;
  void stand(Context& context, ShardView& view, NodeId planned_to);
  void spare(Context& context, ShardView& view);
  void count_votes(Context& context, ShardView& view);
  void drop(Context& context, ShardView& view, Duration quiet);

  // monitor_log.cpp
  void propose(Message command);
  void hold(Context& context, ShardView& view, const ShardConfig& config);

  // monitor_failover.cpp
  void elected(Context& context, ShardView& view);
  void begin_phase(Context& context, ShardView& view, Phase phase, Duration due);
  void fence(Context& context, ShardView& view);
  [[nodiscard]] Duration lease_left(Context& context, const ShardView& view);
  static void shorten_lease_wait(Attempt& attempt);
  void fencing_ended(Context& context, ShardView& view, bool done);
  void order_fence(Context& context, ShardView& view);
  void choose(Context& context, ShardView& view);
  void configure(Context& context, ShardView& view);
  void count_consents(Context& context, ShardView& view);
  void promote(Context& context, ShardView& view);
  void tell_planned(Context& context, const Attempt& attempt) const;
  void look_at_attempt(Context& context, ShardView& view);
  [[nodiscard]] bool is_fit(NodeId node);
  [[nodiscard]] NodeId best_candidate(Context& context, const ShardView& view, bool tell);

  std::shared_ptr<const Config> config_;
  NodeId self_;
};

}  // namespace orrery::failover
