// Checks what every monitor must send to other monitors, nodes and clients. The expected reply is computed before the
// step's effects are read. Log records then update the reference model's view one at a time, each after it has been
// checked to have a valid cause.
#include "algorithms/failover/reference/audit_monitor.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/failover/protocol/monitor.hpp"
#include "algorithms/failover/protocol/products.hpp"
#include "algorithms/failover/protocol/registry.hpp"
#include "algorithms/process/seen_by_claims.hpp"
#include "algorithms/raft/records.hpp"

namespace orrery::failover {

void MonitorAudit::judge(Audit& audit, const std::vector<Cow<MonitorAudit>>& all) {
  const Step& step = audit.step;
  const Config& config = audit.config;
  all_ = &all;
  Sent sent;
  if (step.kind == EventKind::start) boot(audit);
  if (step.kind == EventKind::timer)
    for (const Effect& effect : step.effects) {
      const auto* set = std::get_if<SetTimer>(&effect);
      sent.ticks = sent.ticks || (set != nullptr && set->timer == Monitor::hello_timer);
      sent.watches = sent.watches || (set != nullptr && set->timer == Monitor::watch_timer);
    }
  if (sent.ticks) audit.tick(audit.options.heartbeat);
  if (sent.ticks && audit.options.is_sentinel()) follow_tilt(audit);
  if (!audit.follows()) {  // the other monitors' audits still read its log
    for (const Effect& effect : step.effects)
      if (const auto* append = std::get_if<Append>(&effect)) keep_ruling(config, append->record);
    return;
  }
  bool looks = sent.ticks || sent.watches;
  const Message reply = step.kind == EventKind::deliver ? hear(audit, looks) : Message();
  if (looks) looked_ = step.now;
  for (Watch& watch : watches_)
    if (watch.standing) hear_as_coordinator(audit, watch);
  for (const Effect& effect : step.effects) {
    if (const auto* send = std::get_if<Send>(&effect))
      judge_send(audit, *send, reply, sent);
    else if (const auto* append = std::get_if<Append>(&effect))
      judge_record(audit, *append, sent);
  }
  judge_duties(audit, reply, sent);
  for (Watch& watch : watches_) {
    if (looks) judge_look(audit, watch, sent);
    if (watch.vacant) look_for_quorum(audit, watch);
    if (watch.standing) judge_progress(audit, watch, looks);
    if (config.log == nullptr && (watch.vacant || watch.due)) judge_idling(audit, watch, looks);
  }
}

void MonitorAudit::boot(Audit& audit) {
  const Config& config = audit.config;
  const AuditState& audit_state = audit.audit_state();
  const Duration now = audit.step.now;
  lost_disk_ = lost_disk_ || audit_state.survived == Lsn{};
  voteless_ = config.log == nullptr && audit_state.survived == Lsn{};
  signs_.assign(config.shard_of.size(), {{}, now});
  looked_ = now;
  ticked_ = audit.step.inputs.wall;
  tilted_.reset();
  log_ = {};
  watches_.assign(config.members.size(), {});
  for (Shard shard = 0; shard < watches_.size(); ++shard) {
    Watch& watch = watches_[shard];
    watch.view.config = watch.logged = config.first_config(shard);
    watch.view.promised = watch.announced = watch.logged.epoch;
    watch.seen = watch.first_unfit = now;
    watch.served = {now, now};
    watch.reports.resize(config.cast.monitors.size());
    if (config.log == nullptr && audit_state.survived > Lsn{1}) watch.spared = now;
    if (!audit.options.is_product()) watch.voted = watch.spared;
  }
  for (std::size_t i = 0; i < audit_state.survived.value; ++i) {
    const Message& record = audit_state.journal[i];
    keep_ruling(config, record);
    if (const auto* label = record.as<DiskLabel>()) voteless_ = !label->whole;
    const auto* promise = record.as<Promised>();
    const auto* agreed = record.as<ConfigAgreed>();
    if (promise == nullptr && agreed == nullptr) continue;
    Watch& watch = watches_[promise != nullptr ? promise->shard : agreed->config.shard];
    watch.view = reference::after_record(watch.view, record);
    watch.logged = watch.view.config;
    if (agreed != nullptr && agreed->config.epoch > Epoch{1}) watch.failed_over = {now, now};  // as far as it knows
  }
}

/// The clock is not steady at such a tick, so the period is counted from the next one.
void MonitorAudit::follow_tilt(const Audit& audit) {
  const Duration elapsed = audit.step.inputs.wall - std::exchange(ticked_, audit.step.inputs.wall);
  if (elapsed < Duration(0) || elapsed - audit.options.heartbeat > sentinel::tilt_trigger)
    tilted_ = audit.step.now + audit.options.heartbeat;
}

/// Tracks the monitors' Raft log, if the record belongs to it.
void MonitorAudit::keep_ruling(const Config& config, const Message& record) {
  const auto carry_out = [&](const Message& command) -> std::optional<ShardConfig> {
    const auto* open = command.as<OpenEpoch>();
    const auto* wish = command.as<Configure>();
    if (open == nullptr && wish == nullptr) return std::nullopt;
    Watch& watch = watches_[open != nullptr ? open->shard : wish->config.shard];
    const reference::View after = reference::after_record({watch.logged, watch.view.promised}, command);
    watch.view.promised = after.promised;
    if (watch.standing && watch.standing->attempt.epoch < after.promised) watch.standing.reset();
    if (after.config == watch.logged) return std::nullopt;
    return watch.logged = after.config;
  };
  if (const auto* appended = record.as<raft::EntryAppended>()) {
    const auto* request = appended->entry.command.as<kv::Request>();
    const Message command = request != nullptr ? request->command : Message();
    log_.push_back({appended->entry.term.value, command, carry_out(command)});
  } else if (const auto* cut = record.as<raft::LogTruncated>()) {
    log_.truncate(std::min<std::size_t>(log_.size(), cut->from.value - 1));
    for (Watch& watch : watches_) {
      watch.logged = config.first_config(watch.logged.shard);
      watch.view.promised = watch.logged.epoch;
      watch.standing.reset();
    }
    for (std::size_t i = 0; i < log_.size(); ++i) (void)carry_out(log_[i].command);
  }
}

/// An entry is not committed until a majority has it. After a disk is lost, counting copies no longer proves anything.
bool MonitorAudit::is_held_by_majority(std::uint64_t index) const {
  std::size_t holders = 0;
  for (const Cow<MonitorAudit>& other : *all_) {
    if (other->lost_disk_) return true;
    holders += index <= other->log_.size() && other->log_[index - 1].term == log_[index - 1].term ? 1U : 0U;
  }
  return 2 * holders > all_->size();
}

/// Evidence against the primary of an older epoch does not apply to this one.
void MonitorAudit::adopt(const Audit& audit, Watch& watch, const ShardConfig& config) {
  if (config.epoch > watch.view.config.epoch) {
    watch.served = {audit.config.log != nullptr ? watch.seen : audit.step.now, audit.step.now};
    if (config.reign > watch.view.config.reign) watch.failed_over = watch.served;
    if (config.reign == config.epoch) watch.spared.reset();
    watch.vacant = false;
    watch.agreed = Truth::no;
    watch.due.reset();
    if (audit.options.is_product()) watch.voted.reset();
    if (watch.standing && !watch.standing->attempt.elected) watch.standing.reset();
  }
  watch.view.config = config;
  if (!watch.standing || config.epoch < watch.standing->attempt.epoch) return;
  const std::optional<ShardConfig>& chosen = watch.standing->attempt.chosen;
  if (!chosen || chosen->primary != config.primary) watch.standing.reset();
}

/// Returns the required reply, if it is already known. `looks`: the monitor must check its clock.
Message MonitorAudit::hear(Audit& audit, bool& looks) {
  const Step& step = audit.step;
  if (const auto* beat = delivered<NodeBeat>(step)) {
    Sign& sign = signs_[step.from.value];
    looks = std::pair(beat->boot, beat->sent) >= std::pair(sign.beat.boot, sign.beat.sent);
    if (beat->boot < sign.beat.boot) {  // its clock may have been set back
      looks = !step.effects.empty();
      const Truth is_stale = sign.beat == NodeBeat{} ? Truth::no : lives(audit, step.from);
      audit.expect_in_time(Rule::lease_by_promise, reference::fits(is_stale, !looks),
                           "{} a heartbeat from {} with an earlier boot time, {} after the last one that it accepted",
                           looks ? "accepts" : "ignores", step.from, step.now - sign.heard);
    }
    Watch& watch = watches_[audit.config.shard_of[step.from.value]];
    const bool has_restarted = looks && beat->boot != sign.beat.boot && !beat->leading;
    if (audit.options.is_product() && has_restarted && step.from == watch.view.config.primary) watch.voted.reset();
    if (looks) sign = {*beat, step.now};
  } else if (const auto* killed = delivered<NodeKilled>(step)) {
    Sign& sign = signs_[step.from.value];
    looks = killed->boot == sign.beat.boot && sign.beat != NodeBeat{};
    if (looks && audit.options.is_sentinel())
      sign.heard = std::min(sign.heard, step.now - audit.config.options_of(step.from).heartbeat);
  } else if (const auto* hello = delivered<Hello>(step)) {
    looks = true;
    const std::uint32_t rank = audit.config.monitor_rank(step.from);
    for (Watch& watch : watches_) watch.reports[rank] = {{}, step.now};
    for (const Vacancy& vacancy : hello->vacant) watches_[vacancy.shard].reports[rank] = {vacancy.epoch, step.now};
  } else if (const auto* ask = delivered<AskVote>(step); ask != nullptr && !voteless_) {
    watches_[ask->shard].spared = step.now;
    const reference::View& view = watches_[ask->shard].view;
    const bool granted = reference::grants_vote(view, step.from, *ask);
    return Message::of(Vote{ask->shard, ask->epoch, granted, granted ? ask->epoch : view.promised, view.config});
  } else if (const auto* wish = delivered<Configure>(step); wish != nullptr && !voteless_) {
    const ShardConfig& next = wish->config;
    const reference::View& view = watches_[next.shard].view;
    const bool has_it = next.epoch >= view.promised && next == view.config;
    if (audit.config.log == nullptr ? has_it || reference::accepts(view, next)
                                    : has_it && next == watches_[next.shard].logged)
      return Message::of(Configured{next.shard, next.epoch, next.version});
  }
  return {};
}

void MonitorAudit::judge_record(Audit& audit, const Append& append, Sent& sent) {
  const Step& step = audit.step;
  const auto others = static_cast<std::uint32_t>(audit.config.cast.monitors.size() - 1);
  if (const auto* promise = append.record.as<Promised>()) {
    Watch& watch = watches_[promise->shard];
    if (promise->voted_for == step.node) {
      judge_standing(audit, watch, promise->epoch, append.lsn);
      sent.to_canvass += others;
    } else {
      const auto* ask = delivered<AskVote>(step);
      const auto* vote = delivered<Vote>(step);
      const bool votes = ask != nullptr && !voteless_ && *promise == Promised{ask->shard, ask->epoch, step.from} &&
                         reference::grants_vote(watch.view, step.from, *ask);
      const bool catches_up = vote != nullptr && *promise == Promised{vote->shard, vote->promised, no_node} &&
                              vote->promised > watch.view.promised;
      audit.expect(Rule::votes_by_promise, votes || catches_up,
                   "promises epoch {} to {}, but has already promised epoch {} to {}{}", promise->epoch,
                   promise->voted_for, watch.view.promised, watch.view.voted_for,
                   voteless_ ? "; it has lost its disk" : "");
      if (votes) watch.voted = step.now;
      audit.reach(Rule::coordinator_outvoted,
                  watch.standing && watch.standing->attempt.elected && !watch.standing->attempt.chosen);
      watch.standing.reset();
    }
    watch.view = reference::after_record(watch.view, append.record);
  } else if (const auto* agreed = append.record.as<ConfigAgreed>()) {
    const ShardConfig& next = agreed->config;
    Watch& watch = watches_[next.shard];
    const auto* hello = delivered<Hello>(step);
    const auto* wish = delivered<Configure>(step);
    if (wish != nullptr && wish->config == next) {
      audit.expect(Rule::agrees_by_promise, reference::accepts(watch.view, next),
                   "accepts the configuration {}, although it has promised epoch {} and accepted {}", next,
                   watch.view.promised, watch.view.config);
    } else if ((hello != nullptr && std::ranges::find(hello->configs, next) != hello->configs.end()) ||
               (watch.standing && watch.standing->attempt.basis == next)) {
      audit.expect(Rule::agrees_by_promise, is_newer(next, watch.view.config),
                   "goes back from the configuration {} to the older {}", watch.view.config, next);
    } else {
      judge_choice(audit, watch, next, append.lsn);
      sent.to_canvass += others;
    }
    adopt(audit, watch, next);
    watch.view = reference::after_record(watch.view, append.record);
    watch.logged = next;
  } else if (const auto* label = append.record.as<DiskLabel>()) {
    audit.expect(Rule::votes_by_promise, !label->whole,
                 "has lost its disk, but marks the replacement disk as holding all of its data");
  } else {
    const auto* appended = append.record.as<raft::EntryAppended>();
    const auto* request = appended != nullptr ? appended->entry.command.as<kv::Request>() : nullptr;
    if (request != nullptr && delivered<raft::AppendEntries>(step) == nullptr) {  // it is the Raft leader
      const auto* wish = request->command.as<Configure>();
      if (const auto* open = request->command.as<OpenEpoch>())
        judge_standing(audit, watches_[open->shard], open->epoch, append.lsn);
      else if (wish != nullptr && (step.message == nullptr || *step.message != request->command))
        judge_choice(audit, watches_[wish->config.shard], wish->config, append.lsn);
    }
    keep_ruling(audit.config, append.record);
  }
}

void MonitorAudit::judge_send(Audit& audit, const Send& send, const Message& reply, Sent& sent) {
  const Message& message = send.message;
  const Step& step = audit.step;
  if (message.as<BeatAck>() != nullptr) {
    sent.reply = true;
    judge_ack(audit, send);
  } else if (const auto* hello = message.as<Hello>()) {
    if (sent.hellos++ % (audit.config.cast.monitors.size() - 1) == 0) judge_hello(audit, *hello);
  } else if (const auto* consent = message.as<Configured>(); consent != nullptr && audit.config.log != nullptr) {
    sent.reply = true;
    ShardConfig meant{consent->shard, consent->epoch, consent->version, no_node, {}, {}};
    for (std::size_t i = 0; i < log_.size(); ++i)
      if (const auto& each = log_[i].config;
          each && each->shard == meant.shard && !is_newer(*each, meant) && !is_newer(meant, *each))
        meant = *each;
    judge_told(audit, meant);
  } else if (consent != nullptr || message.as<Vote>() != nullptr) {
    sent.reply = true;
    const Watch& watch = watches_[consent != nullptr ? consent->shard : message.as<Vote>()->shard];
    audit.expect(consent != nullptr ? Rule::agrees_by_promise : Rule::votes_by_promise,
                 message == reply && send.to == step.from,
                 "sends {} {}; it has promised epoch {} to {} and accepted {}{}", send.to, message, watch.view.promised,
                 watch.view.voted_for, watch.view.config, voteless_ ? "; it has lost its disk" : "");
  } else if (const auto* lease = message.as<LeaseLeft>()) {
    check_lease_report(audit, *lease);
  } else if (const auto* announce = message.as<Announce>()) {
    ++sent.announcements;
    audit.expect(Rule::primary_announced,
                 audit.config.is_node(announce->primary) && serves(announce->primary, announce->epoch) &&
                     audit.config.shard_of[announce->primary.value] == announce->shard,
                 "announces {} as primary of epoch {} without having seen it serve", announce->primary,
                 announce->epoch);
    watches_[announce->shard].announced = announce->epoch;
  } else if (const auto* done = message.as<TransferDone>()) {
    sent.reply = true;
    const auto* order = delivered<TransferOrder>(step);
    if (!audit.expect(Rule::primary_announced,
                      order != nullptr && order->number == done->number && send.to == step.from,
                      "tells {} that request {} is complete, but has not received that request", send.to, done->number))
      return;
    const Watch& watch = watches_[audit.config.shard_of[order->to.value]];  // NOLINT(*.NullDereference)
    audit.expect(Rule::primary_announced,
                 serves(order->to, watch.view.config.epoch) || watch.logged != watch.view.config,
                 "tells {} that {} is primary without having seen that primary serve in epoch {}", send.to, order->to,
                 watch.view.config.epoch);
  } else if (message.as<AskVote>() != nullptr || message.as<Configure>() != nullptr) {
    ++sent.canvassed;
    judge_order(audit, send);
  } else if (message.as<Promote>() != nullptr || message.as<HandOver>() != nullptr ||
             message.as<FenceOrder>() != nullptr) {
    judge_order(audit, send);
  }
}

/// The monitor announces the configuration as being in effect. With Raft, that is how we learn that it was decided.
void MonitorAudit::judge_told(Audit& audit, const ShardConfig& config) {
  Watch& watch = watches_[config.shard];
  if (config != watch.view.config) {
    std::uint64_t index = log_.size();
    while (index > 0 && log_[index - 1].config != config) --index;
    if (!audit.expect(Rule::agrees_by_promise, index > 0 && is_newer(config, watch.view.config),
                      "reports {}, but according to its log has accepted {}", config, watch.logged))
      return;
    audit.expect(Rule::majority_first, is_held_by_majority(index),
                 "treats the configuration {} as decided, but no majority of the monitors has accepted it", config);
    adopt(audit, watch, config);
  }
  watch.seen = audit.step.now;
}

void MonitorAudit::judge_ack(Audit& audit, const Send& send) {
  const Step& step = audit.step;
  const BeatAck& ack = *send.message.as<BeatAck>();
  const auto* beat = delivered<NodeBeat>(step);
  const bool fresh = beat != nullptr && signs_[step.from.value].beat == *beat;
  if (!audit.expect(Rule::lease_by_promise,
                    fresh && send.to == step.from && ack.sent == beat->sent &&
                        ack.config.shard == audit.config.shard_of[step.from.value],
                    "sends {} {}, which does not acknowledge a new heartbeat", send.to, ack))
    return;
  judge_told(audit, ack.config);
  Watch& watch = watches_[ack.config.shard];
  if (step.from == ack.config.primary && serves(step.from, ack.config.epoch)) watch.served = {step.now, step.now};
  // With Raft, replication eventually restores a lost vote.
  const Truth votes = audit.config.log == nullptr ? reference::truth(!voteless_)
                      : !lost_disk_               ? Truth::yes
                      : log_.empty()              ? Truth::no
                                                  : Truth::perhaps;
  // NOLINTNEXTLINE(*.NonNullParamChecker)
  const Truth renews = std::min(votes, reference::truth(reference::renews_lease(watch.view, step.from, *beat)));
  audit.expect(Rule::lease_by_promise,
               ack.granted == Epoch{} ? renews != Truth::yes : renews != Truth::no && ack.granted == beat->epoch,
               "{} the lease of {} in epoch {}; it has promised epoch {} and accepted {}{}",
               ack.granted == Epoch{} ? "does not renew" : "renews", step.from, beat->epoch, watch.view.promised,
               watch.view.config, votes == Truth::no ? "; it has lost its disk" : "");
}

void MonitorAudit::judge_hello(Audit& audit, const Hello& hello) {
  audit.expect(Rule::agrees_by_promise, hello.configs.size() == watches_.size(),
               "reports only {} of {} shards to the other monitors", hello.configs.size(), watches_.size());
  for (const ShardConfig& config : hello.configs) {
    judge_told(audit, config);
    Watch& watch = watches_[config.shard];
    const auto vacancy = std::ranges::find(hello.vacant, config.shard, &Vacancy::shard);
    const bool vacant = vacancy != hello.vacant.end();
    if (vacant && !watch.vacant)
      audit.expect_in_time(Rule::vacancy_told, vacancy->epoch == config.epoch && is_vacant(audit, watch) != Truth::no,
                           "reports the primary of epoch {} as down, but heard from {}, primary of epoch {}, {} ago",
                           vacancy->epoch, config.primary, config.epoch,
                           audit.step.now - signs_[config.primary.value].heard);
    watch.vacant = vacant;
    if (!vacant) watch.agreed = Truth::no;
  }
}

/// Checks for actions that the event required and the step did not take.
void MonitorAudit::judge_duties(Audit& audit, const Message& reply, const Sent& sent) {
  const Step& step = audit.step;
  const Config& config = audit.config;
  if (sent.to_canvass > 0)
    audit.expect(Rule::failover_goes_on, sent.canvassed >= sent.to_canvass,
                 "sends its request to only {} of {} monitors", sent.canvassed, sent.to_canvass);
  if (sent.ticks)
    audit.expect(Rule::vacancy_told, sent.hellos + 1 >= config.cast.monitors.size(),
                 "sends its periodic status message (Hello) to the wrong number of monitors, {}", sent.hellos);
  else if (const Duration last = std::max(audit.audit_state().clock.ticked(), audit.audit_state().disturbed);
           step.now - last > 10 * audit.options.heartbeat)
    audit.expect(Rule::timers_set, audit.is_behind(),
                 "has set no timer for its next periodic status message (Hello) since {}", last);
  if (step.kind != EventKind::deliver) return;
  if (const auto* beat = delivered<NodeBeat>(step)) {
    audit.expect(Rule::lease_by_promise, sent.reply || signs_[step.from.value].beat != *beat,
                 "does not acknowledge a new heartbeat from {}", step.from);
  } else if (const auto* hello = delivered<Hello>(step); hello != nullptr && config.log == nullptr) {
    for (const ShardConfig& told : hello->configs)
      audit.expect(Rule::agrees_by_promise, !is_newer(told, watches_[told.shard].view.config),
                   "learns of the newer configuration {}, but keeps {}", told, watches_[told.shard].view.config);
  } else if (const auto* vote = reply.as<Vote>()) {
    audit.expect(Rule::votes_by_promise, sent.reply, "does not send {} {}", step.from, reply);
    audit.expect(Rule::votes_by_promise, watches_[vote->shard].view.promised == vote->promised,
                 "votes for {} in epoch {}, but does not log the vote", step.from, vote->epoch);
  } else if (const auto* wish = delivered<Configure>(step); wish != nullptr && !reply.empty()) {
    audit.expect(Rule::agrees_by_promise, sent.reply, "does not tell {} that it accepts {}", step.from, wish->config);
    audit.expect(Rule::agrees_by_promise, !is_newer(wish->config, watches_[wish->config.shard].view.config),
                 "accepts {}, but does not log it", wish->config);
  } else if (const auto* order = delivered<TransferOrder>(step)) {
    const Watch& watch = watches_[config.shard_of[order->to.value]];
    const bool is_so = !watch.standing && watch.logged == watch.view.config && watch.logged.primary == order->to &&
                       serves(order->to, watch.logged.epoch) && lives(audit, order->to) == Truth::yes;
    audit.expect_in_time(Rule::primary_announced, sent.reply || !is_so, "does not tell {} that {} is primary",
                         step.from, order->to);
  }
}

/// After checking its clock, the monitor must have reported its view.
void MonitorAudit::judge_look(Audit& audit, Watch& watch, const Sent& sent) {
  const Config& config = audit.config;
  const ShardConfig& known = watch.view.config;
  // It may use a newer configuration than we have observed, or may have adopted this one after the clock check.
  if (is_newer(watch.logged, known)) return;
  const Truth vacant = is_vacant(audit, watch);
  if (config.cast.monitors.size() == 1) watch.vacant = vacant != Truth::no;  // no one to notify
  const bool just_adopted = watch.served.latest == audit.step.now && !serves(known.primary, known.epoch);
  audit.expect_in_time(Rule::vacancy_told, reference::fits(vacant, watch.vacant) || just_adopted,
                       "considers the primary role of epoch {} {}; it last heard from the primary {} {} ago, and last "
                       "saw it serve {} ago",
                       known.epoch, watch.vacant ? "vacant" : "not vacant", known.primary,
                       audit.step.now - signs_[known.primary.value].heard, audit.step.now - watch.served.latest);
  if (audit.options.failback == Failback::automatic && !watch.vacant &&
      !may_inherit(audit, watch, config.members[known.shard].front()))
    watch.first_unfit = audit.step.now;
  if (config.cast.clients.empty() || (watch.announced >= known.epoch && sent.announcements == 0)) return;
  audit.expect(Rule::primary_announced,
               sent.announcements % config.cast.clients.size() == 0 &&
                   (watch.announced >= known.epoch || !serves(known.primary, known.epoch)),
               "sees {} serve in epoch {}, but notifies {} of {} clients", known.primary, known.epoch,
               sent.announcements, config.cast.clients.size());
}

Truth MonitorAudit::passed(const Audit& audit, Duration span, const Between& since) {
  const Truth at_most = audit.passed(span, since.earliest);
  return at_most != Truth::yes || audit.passed(span, since.latest) == Truth::yes ? at_most : Truth::perhaps;
}

/// A monitor's view dates from its last clock check.
Truth MonitorAudit::lives(const Audit& audit, NodeId node) const {
  const Duration patience = audit.options.suspect_after;
  const Duration heard = signs_[node.value].heard;
  if (audit.passed(patience, heard) == Truth::no) return Truth::yes;
  return audit.audit_state().clock.passed(patience, heard, looked_) == Truth::yes ? Truth::no : Truth::perhaps;
}

bool MonitorAudit::may_resume(const Audit& audit, const Watch& watch) const {
  const NodeBeat& beat = signs_[watch.view.config.primary.value].beat;
  return audit.options.resume_on_restart && !beat.leading && beat.epoch == watch.view.config.epoch;
}

/// A shard is vacant if its primary is silent, or alive but not serving. A primary that is still taking over gets one
/// more failover timeout.
Truth MonitorAudit::is_vacant(const Audit& audit, const Watch& watch) const {
  const Options& options = audit.options;
  const Sign& primary = signs_[watch.view.config.primary.value];
  if (may_resume(audit, watch)) return Truth::yes;
  const bool at_it = primary.beat.leading && primary.beat.epoch == watch.view.config.epoch;
  const Duration patience = options.dead_after + (at_it ? options.failover_timeout : Duration(0));
  const Truth failed = std::max(passed(audit, patience, watch.served), audit.passed(options.dead_after, primary.heard));
  const bool may_be_tilted = tilted_ && audit.passed(sentinel::tilt_period, *tilted_) != Truth::yes;
  return may_be_tilted ? std::min(failed, Truth::perhaps) : failed;
}

}  // namespace orrery::failover
