// Elects one coordinator per epoch. Each monitor has one vote, which is on disk before it is sent. After voting for
// another monitor, it waits for twice the failover timeout (as in Redis Sentinel), or longer if fencing needs that.
//
// A monitor that has voted accepts nothing from an older epoch and does not renew its lease. Every epoch must therefore
// end with a primary, even if its coordinator fails: a healthy old primary continues in a newer epoch. (Viewstamped
// Replication and Raft do the same: a failed view or term is followed by the next, never by the previous one.)
#include <algorithm>

#include "algorithms/failover/protocol/monitor.hpp"
#include "algorithms/failover/protocol/records.hpp"
#include "algorithms/failover/protocol/registry.hpp"
#include "algorithms/failover/protocol/rules.hpp"

namespace orrery::failover {

namespace {
constexpr Site site_election("failover.election_delay", Site::Kind::breaks_symmetry);
constexpr Site site_desync("failover.desync", Site::Kind::breaks_symmetry);
}  // namespace

/// Whether the monitor could become coordinator, given a reason.
bool Monitor::may_stand(Context& context, const ShardView& view) const {
  return !view.attempt && !state.voteless && (!by_log() || state.leads_log) && context.now() >= view.quiet_until;
}

/// Decides whether and when to start an election.
void Monitor::consider(Context& context, ShardView& view) {
  if (!view.agreed || !may_stand(context, view)) return view.stands_at.reset();
  const bool stays = is_fit(view.config.primary);
  if (rules().is_blocked(view, context.now()) && !stays) {
    if (!view.block_told) context.observe(RecoveryBlocked{view.config.shard, view.config.epoch});
    view.block_told = true;
    return view.stands_at.reset();
  }
  if (by_log()) return stand(context, view, no_node);  // only the Raft leader can
  if (!view.stands_at) view.stands_at = context.now() + election_delay(context, view);
  if (context.now() >= *view.stands_at) stand(context, view, no_node);
}

/// The products split a vote only if messages are slow: a Sentinel that is first to miss the primary learns of the
/// quorum a second later than the next, and Patroni has no vote. So here each monitor has its own part of the range.
Duration Monitor::election_delay(Context& context, const ShardView& view) {
  const DurationRange range = options().election_delay;
  if (!options().is_product()) return context.pick(site_election, range);
  const Duration part = (range.max - range.min) / std::ssize(config_->cast.monitors);
  const Duration turn = part * config_->monitor_rank(self_);
  if (options().is_sentinel() && may_resume(view)) return turn;  // a restarted Redis serves at once
  // Patroni's shortest delay is its wait for the old primary's REST API, which ends when the connection is refused.
  const bool is_refused = options().is_patroni() && watched(view.config.primary).killed;
  return (is_refused ? Duration(0) : range.min) + turn + context.pick(site_election, DurationRange{Duration(0), part});
}

void Monitor::wait_after_vote(Context& context, ShardView& view) const {
  view.quiet_until = rules().election_after_vote(view, options(), context.now());
  if (options().desync_max() > Duration(0))
    view.quiet_until += context.pick(site_desync, DurationRange{Duration(0), options().desync_max()});
}

void Monitor::repeat_vote_requests(Context& context) {
  if (by_log()) return;
  for (const ShardView& view : state.shards)
    if (view.attempt && view.attempt->phase == Phase::voting && context.now() < view.attempt->due)
      to_others(context, Message::of(AskVote{view.config.shard, view.attempt->epoch}), false);
}

/// If a newer epoch than the primary's was never completed, lets the primary continue in a new epoch.
void Monitor::look_at_open_epoch(Context& context, ShardView& view) {
  const Watched& primary = watched(view.config.primary);
  const bool goes_on =
      is_fit(view.config.primary) && primary.last.leading && primary.last.epoch == view.config.epoch && !view.vacant;
  if (!rules().has_open_epoch(view) || !goes_on || view.attempt) return view.open_since.reset();
  if (!view.open_since) view.open_since = context.now();
  // That epoch's coordinator may still be working. After that, and after any backoff, monitors take turns to avoid
  // split votes. With Raft there is one coordinator, which knows that there is no other.
  const Duration turn = by_log() ? Duration(0) : config_->longest(config_->cast.monitors, &Options::failover_timeout);
  const Monotonic due = std::max(*view.open_since + 2 * turn, view.quiet_until) + turn * config_->monitor_rank(self_);
  if (may_stand(context, view) && hears_majority(context) && context.now() >= due)
    stand(context, view, view.config.primary);
}

/// Whether the monitor is in contact with enough others to win an election. One that is not would only make the others
/// promise ever higher epochs.
bool Monitor::hears_majority(Context& context) const {
  if (by_log()) return true;  // a Raft leader always has a quorum
  const auto heard = std::count_if(state.greeted.begin(), state.greeted.end(), [&](Monotonic last) {
    return last != Monotonic::min() && context.now() - last <= options().dead_after;
  });
  return static_cast<std::uint32_t>(heard) + 1 >= config_->votes_needed();
}

/// Whatever the result of a vote, a primary that stays is not asked to hand over for a while.
void Monitor::spare(Context& context, ShardView& view) {
  view.spared_until = context.now() + rules().handover_backoff(options());
}

/// `planned_to`: the successor in a planned handover from a healthy primary; otherwise no_node.
void Monitor::stand(Context& context, ShardView& view, NodeId planned_to) {
  spare(context, view);
  view.stands_at.reset();
  Attempt attempt;
  attempt.epoch = rules().next_epoch(view);
  attempt.planned = planned_to != no_node;
  attempt.to = planned_to;
  attempt.best = view.config;
  attempt.began = context.now();
  attempt.phase_began = context.now();
  attempt.due = context.now() + options().vote_timeout();
  view.attempt = attempt;
  if (by_log()) return propose(Message::of(OpenEpoch{view.config.shard, attempt.epoch}));
  if (options().is_sentinel() && !attempt.planned && !may_resume(view)) wait_after_vote(context, view);
  view.promised = attempt.epoch;
  view.voted_for = context.self();
  view.vote_lsn = context.append(Message::of(Promised{view.config.shard, view.promised, view.voted_for}));
  context.sync();
  context.observe(Voted{view.config.shard, view.promised, view.voted_for});
  to_others(context, Message::of(AskVote{view.config.shard, attempt.epoch}), false);
}

void Monitor::on(Context& context, NodeId from, const AskVote& ask) {
  if (state.voteless) return;
  ShardView& view = state.shards[ask.shard];
  spare(context, view);
  const bool granted = rules().grants_vote(view, ask.epoch, from);
  if (granted && (ask.epoch > view.promised || view.voted_for != from)) {
    if (view.attempt && rules().is_superseded(*view.attempt, ask.epoch)) drop(context, view, Duration(0));
    view.promised = ask.epoch;
    view.voted_for = from;
    wait_after_vote(context, view);
    view.stands_at.reset();
    context.append(Message::of(Promised{ask.shard, ask.epoch, from}));
    context.observe(Voted{ask.shard, ask.epoch, from});
  }
  if (granted && options().reports_leases())
    context.send(from, LeaseLeft{ask.shard, ask.epoch, lease_left(context, view)});
  context.send(from, Vote{ask.shard, ask.epoch, granted, view.promised, view.config});
  arm(context);
}

void Monitor::on(Context& context, NodeId from, const Vote& vote) {
  ShardView& view = state.shards[vote.shard];
  if (!view.attempt || view.attempt->phase != Phase::voting || view.attempt->epoch != vote.epoch) return;
  if (is_newer(vote.config, view.attempt->best)) view.attempt->best = vote.config;
  if (vote.granted) {
    if (add_to(view.attempt->votes, from)) count_votes(context, view);
  } else if (vote.promised > view.promised) {
    // Others have promised a higher epoch, so the next attempt starts from there.
    view.promised = vote.promised;
    view.voted_for = no_node;
    context.append(Message::of(Promised{vote.shard, vote.promised, no_node}));
    context.sync();
    drop(context, view, options().election_delay.max);
  }
  look(context);
}

void Monitor::count_votes(Context& context, ShardView& view) {
  if (view.attempt->votes.size() >= config_->votes_needed()) elected(context, view);
}

/// Abandons the attempt, and starts no other for the given time.
void Monitor::drop(Context& context, ShardView& view, Duration quiet) {
  view.attempt.reset();
  view.stands_at.reset();
  view.quiet_until = rules().election_after_failure(view, context.now(), quiet);
}

}  // namespace orrery::failover
