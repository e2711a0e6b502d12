// The seeded bugs that break one of failover's rules. Each overrides that rule.
#include "algorithms/failover/mutants/mutants.hpp"
#include "algorithms/failover/protocol/rules.hpp"

namespace orrery::failover {
namespace {

class MutatedRules final : public Rules {
 public:
  explicit MutatedRules(Mutants<Mutant> mutants) : mutants_(mutants) {}

  bool starts_complete(DiskId disk) const override {
    return on(Mutant::empty_disk_trusted) || Rules::starts_complete(disk);
  }
  bool has_caught_up(const Node& node, const Ship& ship, Index matched) const override {
    return on(Mutant::whole_too_soon) || Rules::has_caught_up(node, ship, matched);
  }
  bool accepts_promotion(const NodeState& state, Epoch epoch) const override {
    return on(Mutant::promoted_twice) ? epoch >= state.epoch : Rules::accepts_promotion(state, epoch);
  }
  bool needs_lease(const Options& options) const override {
    return !on(Mutant::lease_ignored) && Rules::needs_lease(options);
  }
  bool is_retry(kv::Serial request, kv::Serial last) const override {
    return !on(Mutant::repeat_logged_again) && Rules::is_retry(request, last);
  }
  bool has_result(kv::Serial request, kv::Serial last) const override {
    return on(Mutant::old_copy_answered) || Rules::has_result(request, last);
  }
  bool may_respond(const NodeState& state, Index entry) const override {
    if (on(Mutant::acknowledges_before_disk)) return true;
    return on(Mutant::acknowledges_unshipped) ? entry <= state.durable_index : Rules::may_respond(state, entry);
  }
  Index next_after_heartbeat(const Follower& follower) const override {
    return on(Mutant::loss_unnoticed) ? follower.next : Rules::next_after_heartbeat(follower);
  }
  bool ships_after_reply(const Follower& follower, Index last) const override {
    return on(Mutant::ships_on_every_reply) || Rules::ships_after_reply(follower, last);
  }
  bool accepts_entries(Epoch shipped, Epoch followed) const override {
    return on(Mutant::old_epoch_taken) || Rules::accepts_entries(shipped, followed);
  }
  bool entries_match(Epoch own, Epoch shipped) const override {
    return on(Mutant::suffix_kept) || Rules::entries_match(own, shipped);
  }
  std::optional<Index> first_to_discard(const Node& node, const Ship& ship) const override {
    const std::optional<Index> conflict = Rules::first_to_discard(node, ship);
    const Index end = ship.prev_index + ship.entries.size();
    if (on(Mutant::late_ship_cuts) && !conflict && !ship.entries.empty() && end < node.last_index()) return end + 1;
    return conflict;
  }
  std::uint64_t acknowledged_from(const NodeState& state, Index from) const override {
    return on(Mutant::loss_untold) ? 0 : Rules::acknowledged_from(state, from);
  }
  Index first_mark(Index last) const override {
    return on(Mutant::idle_replica_dropped) ? last + 1 : Rules::first_mark(last);
  }
  bool may_shrink(const std::vector<NodeId>& in_sync, const Options& options) const override {
    return on(Mutant::in_sync_emptied) || Rules::may_shrink(in_sync, options);
  }
  bool completes_handover(const Node& node, const Follower& successor) const override {
    return on(Mutant::failback_unready) || Rules::completes_handover(node, successor);
  }
  bool abandons_handover(const NodeState& state, Monotonic now) const override {
    return !on(Mutant::hand_over_never_ends) && Rules::abandons_handover(state, now);
  }

