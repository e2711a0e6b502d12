// The decisions that failover's correctness depends on, each with its reason. Rules are virtual only so that a test can
// replace one with a bug.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <tuple>
#include <vector>

#include "algorithms/failover/protocol/caller.hpp"
#include "algorithms/failover/protocol/monitor.hpp"
#include "algorithms/failover/protocol/node.hpp"
#include "algorithms/failover/protocol/registry.hpp"

namespace orrery::failover {

class NodeRules {
 public:
  virtual ~NodeRules() = default;

  /// A replacement disk lacks what the node has acknowledged.
  [[nodiscard]] virtual bool starts_complete(DiskId disk) const { return disk == founding_disk; }
  /// Once the primary counts on this disk and has committed an entry of its own epoch, nothing commits without it.
  [[nodiscard]] virtual bool has_caught_up(const Node& node, const Ship& ship, Index matched) const {
    return ship.disk == node.state.disk && ship.settled <= matched && node.epoch_at(ship.settled) == ship.epoch;
  }
  /// At most once per epoch, because a restarted node no longer knows what it has shipped.
  [[nodiscard]] virtual bool accepts_promotion(const NodeState& state, Epoch epoch) const {
    return epoch >= state.epoch && epoch > state.promoted;
  }
  [[nodiscard]] virtual bool needs_lease(const Options& options) const { return options.fencing == Fencing::lease; }

  /// The log already has such a write.
  [[nodiscard]] virtual bool is_retry(kv::Serial request, kv::Serial last) const { return request <= last; }
  /// A session keeps only the result of its last write.
  [[nodiscard]] virtual bool has_result(kv::Serial request, kv::Serial last) const { return request == last; }
  /// A client must not see what a crash can still undo.
  [[nodiscard]] virtual bool may_respond(const NodeState& state, Index entry) const { return entry <= state.settled; }

  /// Entries without a reply since the last heartbeat may be lost.
  [[nodiscard]] virtual Index next_after_heartbeat(const Follower& follower) const {
    return follower.answered ? follower.next : follower.match + 1;
  }
  /// Every shipment gets a reply, so one without entries would start an endless exchange.
  [[nodiscard]] virtual bool ships_after_reply(const Follower& follower, Index last) const {
    return follower.next <= last;
  }
  /// A deposed primary must not be able to commit.
  [[nodiscard]] virtual bool accepts_entries(Epoch shipped, Epoch followed) const { return shipped >= followed; }
  /// Two logs with an entry of the same index and epoch are identical up to it.
  [[nodiscard]] virtual bool entries_match(Epoch own, Epoch shipped) const { return own == shipped; }
  /// Only a conflict truncates the log: a delayed message may end before entries that were acknowledged since.
  [[nodiscard]] virtual std::optional<Index> first_to_discard(const Node& node, const Ship& ship) const {
    Index index = ship.prev_index;
    for (const Entry& entry : ship.entries) {
      ++index;
      if (index <= node.last_index() && !entries_match(node.epoch_at(index), entry.epoch)) return index;
    }
    return std::nullopt;
  }
  [[nodiscard]] virtual std::uint64_t acknowledged_from(const NodeState& state, Index from) const {
    return state.acknowledged >= from ? state.acknowledged - from + 1 : 0;
  }
  /// A new follower lags until it has this entry. It must be one that exists, because no further write may come.
  [[nodiscard]] virtual Index first_mark(Index last) const { return last; }
  /// A smaller set could acknowledge nothing, and would only leave fewer nodes to promote.
  [[nodiscard]] virtual bool may_shrink(const std::vector<NodeId>& in_sync, const Options& options) const {
    return in_sync.size() > 1 + options.min_in_sync;
  }

  [[nodiscard]] virtual bool completes_handover(const Node& node, const Follower& successor) const {
    return successor.match >= node.last_index() && node.state.waiting.empty();
  }
  /// The coordinator has given up by then, so writes resume.
  [[nodiscard]] virtual bool abandons_handover(const NodeState& state, Monotonic now) const {
    return now >= state.giving_way_until;
  }
};

class MonitorRules {
 public:
  virtual ~MonitorRules() = default;

  /// A heartbeat that a newer one has overtaken is ignored. Boot times come from a wall clock, which can have any value
  /// and can be set back, so they order two boots only while the monitor still receives heartbeats of the later one.
  [[nodiscard]] virtual bool accepts_heartbeat(const Watched& node, const NodeBeat& beat) const {
    if (beat.boot == node.last.boot) return beat.sent >= node.last.sent;
    return beat.boot > node.last.boot || node.last == NodeBeat{} || node.belief != Belief::alive;
  }
  [[nodiscard]] virtual bool is_down(const Watched& node) const { return node.belief == Belief::dead; }
  /// A single monitor may itself be the one that is partitioned.
  [[nodiscard]] virtual bool is_quorum(std::uint32_t monitors, const Config& config) const {
    return monitors >= config.quorum();
  }
  [[nodiscard]] virtual bool is_blocked(const ShardView& view, Monotonic now) const { return now < view.blocked_until; }
  /// Until that epoch is closed, the monitor rejects the primary's proposals.
  [[nodiscard]] virtual bool has_open_epoch(const ShardView& view) const { return view.promised != view.config.epoch; }

