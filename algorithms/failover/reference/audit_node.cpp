// The main flow of a node's conformance check: which epoch it follows or leads, whether it has authority, and what its
// heartbeats report.
#include "algorithms/failover/reference/audit_node.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "algorithms/failover/protocol/node.hpp"
#include "algorithms/process/seen_by_claims.hpp"

namespace orrery::failover {

NodeAudit::Deeds NodeAudit::deeds_of(const Step& step) {
  Deeds deeds;
  for (const Effect& effect : step.effects) {
    if (const auto* send = std::get_if<Send>(&effect)) {
      const Message& message = send->message;
      if (message.as<Ship>() != nullptr) {
        ++deeds.ships;
      } else if (message.as<NodeBeat>() != nullptr) {
        deeds.beat = send;
        ++deeds.beats;
      } else if (message.as<ShipReply>() != nullptr) {
        deeds.reply = send;
      } else if (message.as<Configure>() != nullptr) {
        deeds.proposal = send;
        ++deeds.proposals;
      } else if (message.as<HandedOver>() != nullptr) {
        deeds.handed = send;
      } else if (const Answer* answer = answer_in(message)) {
        deeds.answer = answer;
        ++deeds.answers;
      }
    } else if (const auto* timer = std::get_if<SetTimer>(&effect)) {
      deeds.timers |= 1U << timer->timer.value % 32;
    } else if (const auto* append = std::get_if<Append>(&effect)) {
      if (append->record.as<EntryLogged>() != nullptr) ++deeds.entries;
      if (const auto* seen = append->record.as<EpochSeen>()) deeds.seen = seen;
      if (const auto* label = append->record.as<DiskLabel>()) deeds.label = label;
      if (const auto* cut = append->record.as<LogCut>()) deeds.cut = cut;
    }
  }
  return deeds;
}

void NodeAudit::judge(Audit& audit) {
  const Step& step = audit.step;
  const Deeds deeds = deeds_of(step);
  if (deeds.beat != nullptr) {
    const Duration sent = deeds.beat->message.as<NodeBeat>()->sent;
    if (step.kind != EventKind::start) audit.tick(sent - beat_.sent);
    beat_.sent = sent;
  }
  if (!audit.follows()) return;
  Duties duties;
  if (step.kind == EventKind::start) replay(audit);
  const EpochSeen before = node_.seen;
  duties.settled_before = node_.settled;
  if (step.kind == EventKind::start) boot(audit, deeds, duties);
  if (step.kind == EventKind::deliver) hear(audit, duties);
  if (step.kind == EventKind::durable) {
    while (node_.durable < node_.last() && lsns_[node_.durable.value] <= audit.audit_state().durable) ++node_.durable;
    duties.settles = true;
  }
  // We cannot see which timer fired. One that has no other effect may have completed a promotion.
  if (step.kind == EventKind::timer && caught_up_ == Truth::no) caught_up_ = Truth::perhaps;
  judge_epoch(audit, deeds, before);
  if (duties.leads) {
    judge_entries(audit, std::array{Entry{node_.seen.epoch, {}}}, Rule::promoted_once);
    promotion_ = Lsn{audit.audit_state().journal.size()} - 1;
  }
  authority_ = authority(audit);
  const std::optional<Owed> at_once = take_request(audit, deeds, duties);
  if (const auto* ship = delivered<Ship>(step))
    judge_taking(audit, deeds, *ship);
  else if (deeds.entries > 0 || deeds.cut != nullptr)
    audit.expect(Rule::logged_once, duties.leads || duties.logs,
                 "changes its log without having a new write to append");
  if (step.kind == EventKind::timer && deeds.sets(Node::ship_timer)) duties.ships = true;
  if (!audit.follows()) return;
  if (deeds.beat != nullptr) judge_heartbeat(audit, deeds, duties);
  judge_timers(audit, deeds, duties);
  if (!node_.leads && deeds.answers + deeds.ships + deeds.proposals == 0 && deeds.handed == nullptr && !at_once &&
      owed_.empty())
    return;
  audit.expect_in_time(Rule::serves_with_authority, authority_ != Truth::yes || beat_.serving,
                       "meets all conditions to serve as primary of epoch {}, but does not take over",
                       node_.seen.epoch);
  if (deeds.beat != nullptr || deeds.proposal != nullptr) judge_in_sync(audit, deeds);
  if (duties.settles && node_.leads) node_.settled = reference::settled(node_, audit.options);
  if (deeds.ships > 0 || deeds.beat != nullptr || duties.ships || duties.ships_to != no_node)
    judge_shipping(audit, duties);
  if (deeds.answers > 0 || at_once || !owed_.empty()) judge_answers(audit, deeds, at_once, before.epoch);
  if (yielding_ || deeds.handed != nullptr) judge_hand_over(audit, deeds, duties);
}

/// After a boot, a node knows only what is in its log.
void NodeAudit::replay(const Audit& audit) {
  const NodeAudit before = std::exchange(*this, {});
  beat_.boot = before.beat_.boot;
  born_ = before.born_;
  node_.self = audit.step.node;
  shard_ = audit.config.shard_of[node_.self.value];
  const AuditState& audit_state = audit.audit_state();
  for (Lsn lsn{1}; lsn <= audit_state.survived; ++lsn) {
    const Message& record = audit_state.journal[lsn.value - 1];
    keep(record, lsn);
    if (const auto* logged = record.as<EntryLogged>()) node_.settled = std::max(node_.settled, logged->settled);
  }
  node_.settled = std::min(node_.settled, node_.last());
  node_.durable = node_.last();
}

void NodeAudit::boot(Audit& audit, const Deeds& deeds, Duties& duties) {
  if (node_.label.disk == DiskId{}) {
    const bool told = deeds.label != nullptr && !deeds.label->whole && deeds.label->disk > founding_disk;
    if (audit.expect(Rule::whole_when_caught_up, told,
                     "finds its disk empty, but does not record that the disk is new and lacks data"))
      node_.label = *deeds.label;  // NOLINT(*.NonNullParamChecker)
  } else if (node_.seen.epoch == Epoch{} && node_.label.whole) {
    const ShardConfig first = audit.config.first_config(shard_);
    if (first.primary == node_.self)
      lead(audit, first, duties);
    else
      follow({first.epoch, first.primary});
  }
  if (!audit.expect(Rule::heartbeat_true, deeds.beat != nullptr, "boots, but sends no heartbeat to any monitor"))
    return;
  const Duration life = deeds.beat->message.as<NodeBeat>()->boot;  // NOLINT(*.CallAndMessage)
  audit.expect(Rule::heartbeat_true, life != beat_.boot || audit.step.now == born_,
               "boots, but its heartbeat identifies its previous incarnation");
  beat_.boot = life;
  born_ = audit.step.now;
}

void NodeAudit::hear(Audit& audit, Duties& duties) {
  const Step& step = audit.step;
  const Config& config = audit.config;
  if (const auto news = reference::news_in(node_, step.from, *step.message)) follow(*news);
  const bool has_led = !node_.leads && !node_.fenced && node_.seen.promoted == node_.seen.epoch;
  if (const auto* reply = delivered<ShipReply>(step)) {
    if (has_led) audit.reach(Rule::mail_for_last_life, reply->epoch == node_.seen.epoch);
    hear_reply(audit, *reply, duties);
  } else if (const auto* ack = delivered<BeatAck>(step)) {
    if (ack->granted != node_.seen.epoch || ack->granted == Epoch{}) return;
    if (has_led) audit.reach(Rule::mail_for_last_life, true);
    if (!node_.leads) return;
    Duration& confirmed = confirmed_[config.monitor_rank(step.from)];
    confirmed = std::max(confirmed, audit.audit_state().clock.ticked() - (beat_.sent - ack->sent));
    if (audit.options.fencing == Fencing::lease) lease_begin_ = reference::lease_begin(confirmed_);
  } else if (const auto* promote = delivered<Promote>(step)) {
    audit.reach(Rule::promotion_repeated, promote->config.epoch == node_.seen.promoted);
    if (reference::is_promoted_by(node_, *promote)) lead(audit, promote->config, duties);
  } else if (const auto* consent = delivered<Configured>(step)) {
    if (!node_.leads || !node_.proposed || consent->epoch != node_.proposed->epoch ||
        consent->version != node_.proposed->version)
      return;
    add_to(consents_, step.from);
    if (consents_.size() < config.consents_needed()) return;
    node_.config = *std::exchange(node_.proposed, std::nullopt);
    duties.settles = true;
  } else if (const auto* order = delivered<HandOver>(step)) {
    if (!node_.leads || !beat_.serving || order->epoch <= node_.seen.epoch) return;
    yielding_ = {*order, step.from, step.now, !yielding_ && authority(audit) == Truth::yes};
    duties.ships = yielding_->sure;
  } else if (const auto* off = delivered<PowerOff>(step); off != nullptr && off->epoch > node_.seen.epoch) {
    node_.leads = false;
    node_.fenced = true;
    yielding_.reset();
    queue_.clear();
  }
}

void NodeAudit::lead(const Audit& audit, const ShardConfig& config, Duties& duties) {
  follow({config.epoch, node_.self});
  node_.seen.promoted = config.epoch;
  node_.leads = true;
  node_.fenced = false;
  node_.config = config;
  node_.proposed.reset();
  node_.replicas.clear();
  for (const NodeId member : audit.config.members[shard_])
    if (member != node_.self) node_.replicas.push_back({member, {}, node_.last() + 1});
  lags_.assign(node_.replicas.size(), {audit.step.now, node_.last()});
  confirmed_.assign(audit.config.cast.monitors.size(), Duration::min());
  lease_begin_ = Duration::min();
  const bool resumes = audit.options.resume_on_restart && config.reign < config.epoch;
  caught_up_ = reference::truth(audit.options.promotion == Spread::fixed(Duration(0)) ||
                                audit.step.kind == EventKind::start || resumes);
  duties.leads = duties.ships = true;
}

void NodeAudit::follow(const reference::News& news) {
  if (news.epoch > node_.seen.epoch) {
    node_.seen.epoch = news.epoch;
    node_.leads = node_.fenced = false;
    yielding_.reset();
  }
  node_.primary = news.primary;
}

void NodeAudit::judge_epoch(Audit& audit, const Deeds& deeds, const EpochSeen& before) {
  EpochSeen due = node_.seen;
  if (deeds.handed != nullptr) due.epoch = deeds.handed->message.as<HandedOver>()->epoch;
  if (deeds.seen == nullptr && due == before) return;
  const EpochSeen& written = deeds.seen != nullptr ? *deeds.seen : before;
  if (const auto* promote = delivered<Promote>(audit.step); promote != nullptr && due == before)
    audit.expect(Rule::promoted_once, false,
                 "accepts a promotion to primary of epoch {}, although it follows epoch {}, was last promoted in epoch "
                 "{}, and its disk is {}",
                 promote->config.epoch, before.epoch, before.promoted, node_.label.whole ? "complete" : "incomplete");
  audit.expect(Rule::promoted_once, written.promoted == due.promoted,
               "was last promoted in epoch {}, but its log says epoch {}", due.promoted, written.promoted);
  audit.expect(Rule::newest_epoch_followed, written.epoch == due.epoch,
               "must follow epoch {}, but its log says epoch {}", due.epoch, written.epoch);
}

Truth NodeAudit::authority(const Audit& audit) const {
  if (!node_.leads || promotion_ > audit.audit_state().durable) return Truth::no;
  if (audit.options.fencing != Fencing::lease) return caught_up_;
  if (lease_begin_ == Duration::min()) return Truth::no;
  return std::min(caught_up_, reference::opposite(audit.passed(audit.options.lease, lease_begin_)));
}

std::string_view NodeAudit::why_no_authority(const Audit& audit) const {
  if (!node_.leads) return node_.fenced ? "it is fenced" : "it is not the primary of its epoch";
  if (promotion_ > audit.audit_state().durable) return "its promotion is not on disk";
  if (caught_up_ == Truth::no) return "it has not caught up";
  return lease_begin_ == Duration::min() ? "no majority has granted it a lease" : "its lease has expired";
}

void NodeAudit::judge_heartbeat(Audit& audit, const Deeds& deeds, Duties& duties) {
  const Step& step = audit.step;
  const NodeBeat& beat = *deeds.beat->message.as<NodeBeat>();
  audit.expect(Rule::heartbeat_true, deeds.beats == audit.config.cast.monitors.size(),
               "sends its heartbeat to {} of {} monitors", deeds.beats, audit.config.cast.monitors.size());
  const NodeBeat due{beat.sent,     beat_.boot,       node_.seen.epoch,
                     node_.leads,   beat.serving,     node_.epoch_at(node_.last()),
                     node_.durable, node_.label.whole};
  audit.expect(Rule::heartbeat_true, beat == due, "reports {}, but the correct heartbeat is {}", beat, due);
  // A heartbeat may come before the timer that ends the lease.
  const bool unaware = authority_ == Truth::no && beat.serving && beat_.serving && node_.leads && audit.is_behind();
  audit.expect_in_time(Rule::serves_with_authority, !beat.serving || authority_ != Truth::no || unaware,
                       "reports that it is serving, but {}", why_no_authority(audit));
  if (beat.serving) {
    caught_up_ = Truth::yes;
    duties.settles = duties.settles || !beat_.serving || step.kind != EventKind::timer;  // it takes over
  }
  beat_ = beat;
}

void NodeAudit::judge_timers(Audit& audit, const Deeds& deeds, const Duties& duties) {
  const Step& step = audit.step;
  const Options& options = audit.options;
  if (deeds.beat != nullptr)
    audit.expect(Rule::timers_set, deeds.sets(Node::beat_timer), "sets no timer for its next heartbeat");
  if (duties.leads && caught_up_ == Truth::no)
    audit.expect(Rule::timers_set, deeds.sets(Node::promotion_timer), "is promoted, but does not start to catch up");
  if (deeds.sets(Node::ship_timer)) {
    round_ = step.now;
  } else if (deeds.beat != nullptr && node_.leads && options.ship_every > Duration(0)) {
    const bool missed = duties.leads || (audit.passed(options.ship_every + options.heartbeat, round_) == Truth::yes &&
                                         !audit.is_behind());
    audit.expect_in_time(Rule::timers_set, !missed,
                         "is primary, but has set no timer for its next round of log shipping");
  }
  if (!deeds.sets(Node::beat_timer) && !deeds.sets(Node::ship_timer)) return;
  for (const Effect& effect : step.effects) {
    const auto* set = std::get_if<SetTimer>(&effect);
    if (set == nullptr || (set->timer != Node::beat_timer && set->timer != Node::ship_timer)) continue;
    const Duration period = set->timer == Node::beat_timer ? options.heartbeat : options.ship_every;
    audit.expect(Rule::timers_set, set->after == period, "sets a timer of {} for a period of {}", set->after, period);
  }
}

}  // namespace orrery::failover
