// Checks a failover: why the monitor starts an election, and whether each action is the reference model's next one.
#include <algorithm>
#include <array>
#include <utility>

#include "algorithms/failover/reference/audit_monitor.hpp"
#include "algorithms/process/seen_by_claims.hpp"

namespace orrery::failover {

using reference::Move;

namespace {

/// A lease on a clock that is as much faster than the primary's as the options allow.
Duration lease_with_drift(const Options& options) {
  return options.lease + options.lease / 1000 * (options.clock_drift.parts_per_billion / 1000) / 1000;
}

}  // namespace

/// A quorum's report that the shard has no primary stays valid for as long as the monitor itself agrees.
void MonitorAudit::look_for_quorum(const Audit& audit, Watch& watch) {
  if (watch.agreed == Truth::yes) return;
  std::uint32_t surely = 1;
  std::uint32_t perhaps = 1;
  for (const Report& report : watch.reports) {
    if (report.epoch != watch.view.config.epoch) continue;
    const Truth stale = audit.passed(audit.options.dead_after, report.heard);
    surely += stale == Truth::no ? 1U : 0U;
    perhaps += stale != Truth::yes ? 1U : 0U;
  }
  if (perhaps >= audit.config.quorum()) watch.agreed = Truth::perhaps;
  if (surely >= audit.config.quorum() && watch.reports.size() > 1) watch.agreed = Truth::yes;
}

Truth MonitorAudit::is_blocked(const Audit& audit, const Watch& watch) {
  const Duration period = audit.options.recovery_block;
  if (period == Duration(0) || !watch.failed_over) return Truth::no;
  return reference::opposite(passed(audit, period, *watch.failed_over));
}

/// Whether a healthy primary may be asked to hand over to the node.
bool MonitorAudit::may_inherit(const Audit& audit, const Watch& watch, NodeId node) const {
  const ShardConfig& config = watch.view.config;
  const bool in_sync =
      audit.options.replication == Replication::async || has(config.in_sync, node) || watch.logged != config;
  return node != config.primary && in_sync && signs_[node.value].beat.epoch == config.epoch &&
         signs_[config.primary.value].beat.serving && lives(audit, node) != Truth::no &&
         lives(audit, config.primary) != Truth::no;
}

/// The nodes for which the monitor may start an election although the primary is healthy: an operator's choice, the
/// first node once it has been healthy for long enough, or the primary itself, to close an unfinished epoch.
std::vector<NodeId> MonitorAudit::heirs(const Audit& audit, const Watch& watch) const {
  const Config& config = audit.config;
  const ShardConfig& known = watch.view.config;
  std::vector<NodeId> nodes;
  const auto* order = delivered<TransferOrder>(audit.step);
  if (order != nullptr && config.shard_of[order->to.value] == known.shard && may_inherit(audit, watch, order->to))
    nodes.push_back(order->to);
  const NodeId first = config.members[known.shard].front();
  if (audit.options.failback == Failback::automatic && config.options_of(first).priority > 0 &&
      may_inherit(audit, watch, first) && is_blocked(audit, watch) != Truth::yes &&
      audit.passed(audit.options.failback_delay, watch.first_unfit) != Truth::no)
    nodes.push_back(first);
  const auto heard = std::ranges::count_if(watch.reports, [&](const Report& report) {
    return report.heard != Duration::min() && audit.passed(audit.options.dead_after, report.heard) != Truth::yes;
  });
  const NodeBeat& primary = signs_[known.primary.value].beat;
  if (watch.view.promised > known.epoch && primary.leading && primary.epoch == known.epoch &&
      (config.log != nullptr || heard + 1 >= std::int64_t{config.votes_needed()}))
    nodes.push_back(known.primary);
  return nodes;
}

/// No phase of a failover lasts longer than the whole failover, and no monitor backs off for longer than a voter.
void MonitorAudit::judge_idling(Audit& audit, Watch& watch, bool looks) const {
  const Options& options = audit.options;
  const Duration rest = options.voter_wait() + options.desync_max() + options.election_delay.max;
  const Duration phase = options.failover_timeout + options.fence_timeout + 2 * options.lease;
  // It gives up at its next clock check, and backs off from then.
  if (looks && watch.worked && audit.passed(phase, *watch.worked) == Truth::yes) {
    watch.standing.reset();
    watch.worked.reset();
    watch.gave_up = audit.step.now;
  }
  const auto rested = [&](const std::optional<Duration>& since) {
    return !since || audit.passed(rest, *since) == Truth::yes;
  };
  const bool due = watch.agreed == Truth::yes && !voteless_ && !watch.worked && rested(watch.gave_up) &&
                   rested(watch.voted) &&
                   (is_blocked(audit, watch) == Truth::no || is_fit(audit, watch.view.config.primary) == Truth::yes);
  if (!due) return watch.due.reset();
  if (!looks) return;
  if (!watch.due) watch.due = audit.step.now;
  audit.expect_in_time(Rule::stands_when_due, audit.passed(options.election_delay.max, *watch.due) != Truth::yes,
                       "does not start an election, although it knows that a quorum considers the primary of epoch {} "
                       "down and no waiting period applies",
                       watch.view.config.epoch);
}

void MonitorAudit::judge_standing(Audit& audit, Watch& watch, Epoch epoch, Lsn lsn) {
  const Config& config = audit.config;
  const Options& options = audit.options;
  const ShardConfig& known = watch.view.config;
  // It may act on a configuration that it has not announced: Raft has just decided it, or it is the only monitor.
  if (watch.logged.epoch != known.epoch) return audit.lose_track();
  if (config.cast.monitors.size() == 1) {
    const Truth vacant = is_vacant(audit, watch);
    if (vacant == Truth::perhaps || (vacant == Truth::yes && delivered<TransferOrder>(audit.step) != nullptr))
      return audit.lose_track();
    watch.vacant = vacant == Truth::yes;
  }
  audit.expect(Rule::stands_with_cause, epoch == watch.view.promised + 1 && !voteless_,
               "starts an election in epoch {}, but has promised epoch {}{}", epoch, watch.view.promised,
               voteless_ ? "; it has lost its disk" : "");
  if (watch.voted)
    audit.expect_in_time(Rule::waits_its_time, audit.passed(options.voter_wait(), *watch.voted) != Truth::no,
                         "starts an election only {} after it voted or booted", audit.step.now - *watch.voted);
  Standing standing;
  standing.attempt.epoch = epoch;
  standing.attempt.planned = !watch.vacant;
  standing.attempt.basis = watch.logged;
  standing.awaited = lsn;
  standing.opened = log_.size() + 1;
  standing.since = audit.step.now;
  standing.sure = config.log == nullptr;  // we cannot see when it stops being the Raft leader
  if (watch.vacant) {
    look_for_quorum(audit, watch);
    audit.expect_in_time(Rule::stands_with_cause, watch.agreed != Truth::no,
                         "starts an election to replace {} without recent reports from a quorum of monitors that the "
                         "primary of epoch {} is down",
                         known.primary, known.epoch);
    audit.expect_in_time(
        Rule::waits_its_time, is_blocked(audit, watch) != Truth::yes || is_fit(audit, known.primary) != Truth::no,
        "starts an election to replace {} too soon after the previous failover (option `recovery_block`)",
        known.primary);
  } else {
    standing.heirs = heirs(audit, watch);
    audit.expect_in_time(
        Rule::stands_with_cause, !standing.heirs.empty(),
        "starts an election, although {} has a working primary and no handover to an eligible node is due", known);
    if (watch.spared && !has(standing.heirs, known.primary))
      audit.expect_in_time(Rule::waits_its_time,
                           audit.passed(10 * options.failover_timeout, *watch.spared) != Truth::no,
                           "starts an election for a planned handover only {} after it booted or cast a vote that "
                           "produced no new primary",
                           audit.step.now - *watch.spared);
  }
  if (config.log == nullptr) watch.spared = audit.step.now;
  if (options.is_sentinel() && config.log == nullptr && watch.vacant && !may_resume(audit, watch))
    watch.voted = audit.step.now;
  watch.worked = audit.step.now;
  watch.due.reset();
  watch.standing = std::move(standing);
}

/// Counts only the replies that match the coordinator's current request.
void MonitorAudit::hear_as_coordinator(Audit& audit, Watch& watch) const {
  const Step& step = audit.step;
  const Config& config = audit.config;
  Standing& standing = *watch.standing;
  reference::Attempt& attempt = standing.attempt;
  const Shard shard = attempt.basis.shard;
  const Duration timeout = attempt.elected ? audit.options.failover_timeout : audit.options.vote_timeout();
  if (!attempt.elected || attempt.chosen)
    standing.sure = standing.sure && audit.passed(timeout, standing.since) == Truth::no;
  if (const auto* lease = delivered<LeaseLeft>(step);
      lease != nullptr && lease->shard == shard && lease->epoch == attempt.epoch)
    standing.leases.push_back({step.from, lease->left, step.now});
  const bool on_disk = step.kind == EventKind::durable && standing.awaited <= audit.audit_state().durable;
  if (!attempt.elected) {
    if (const auto* vote = delivered<Vote>(step);
        vote != nullptr && vote->shard == shard && vote->epoch == attempt.epoch) {
      if (is_newer(vote->config, attempt.basis)) attempt.basis = vote->config;
      if (vote->granted) add_to(attempt.votes, step.from);
    }
    if (on_disk) add_to(attempt.votes, step.node);
    attempt.elected =
        config.log != nullptr ? is_held_by_majority(standing.opened) : attempt.votes.size() >= config.votes_needed();
    standing.elected = step.now;
    if (attempt.elected) standing.since = step.now;
    if (attempt.elected && audit.options.reports_leases())
      standing.leases.push_back(
          {step.node, lease_with_drift(audit.options), signs_[attempt.basis.primary.value].heard});
    standing.outdated = config.log == nullptr && attempt.basis.epoch > watch.view.config.epoch;
  } else if (attempt.chosen) {
    const Configured awaited{shard, attempt.epoch, attempt.chosen->version};
    if (const auto* consent = delivered<Configured>(step); consent != nullptr && *consent == awaited)
      add_to(attempt.consents, step.from);
    if (on_disk && watch.view.config == *attempt.chosen) add_to(attempt.consents, step.node);
  } else if (const auto* handed = delivered<HandedOver>(step)) {
    if (!attempt.asked || attempt.handed || handed->shard != shard || handed->epoch != attempt.epoch) return;
    attempt.handed = true;
    if (is_newer(handed->config, attempt.basis)) attempt.basis = handed->config;
  } else if (const auto* report = delivered<FenceReport>(step)) {
    attempt.shut = attempt.shut || (attempt.ordered && *report == FenceReport{attempt.basis.primary, attempt.epoch});
  }
}

/// Checks an action that only the epoch's coordinator may take. Returns null if the monitor is not that coordinator.
MonitorAudit::Standing* MonitorAudit::working(Audit& audit, Watch& watch, Epoch epoch, std::string_view deed) {
  const bool stands = watch.standing && watch.standing->attempt.epoch == epoch;
  if (!audit.expect(Rule::works_for_its_promise, stands,
                    "{} in epoch {} without being that epoch's coordinator; it has promised epoch {} to {} and "
                    "accepted the configuration {}",
                    deed, epoch, watch.view.promised, watch.view.voted_for, watch.view.config))
    return nullptr;
  const reference::Attempt& attempt = watch.standing->attempt;
  audit.expect(Rule::majority_first, attempt.elected, "{} in epoch {}, for which it has {}", deed, epoch,
               audit.config.log != nullptr ? "no commit from a majority" : "too few votes");
  audit.expect(Rule::works_for_its_promise, !watch.standing->outdated,
               "{} in epoch {}, although the monitors that voted for it reported the configuration {}, and nothing "
               "shows that this configuration has failed",
               deed, epoch, attempt.basis);
  return &*watch.standing;
}

/// Only a monitor that renews no more leases can say when the last one ends.
void MonitorAudit::check_lease_report(Audit& audit, const LeaseLeft& report) const {
  const reference::View& view = watches_[report.shard].view;
  const Duration heard = signs_[view.config.primary.value].heard;
  audit.expect(Rule::fences_first, view.promised >= report.epoch,
               "reports the end of its leases for epoch {}, but has promised only epoch {}", report.epoch,
               view.promised);
  const Duration elapsed = lease_with_drift(audit.options) - report.left;
  audit.expect_in_time(Rule::fences_first, elapsed <= Duration(0) || audit.passed(elapsed, heard) != Truth::no,
                       "reports that the lease of {} ends within {}, but may have renewed it {} ago",
                       view.config.primary, report.left, audit.step.now - heard);
}

/// Its voters renew no lease, so the last lease that a majority granted started before the election. The coordinator
/// may also stop waiting once the lease is over for each voter.
Truth MonitorAudit::is_lease_over(const Audit& audit, const Standing& standing) {
  const Truth whole = audit.passed(lease_with_drift(audit.options), standing.elected);
  if (whole != Truth::no || !audit.options.reports_leases()) return whole;
  const auto is_over_for = [&](NodeId voter) {
    return std::ranges::any_of(standing.leases, [&](const LeaseReport& report) {
      return report.voter == voter && audit.passed(report.left, report.since) != Truth::no;
    });
  };
  return std::ranges::all_of(standing.attempt.votes, is_over_for) ? Truth::perhaps : Truth::no;
}

void MonitorAudit::judge_choice(Audit& audit, Watch& watch, const ShardConfig& chosen, Lsn lsn) const {
  const Config& config = audit.config;
  Standing* const standing = working(audit, watch, chosen.epoch, "chooses a primary");
  if (standing == nullptr ||
      !audit.expect(Rule::successor_by_rule, config.is_node(chosen.primary) && !standing->attempt.chosen,
                    "chooses {}, but has already chosen a primary in this epoch", chosen))
    return;
  reference::Attempt& attempt = standing->attempt;
  const bool stays = chosen.primary == attempt.basis.primary;
  if (!stays) {
    audit.expect(Rule::fences_first, reference::next_move(attempt, config, true) == Move::choose,
                 "chooses {} as primary for epoch {} without confirmation that {} {}", chosen.primary, chosen.epoch,
                 attempt.basis.primary,
                 attempt.planned && !attempt.handed ? "has handed over" : "is fenced for that epoch");
    audit.expect_in_time(Rule::waits_its_time, attempt.planned || is_blocked(audit, watch) != Truth::yes,
                         "chooses {} as primary too soon after the previous failover (option `recovery_block`)",
                         chosen.primary);
    const bool over = is_lease_over(audit, *standing) != Truth::no;
    audit.expect_in_time(Rule::fences_first, reference::next_move(attempt, config, over) == Move::choose,
                         "chooses {} as primary for epoch {} only {} after it was elected coordinator, while the lease "
                         "of {} may still be valid",
                         chosen.primary, chosen.epoch, audit.step.now - standing->elected, attempt.basis.primary);
  }
  if (attempt.planned) {
    audit.expect(Rule::successor_by_rule, stays || has(standing->heirs, chosen.primary),
                 "chooses {} as primary, but {} has handed over to a different node", chosen.primary,
                 attempt.basis.primary);
  } else {
    const bool in_sync = audit.options.replication == Replication::async || has(attempt.basis.in_sync, chosen.primary);
    audit.expect(Rule::successor_by_rule, in_sync && signs_[chosen.primary.value].beat.whole,
                 "chooses {} as primary, which may be missing data according to the newest configuration that its "
                 "voters reported, {}",
                 chosen.primary, attempt.basis);
    audit.expect_in_time(Rule::successor_by_rule, lives(audit, chosen.primary) != Truth::no,
                         "chooses {} as primary, but has received no heartbeat from it for {}", chosen.primary,
                         audit.step.now - signs_[chosen.primary.value].heard);
  }
  std::vector<NodeId> fit;
  std::vector<NodeId> silent;
  bool clear = true;
  for (const NodeId node : attempt.basis.in_sync) {
    const Truth alive = lives(audit, node);
    clear = clear && alive != Truth::perhaps;
    if (alive == Truth::no) silent.push_back(node);
    if (alive == Truth::yes && signs_[node.value].beat.whole) fit.push_back(node);
  }
  ShardConfig due = reference::successor(attempt, chosen.primary, fit, silent, audit.options);
  if (!clear) due.in_sync = chosen.in_sync;
  audit.expect_in_time(Rule::successor_by_rule, chosen == due,
                       "chooses the configuration {}, but its voters reported {}, so the next configuration must be {}",
                       chosen, attempt.basis, due);
  attempt.chosen = chosen;
  standing->awaited = lsn;
  standing->since = audit.step.now;
}

/// Checks messages that only a candidate or a coordinator sends.
void MonitorAudit::judge_order(Audit& audit, const Send& send) {
  const Config& config = audit.config;
  const Message& message = send.message;
  if (const auto* ask = message.as<AskVote>()) {
    const reference::View& view = watches_[ask->shard].view;
    audit.expect(Rule::votes_by_promise, view.promised == ask->epoch && view.voted_for == audit.step.node,
                 "requests votes in epoch {}, but according to its log has promised epoch {} to {}", ask->epoch,
                 view.promised, view.voted_for);
  } else if (const auto* order = message.as<HandOver>()) {
    Standing* const standing =
        working(audit, watches_[config.shard_of[send.to.value]], order->epoch, "requests a handover");
    if (standing == nullptr) return;
    audit.expect(Rule::stands_with_cause, has(standing->heirs, order->to) && send.to == standing->attempt.basis.primary,
                 "asks {} to hand over to {}, but was not elected coordinator for that handover", send.to, order->to);
    standing->heirs = {order->to};
    standing->attempt.asked = true;
    standing->since = audit.step.now;
  } else if (const auto* fence = message.as<FenceOrder>()) {
    Standing* const standing =
        working(audit, watches_[config.shard_of[fence->of.value]], fence->epoch, "requests fencing");
    if (standing == nullptr) return;
    reference::Attempt& attempt = standing->attempt;
    audit.expect(Rule::fences_first,
                 fence->of == attempt.basis.primary && send.to == config.controller_of[fence->of.value] &&
                     attempt.planned == attempt.handed,
                 "asks {} to fence {}, which does not fit the newest configuration that its voters reported, {}",
                 send.to, fence->of, attempt.basis);
    attempt.ordered = true;
    ++standing->orders;
    audit.expect(Rule::failover_goes_on, standing->orders <= audit.options.fence_attempts,
                 "asks {} times to fence {} instead of giving up (option `fence_attempts`)", standing->orders,
                 fence->of);
    standing->since = audit.step.now;
  } else {
    const auto* promote = message.as<Promote>();
    const auto* configure = message.as<Configure>();
    if (promote == nullptr && configure == nullptr) return;
    const ShardConfig& sent = promote != nullptr ? promote->config : configure->config;
    if (promote != nullptr)
      audit.expect(Rule::successor_by_rule, send.to == sent.primary,
                   "promotes {}, but the configuration that it sends names another primary: {}", send.to, sent);
    if (config.log != nullptr) return judge_told(audit, sent);  // the Raft leader announces decisions
    Standing* const standing =
        working(audit, watches_[sent.shard], sent.epoch, promote != nullptr ? "promotes" : "proposes a configuration");
    if (standing == nullptr) return;
    reference::Attempt& attempt = standing->attempt;
    audit.expect(Rule::agrees_by_promise, attempt.chosen == sent, "sends {} without having logged it", sent);
    if (promote == nullptr) return;
    audit.expect(Rule::majority_first, attempt.consents.size() >= config.votes_needed(),
                 "promotes {} in epoch {}, but only {} monitors have that configuration on disk", send.to, sent.epoch,
                 attempt.consents.size());
    attempt.promoted = true;
    standing->since = audit.step.now;
  }
}

/// An unanswered fence request is retried as often as allowed. A primary that does not hand over stays primary.
void MonitorAudit::judge_waiting(Audit& audit, Standing& standing, bool looks) const {
  const Options& options = audit.options;
  const reference::Attempt& attempt = standing.attempt;
  const bool fences = attempt.ordered && !attempt.shut;
  if (!fences && (!attempt.asked || attempt.handed)) return;
  const Truth overdue = audit.passed(fences ? options.fence_timeout : options.failover_timeout, standing.since);
  if (overdue == Truth::no) return;
  standing.sure =
      fences ? standing.orders < options.fence_attempts : is_fit(audit, attempt.basis.primary) == Truth::yes;
  audit.expect_in_time(Rule::failover_goes_on, !standing.sure || !looks || overdue != Truth::yes,
                       "has waited {} for {}, but takes no action", audit.step.now - standing.since,
                       fences ? "a fencing report" : "a handover");
}

/// At the end of a step, a coordinator must have nothing left to do but wait.
void MonitorAudit::judge_progress(Audit& audit, Watch& watch, bool looks) const {
  const Config& config = audit.config;
  Standing& standing = *watch.standing;
  const reference::Attempt& attempt = standing.attempt;
  watch.worked = standing.since;
  if (attempt.elected && standing.outdated) {
    audit.expect_in_time(Rule::agrees_by_promise, !standing.sure || !is_newer(attempt.basis, watch.view.config),
                         "learns of the newer configuration {} from the monitors that voted for it, but keeps {}",
                         attempt.basis, watch.view.config);
    standing.sure = false;
  }
  if (looks && attempt.promoted && serves(attempt.chosen->primary, attempt.epoch)) return watch.standing.reset();
  if (standing.sure && !attempt.chosen) judge_waiting(audit, standing, looks);
  if (!standing.sure) return;
  const Truth over = is_lease_over(audit, standing);
  if (!attempt.planned && reference::next_move(attempt, config, over != Truth::no) == Move::choose) {
    // It gives up if it has nobody to choose.
    standing.sure = std::ranges::any_of(config.members[attempt.basis.shard], [&](NodeId node) {
      const bool eligible = is_blocked(audit, watch) == Truth::no && config.options_of(node).priority > 0 &&
                            (audit.options.replication == Replication::async || has(attempt.basis.in_sync, node));
      return (eligible || node == attempt.basis.primary) && is_fit(audit, node) == Truth::yes;
    });
  }
  constexpr std::array words{"wait", "request the handover", "request fencing", "choose a primary", "promote"};
  const Move move = reference::next_move(attempt, config, looks && over == Truth::yes);
  audit.expect_in_time(Rule::failover_goes_on, move == Move::wait || !standing.sure,
                       "is the coordinator of epoch {} and has nothing left to wait for, but does not {}",
                       attempt.epoch, words.at(static_cast<std::size_t>(move)));
}

}  // namespace orrery::failover