  bool accepts_heartbeat(const Watched& node, const NodeBeat& beat) const override {
    if (on(Mutant::boot_time_trusted) && beat.boot < node.last.boot) return false;
    return Rules::accepts_heartbeat(node, beat);
  }
  bool is_down(const Watched& node) const override {
    return on(Mutant::suspects_for_dead) ? node.belief != Belief::alive : Rules::is_down(node);
  }
  bool is_quorum(std::uint32_t monitors, const Config& config) const override {
    return on(Mutant::quorum_ignored) || Rules::is_quorum(monitors, config);
  }
  bool is_blocked(const ShardView& view, Monotonic now) const override {
    return !on(Mutant::block_ignored) && Rules::is_blocked(view, now);
  }
  bool has_open_epoch(const ShardView& view) const override {
    return !on(Mutant::epoch_left_open) && Rules::has_open_epoch(view);
  }
  bool votes_with(DiskId disk) const override { return on(Mutant::lost_vote_cast_again) || Rules::votes_with(disk); }
  Epoch next_epoch(const ShardView& view) const override {
    return on(Mutant::epoch_reused) ? view.promised : Rules::next_epoch(view);
  }
  bool grants_vote(const ShardView& view, Epoch epoch, NodeId candidate) const override {
    if (on(Mutant::votes_twice) || (on(Mutant::epoch_reused) && view.voted_for == no_node))
      return epoch >= view.promised;
    return Rules::grants_vote(view, epoch, candidate);
  }
  bool has_own_vote(const ShardView& view, Lsn durable) const override {
    return !on(Mutant::own_vote_uncounted) && Rules::has_own_vote(view, durable);
  }
  bool is_superseded(const Attempt& own, Epoch voted_in) const override {
    return !on(Mutant::works_for_older) && Rules::is_superseded(own, voted_in);
  }
  Monotonic election_after_vote(const ShardView& view, const Options& options, Monotonic now) const override {
    return on(Mutant::voter_impatient) ? view.quiet_until : Rules::election_after_vote(view, options, now);
  }
  Monotonic election_after_failure(const ShardView& view, Monotonic now, Duration backoff) const override {
    if (on(Mutant::stands_once) && backoff > Duration(0)) backoff = std::chrono::hours(1);
    return Rules::election_after_failure(view, now, backoff);
  }
  bool breaks_promise(const ShardView& view, Epoch epoch) const override {
    return !on(Mutant::consents_below_promise) && Rules::breaks_promise(view, epoch);
  }
  Epoch promised_epoch(const ShardRecord& committed, const ShardRecord& logged) const override {
    return on(Mutant::lease_renewed_until_applied) ? committed.opened : Rules::promised_epoch(committed, logged);
  }
  bool awaits_fencing(const Attempt& attempt, const Options& options) const override {
    const bool was_begun = options.decided_by == Decision::raft && attempt.epoch > attempt.best.epoch + 1;
    if (on(Mutant::promotes_before_fencing) || (on(Mutant::fencing_taken_for_done) && was_begun)) return false;
    return Rules::awaits_fencing(attempt, options);
  }
  Duration lease_wait(const Options& options) const override {
    return on(Mutant::lease_wait_short) ? options.lease / 4 : Rules::lease_wait(options);
  }
  std::optional<Duration> backoff_after_fencing(bool is_fenced, const Options& options) const override {
    return on(Mutant::fence_result_ignored) ? std::nullopt : Rules::backoff_after_fencing(is_fenced, options);
  }
  std::vector<NodeId> eligible(std::vector<NodeId> fit, NodeId old, const Config& config) const override {
    if (on(Mutant::first_fit_taken) && !fit.empty()) return {fit.front()};
    return Rules::eligible(fit, old, config);
  }
  bool has_better_log(const NodeBeat& a, const NodeBeat& b) const override {
    return on(Mutant::oldest_replica) ? Rules::has_better_log(b, a) : Rules::has_better_log(a, b);
  }
  ShardConfig successor(const Attempt& attempt, NodeId primary) const override {
    ShardConfig next = Rules::successor(attempt, primary);
    if (on(Mutant::epoch_reused)) next.version = attempt.best.version + 1;
    return next;
  }
  bool keeps_silent_replica(const ShardConfig& next, const Options& options) const override {
    return !on(Mutant::silent_copy_dropped) && Rules::keeps_silent_replica(next, options);
  }
  bool keeps_up(const Watched& node, const Watched& primary, const Options& of_primary, Monotonic now) const override {
    return on(Mutant::failback_unready) || Rules::keeps_up(node, primary, of_primary, now);
  }
  Duration handover_backoff(const Options& options) const override {
    return on(Mutant::hand_over_repeated) ? Duration(0) : Rules::handover_backoff(options);
  }

  bool is_response_to(const Lane& lane, const Answer& answer) const override {
    return on(Mutant::any_answer_taken) ? lane.session == answer.session : Rules::is_response_to(lane, answer);
  }
  bool names_primary(const Answer& answer) const override {
    return !on(Mutant::stale_route_kept) && Rules::names_primary(answer);
  }
  NodeId redirect_target(const Lane& lane, NodeId from, const Answer& answer) const override {
    const NodeId target = Rules::redirect_target(lane, from, answer);
    return on(Mutant::redirection_ignored) && target != no_node ? lane.asked : target;
  }
  void prepare_retry(Lane& lane, NodeId primary, const std::vector<NodeId>& members) const override {
    if (on(Mutant::retry_renumbered)) {
      lane.own = ++lane.serial;
      lane.request = Message::of(kv::Request{lane.session, lane.serial, lane.request.as<kv::Request>()->command});
    }
    if (!on(Mutant::stale_route_kept)) Rules::prepare_retry(lane, primary, members);
  }
  Monotonic transfer_deadline(const Operation& operation, const Options& options, Monotonic now) const override {
    return on(Mutant::transfer_retried_forever) ? Monotonic::max() : Rules::transfer_deadline(operation, options, now);
  }

 private:
  [[nodiscard]] bool on(Mutant mutant) const { return mutants_.on(mutant); }

  Mutants<Mutant> mutants_;
};

}  // namespace

std::shared_ptr<const Rules> rules_with(std::uint64_t mutants) {
  if (mutants == 0) return std::make_shared<const Rules>();
  return std::make_shared<const MutatedRules>(Mutants<Mutant>(mutants));
}

}  // namespace orrery::failover