  /// A monitor that has lost its disk does not know how it has voted.
  [[nodiscard]] virtual bool votes_with(DiskId disk) const { return disk == founding_disk; }
  [[nodiscard]] virtual Epoch next_epoch(const ShardView& view) const { return view.promised + 1; }
  [[nodiscard]] virtual bool grants_vote(const ShardView& view, Epoch epoch, NodeId candidate) const {
    return epoch > view.promised || (epoch == view.promised && view.voted_for == candidate);
  }
  [[nodiscard]] virtual bool has_own_vote(const ShardView& view, Lsn durable) const { return view.vote_lsn <= durable; }
  [[nodiscard]] virtual bool is_superseded(const Attempt& own, Epoch voted_in) const { return own.epoch < voted_in; }
  /// A voter that started its own election would preempt the coordinator.
  [[nodiscard]] virtual Monotonic election_after_vote(const ShardView&, const Options& options, Monotonic now) const {
    return now + options.voter_wait();
  }
  [[nodiscard]] virtual Monotonic election_after_failure(const ShardView& view, Monotonic now, Duration backoff) const {
    return std::max(view.quiet_until, now + backoff);
  }
  /// The coordinator of the promised epoch would not learn of this configuration.
  [[nodiscard]] virtual bool breaks_promise(const ShardView& view, Epoch epoch) const { return epoch < view.promised; }
  /// With Raft, an entry binds a monitor before it is committed: see log_monitor.hpp.
  [[nodiscard]] virtual Epoch promised_epoch(const ShardRecord& committed, const ShardRecord& logged) const {
    return std::max(committed.opened, logged.opened);
  }

  /// Every coordinator fences, because an earlier one may not have finished.
  [[nodiscard]] virtual bool awaits_fencing(const Attempt&, const Options& options) const {
    return options.fencing != Fencing::none;
  }
  /// The primary's clock may be slower than the coordinator's.
  [[nodiscard]] virtual Duration lease_wait(const Options& options) const {
    return options.lease + options.lease_drift() + Duration(1);
  }
  /// An old primary that is not fenced may still write, so the failover ends. Nothing: it continues.
  [[nodiscard]] virtual std::optional<Duration> backoff_after_fencing(bool is_fenced, const Options& options) const {
    return is_fenced ? std::nullopt : std::optional(2 * options.failover_timeout);
  }
  /// A replica with priority 0 is never promoted (sentinelSelectSlave in Redis' src/sentinel.c).
  [[nodiscard]] virtual std::vector<NodeId> eligible(std::vector<NodeId> fit, NodeId old, const Config& config) const {
    std::erase_if(fit, [&](NodeId node) { return config.options_of(node).priority == 0 && node != old; });
    return fit;
  }
  [[nodiscard]] virtual bool has_better_log(const NodeBeat& a, const NodeBeat& b) const {
    return std::tie(a.last_epoch, a.last_index) > std::tie(b.last_epoch, b.last_index);
  }
  /// The first configuration of the attempt's epoch, still without other in-sync nodes.
  [[nodiscard]] virtual ShardConfig successor(const Attempt& attempt, NodeId primary) const {
    const ShardConfig& old = attempt.best;
    return {old.shard, attempt.epoch, 1, primary, primary == old.primary ? old.reign : attempt.epoch, {primary}};
  }
  /// A silent replica may have the only other copy, so it stays in the set until another takes its place.
  [[nodiscard]] virtual bool keeps_silent_replica(const ShardConfig& next, const Options& options) const {
    return next.in_sync.size() <= options.min_in_sync;
  }

  /// With `ship_every`, a healthy replica lags by the writes of one interval, however many those are.
  [[nodiscard]] virtual bool keeps_up(const Watched& node, const Watched& primary, const Options& of_primary,
                                      Monotonic now) const {
    const Duration interval = of_primary.ship_every;
    return node.last.last_index + 16 >= primary.last.last_index ||
           (interval > Duration(0) && now - node.marked <= 2 * interval + 3 * of_primary.heartbeat);
  }
  /// Each failed handover blocks writes, for up to a tenth of this time.
  [[nodiscard]] virtual Duration handover_backoff(const Options& options) const {
    return 10 * options.failover_timeout;
  }
};

class ClientRules {
 public:
  virtual ~ClientRules() = default;

  [[nodiscard]] virtual bool is_response_to(const Lane& lane, const Answer& answer) const {
    return lane.session == answer.session && lane.serial == answer.serial;
  }
  [[nodiscard]] virtual bool names_primary(const Answer& answer) const { return answer.primary != no_node; }
  /// no_node: the call waits for its next retry. Nodes with stale views could redirect it in a circle.
  [[nodiscard]] virtual NodeId redirect_target(const Lane& lane, NodeId from, const Answer& answer) const {
    constexpr std::uint32_t redirections_max = 4;
    const bool follows = answer.status == AnswerStatus::not_primary && names_primary(answer) &&
                         answer.primary != from && lane.only == no_node && lane.redirections < redirections_max;
    return follows ? answer.primary : no_node;
  }
  /// A retry is the same request. It goes in turn to the known primary and to another node, which may know a newer one.
  virtual void prepare_retry(Lane& lane, NodeId primary, const std::vector<NodeId>& members) const {
    if (lane.only != no_node) return;
    const auto at = std::ranges::find(members, lane.asked);
    const NodeId next = at == members.end() || at + 1 == members.end() ? members.front() : *(at + 1);
    lane.asked = lane.asked != primary && lane.attempts % 2 == 0 ? primary : next;
  }
  /// Monitors never reply to a transfer that is impossible, so the operator has to give up.
  [[nodiscard]] virtual Monotonic transfer_deadline(const Operation& operation, const Options& options,
                                                    Monotonic now) const {
    return now + (operation.timeout > Duration(0) ? operation.timeout : options.client_timeout);
  }
};

class Rules : public NodeRules, public MonitorRules, public ClientRules {};

}  // namespace orrery::failover
