// Checks a node's log: what a replica accepts, what a primary ships, its in-sync set, and when it hands over.
#include <algorithm>
#include <span>
#include <utility>

#include "algorithms/failover/reference/audit_node.hpp"
#include "algorithms/process/seen_by_claims.hpp"

namespace orrery::failover {

void NodeAudit::keep(const Message& record, Lsn lsn) {
  if (const auto* logged = record.as<EntryLogged>()) {
    node_.log.push_back(logged->entry);
    lsns_.push_back(lsn);
  } else if (const auto* cut = record.as<LogCut>()) {
    const Index kept = std::min(node_.last(), cut->from - 1);
    node_.log.truncate(kept.value);
    lsns_.truncate(kept.value);
    node_.durable = std::min(node_.durable, kept);
    if (applied_ <= kept) return;
    store_ = {};
    applied_ = {};
  } else if (const auto* seen = record.as<EpochSeen>()) {
    node_.seen = *seen;
  } else if (const auto* label = record.as<DiskLabel>()) {
    node_.label = *label;
  }
}

/// The step appends these entries, and no others.
void NodeAudit::judge_entries(Audit& audit, std::span<const Entry> due, Rule rule) {
  for (const Effect& effect : audit.step.effects) {
    const auto* append = std::get_if<Append>(&effect);
    const auto* logged = append != nullptr ? append->record.as<EntryLogged>() : nullptr;
    if (logged == nullptr) continue;
    const bool right = !due.empty() && logged->entry == due.front() && logged->index == node_.last() + 1 &&
                       logged->settled <= node_.settled;
    if (!audit.expect(rule, right,
                      "logs {}, which is not the expected record after entry {}, with {} entries committed",
                      append->record, node_.last(), node_.settled))
      return;
    keep(append->record, append->lsn);
    due = due.subspan(1);
  }
  if (!due.empty()) audit.expect(rule, false, "does not log {} after entry {}", due.front(), node_.last());
}

void NodeAudit::judge_taking(Audit& audit, const Deeds& deeds, const Ship& ship) {
  if (node_.leads && ship.epoch == node_.seen.epoch) return audit.lose_track();  // a bug in the sender
  const reference::Taking taking = reference::take(node_, ship);
  const Index kept = deeds.cut != nullptr ? deeds.cut->from - 1 : node_.last();
  if (!audit.expect(Rule::shipment_taken, kept == taking.kept,
                    "keeps {} of its {} entries, but {} do not conflict with what {} ships in epoch {}", kept,
                    node_.last(), taking.kept, audit.step.from, ship.epoch))
    return;
  if (deeds.cut != nullptr) keep(Message::of(*deeds.cut), {});
  node_.settled = std::min(node_.settled, kept);
  const std::uint64_t fresh = taking.ok && taking.index > kept ? taking.index - kept : 0;
  if (fresh > 0 || deeds.entries > 0) judge_entries(audit, std::span(ship.entries).last(fresh), Rule::shipment_taken);
  if (!audit.expect(Rule::shipment_taken, deeds.reply != nullptr && deeds.reply->to == audit.step.from,
                    "does not reply to the entries that {} ships in epoch {}", audit.step.from, ship.epoch))
    return;
  const ShipReply& reply = *deeds.reply->message.as<ShipReply>();  // NOLINT(*.CallAndMessage)
  // A replica that rejects entries may send the primary further back than necessary.
  const Index index = taking.ok ? taking.index : std::min(taking.index, reply.index);
  const ShipReply due{node_.seen.epoch, taking.ok, index, node_.label.disk, ship.disk};
  audit.expect(Rule::shipment_taken, reply == due, "replies {}, but the correct reply is {}", reply, due);
  if (taking.ok) node_.settled = std::max(node_.settled, std::min(ship.settled, taking.index));
  if (node_.label.whole && deeds.label == nullptr) return;
  const DiskLabel label{node_.label.disk, taking.ok && reference::is_whole_again(node_, ship, taking.index)};
  if (deeds.label != nullptr) node_.label = *deeds.label;
  audit.expect(Rule::whole_when_caught_up, node_.label == label,
               "marks its replacement disk as {}, although it has {} entries, and the primary {} has committed {} in "
               "epoch {} and ships to {} disk",
               node_.label.whole ? "complete" : "incomplete", node_.last(), audit.step.from, ship.settled, ship.epoch,
               ship.disk == label.disk ? "this" : "another");
}

void NodeAudit::hear_reply(const Audit& audit, const ShipReply& reply, Duties& duties) {
  const auto replica = std::ranges::find(node_.replicas, audit.step.from, &reference::Replica::node);
  if (replica == node_.replicas.end()) return;
  const auto after = reference::after_reply(node_, *replica, reply);
  if (!after) return;
  Lag& lag = lags_[static_cast<std::size_t>(replica - node_.replicas.begin())];
  if (after->disk != replica->disk) lag = {audit.step.now, node_.last()};
  *replica = *after;
  if (reply.ok && replica->match >= lag.mark) lag.since.reset();
  duties.settles = reply.ok;
  const bool is_heir = yielding_ && yielding_->sure && yielding_->order.to == replica->node;
  if (!replica->known || (reply.ok && (audit.options.ship_every == Duration(0) || is_heir)))
    duties.ships_to = replica->node;
}

/// A primary checks its replicas at each heartbeat.
void NodeAudit::judge_in_sync(Audit& audit, const Deeds& deeds) {
  const Options& options = audit.options;
  const bool looks = deeds.beat != nullptr && node_.leads && options.replication == Replication::sync;
  if (deeds.proposal != nullptr)
    audit.expect(Rule::in_sync_by_rule, looks && beat_.serving,
                 "proposes a new set of in-sync replicas while it is not serving as primary");
  if (!looks) return;
  std::vector<NodeId> lagging;
  NodeId misplaced = no_node;
  for (std::size_t i = 0; i < lags_.size(); ++i) {
    const reference::Replica& replica = node_.replicas[i];
    Lag& lag = lags_[i];
    if (replica.match < node_.last() && !lag.since) lag = {audit.step.now, node_.last()};
    const Truth lags = lag.since ? audit.passed(options.drop_after, *lag.since) : Truth::no;
    if (lags != Truth::no) lagging.push_back(replica.node);
    if (has(node_.config.in_sync, replica.node)
            ? lags == Truth::yes && node_.config.in_sync.size() > options.min_in_sync + 1
            : replica.known && replica.match >= node_.last())
      misplaced = replica.node;
  }
  if (!beat_.serving) return;
  if (deeds.proposal == nullptr) {
    if (node_.proposed)
      audit.expect(Rule::in_sync_by_rule, false, "stops proposing {}, which {} monitors have accepted", *node_.proposed,
                   consents_.size());
    audit.expect_in_time(Rule::in_sync_by_rule, misplaced == no_node, "does not change {}, in which {} {}",
                         node_.config, misplaced,
                         has(node_.config.in_sync, misplaced) ? "lags" : "is missing although it has caught up");
    return;
  }
  const ShardConfig& next = deeds.proposal->message.as<Configure>()->config;
  if (!node_.proposed) {
    audit.expect(Rule::in_sync_by_rule, reference::may_propose(node_, next, lagging, options),
                 "proposes {} after {}; {} replicas lag, and at least {} must remain", next, node_.config,
                 lagging.size(), options.min_in_sync);
    node_.proposed = next;
    consents_.clear();
  }
  audit.expect(Rule::in_sync_by_rule, next == *node_.proposed, "proposes {} while only {} monitors have accepted {}",
               next, consents_.size(), *node_.proposed);
  audit.expect(Rule::in_sync_by_rule, deeds.proposals + consents_.size() >= audit.config.cast.monitors.size(),
               "sends {} monitors its proposal {}, and only {} have accepted it", deeds.proposals, next,
               consents_.size());
}

void NodeAudit::judge_shipping(Audit& audit, const Duties& duties) {
  const std::vector<NodeId>& monitors = audit.config.cast.monitors;
  const auto lacks = [&](const reference::Replica& replica) { return !replica.known || replica.next <= node_.last(); };
  std::size_t owed = 0;
  const auto owe = [&](std::size_t place) { owed += std::exchange(lags_[place].unserved, true) ? 0U : 1U; };
  if (node_.leads && (duties.ships || duties.ships_to != no_node))
    for (std::size_t i = 0; i < lags_.size(); ++i)
      if ((duties.ships || node_.replicas[i].node == duties.ships_to) && lacks(node_.replicas[i])) owe(i);
  for (const Effect& effect : audit.step.effects) {
    const auto* send = std::get_if<Send>(&effect);
    if (send == nullptr) continue;
    if (send->to == monitors.front() && send->message.as<NodeBeat>() != nullptr && node_.leads)
      for (std::size_t i = 0; i < lags_.size(); ++i) {
        reference::Replica& replica = node_.replicas[i];
        if (!std::exchange(replica.answered, false)) replica.next = replica.match + 1;  // the rest may be lost
        owe(i);
      }
    const auto* ship = send->message.as<Ship>();
    if (ship == nullptr) continue;
    const auto replica = std::ranges::find(node_.replicas, send->to, &reference::Replica::node);
    if (!audit.expect(Rule::log_shipped,
                      node_.leads && ship->epoch == node_.seen.epoch && replica != node_.replicas.end(),
                      "ships entries to {} in epoch {}, of which it is not the primary", send->to, ship->epoch))
      return;
    const Index end = ship->prev_index + ship->entries.size();
    bool own = end <= node_.last() && ship->prev_epoch == node_.epoch_at(ship->prev_index);
    for (std::size_t i = 0; own && i < ship->entries.size(); ++i)
      own = ship->entries[i] == node_.log[ship->prev_index.value + i];
    audit.expect(Rule::log_shipped, own,
                 "ships {} entries after entry {} of epoch {}, but its log has different entries", ship->entries.size(),
                 ship->prev_index, ship->prev_epoch);
    audit.expect(Rule::log_shipped,
                 ship->prev_index + 1 == replica->next && ship->disk == replica->disk &&
                     (!ship->entries.empty() || !replica->known || end == node_.last()),
                 "ships {} entries after entry {} to disk {} of replica {}, but that replica's replies show that it "
                 "needs entry {} next and has disk {}",
                 ship->entries.size(), ship->prev_index, ship->disk, send->to, replica->next, replica->disk);
    audit.expect(Rule::answers_when_settled, ship->settled >= duties.settled_before && ship->settled <= node_.settled,
                 "tells {} that {} entries are committed, but only {} are", send->to, ship->settled, node_.settled);
    replica->next = end + 1;
    owed -= std::exchange(lags_[static_cast<std::size_t>(replica - node_.replicas.begin())].unserved, false) ? 1U : 0U;
  }
  for (std::size_t i = 0; owed > 0 && i < lags_.size(); ++i)
    audit.expect(Rule::log_shipped, !lags_[i].unserved, "ships nothing to {}, which has acknowledged {} of {} entries",
                 node_.replicas[i].node, node_.replicas[i].match, node_.last());
}

void NodeAudit::judge_hand_over(Audit& audit, const Deeds& deeds, const Duties& duties) {
  if (!yielding_) {
    audit.expect(Rule::hands_over_all, false, "hands over although no handover is pending");
    return;
  }
  const Yielding asked = *yielding_;
  const auto heir = std::ranges::find(node_.replicas, asked.order.to, &reference::Replica::node);
  const Index has_upto = heir != node_.replicas.end() ? heir->match : Index{};
  const bool ready = has_upto >= node_.last() && owed_.empty();
  if (deeds.handed != nullptr) {
    audit.expect(Rule::hands_over_all, ready,
                 "hands over to {}, which has {} of the old primary's {} entries, with {} responses pending",
                 asked.order.to, has_upto, node_.last(), owed_.size());
    const HandedOver due{shard_, asked.order.epoch, node_.config};
    audit.expect(Rule::hands_over_all,
                 deeds.handed->to == asked.coordinator && *deeds.handed->message.as<HandedOver>() == due,
                 "sends {} {}, but should send {} {}", deeds.handed->to, deeds.handed->message, asked.coordinator, due);
    return follow({asked.order.epoch, asked.order.to});
  }
  const Truth over = deeds.beat != nullptr ? audit.passed(audit.options.failover_timeout, asked.since) : Truth::no;
  yielding_->sure = asked.sure && authority_ == Truth::yes && over == Truth::no;
  if (yielding_->sure && (duties.settles || delivered<HandOver>(audit.step) != nullptr))
    audit.expect_in_time(Rule::hands_over_all, !ready, "does not hand over to {}, which has caught up", asked.order.to);
  if (over == Truth::yes) yielding_.reset();
}

}  // namespace orrery::failover
