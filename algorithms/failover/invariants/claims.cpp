// Checks the global failover properties from log records, messages and facts. The checker keeps its own ghost state of
// epochs, votes, logs and responses. It reads a node's data from the node's write-ahead log, never from its memory.
#include "algorithms/failover/invariants/claims.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

#include <fmt/format.h>

#include "algorithms/failover/invariants/causes.hpp"
#include "algorithms/failover/invariants/ghost.hpp"
#include "algorithms/failover/protocol/caller.hpp"
#include "algorithms/failover/protocol/facts.hpp"
#include "algorithms/failover/protocol/messages.hpp"
#include "algorithms/failover/protocol/monitor.hpp"
#include "algorithms/failover/protocol/node.hpp"
#include "algorithms/failover/protocol/records.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/process/seen_by_claims.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::failover {

namespace {

class FailoverJudge final : public LivenessCitingJudge, public FailoverCauses {
 public:
  explicit FailoverJudge(std::shared_ptr<const Config> config) : config_(std::move(config)) {}
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return claim_infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override;
  void judge(const Step& step, Verdicts& verdicts) override;
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<FailoverJudge>(*this); }
  bool recall(Remembered& memory) const override { return ghost_->recall(memory); }
  [[nodiscard]] std::string why_not(std::size_t claim, const WorldView& world, Duration now) const override {
    return claim == static_cast<std::size_t>(Claim::transfer_ends) ? ghost_->transfers.evidence(world, now)
                                                                   : obstacle(claim, world).text;
  }
  [[nodiscard]] CitedEvidence obstacle(std::size_t claim, const WorldView& world) const override;
  [[nodiscard]] DeadlineTerms deadline_terms(std::size_t claim, const ScenarioDelays& delays) const override {
    return recovery_terms(static_cast<Claim>(claim), *config_, delays);
  }

 private:
  template <class Evidence>
  static void check(Verdicts& verdicts, const Step& step, Claim claim, bool holds, Evidence&& evidence) {
    verdicts.check(claim, holds, step.node, std::forward<Evidence>(evidence));
  }
  static void reach(Verdicts& verdicts, Claim claim, bool reached = true) { verdicts.reach(claim, reached); }

  void judge_journal(const Step& step, Ghost& ghost, Verdicts& verdicts) const;
  static void judge_promises(const Step& step, const NodeGhost& node, Verdicts& verdicts);
  void judge_log(const Step& step, Ghost& ghost, Verdicts& verdicts) const;
  void judge_fact(const Step& step, Ghost& ghost, const Message& fact, Verdicts& verdicts) const;
  void judge_take_over(const Step& step, Ghost& ghost, const TookOver& fact, Verdicts& verdicts) const;
  static void hear_confirmed(const Step& step, Ghost& ghost, const ShipReply& reply);
  void judge_acknowledged(const Step& step, Ghost& ghost, const Acknowledged& fact, Verdicts& verdicts) const;
  void judge_cut(const Step& step, NodeGhost& node, Index from, Verdicts& verdicts) const;
  void judge_choice(const Step& step, Ghost& ghost, const Chosen& fact, Verdicts& verdicts) const;
  void judge_election(const Step& step, Ghost& ghost, const Elected& fact, Verdicts& verdicts) const;
  void judge_asked(const Step& step, Ghost& ghost, Verdicts& verdicts) const;
  void judge_heeded(const Step& step, Ghost& ghost, Verdicts& verdicts) const;
  [[nodiscard]] bool is_unheeded(const ShardGhost& shard, const WorldView& world) const;
  static void hear_vote(const Step& step, Ghost& ghost, const Vote& vote, Verdicts& verdicts);
  static void judge_saved_votes(const Step& step, Ghost& ghost, Verdicts& verdicts);
  static void count_vote(const Step& step, Ghost& ghost, const CastVote& vote, Verdicts& verdicts);

  std::shared_ptr<const Config> config_;
  Cow<Ghost> ghost_;
};

bool FailoverJudge::concerns(const Step& step) const {
  if (step.kind == EventKind::fault || step.kind == EventKind::start || step.kind == EventKind::arrival) return true;
  if (step.face_changed) return true;
  if (ghost_->begun && ghost_->nodes[step.node.value].asked) return true;
  if (step.kind == EventKind::durable && (config_->is_node(step.node) || !ghost_->saved.empty())) return true;
  if (step.kind == EventKind::deliver)
    if (step.message->as<Ship>() != nullptr || step.message->as<ShipReply>() != nullptr ||
        step.message->as<Vote>() != nullptr || step.message->as<NodeBeat>() != nullptr ||
        step.message->as<HandOver>() != nullptr || step.message->as<NodeKilled>() != nullptr)
      return true;
  return std::any_of(step.effects.begin(), step.effects.end(), [&](const Effect& effect) {
    const auto* send = std::get_if<Send>(&effect);
    if (send != nullptr && send->message.as<Configure>() != nullptr) return true;
    if (send != nullptr) return config_->log != nullptr && Heard::is_decision(send->message);
    return std::holds_alternative<Observe>(effect) || std::holds_alternative<Finish>(effect) ||
           std::holds_alternative<Append>(effect);
  });
}

void FailoverJudge::judge(const Step& step, Verdicts& verdicts) {
  Ghost& ghost = ghost_.write();
  if (!ghost.begun) {
    ghost.begun = true;
    ghost.shards.resize(config_->members.size());
    ghost.nodes.resize(config_->shard_of.size());
    ghost.heard.begin(*config_);
    for (auto claim = static_cast<std::size_t>(Claim::failover);
         claim <= static_cast<std::size_t>(Claim::recovery_blocked); ++claim)
      verdicts.reach(claim, false);
    verdicts.hold(Claim::writes_again, true);  // see Parts::service
  }
  if (step.kind == EventKind::deliver)
    if (const auto* vote = step.message->as<Vote>()) hear_vote(step, ghost, *vote, verdicts);
  judge_saved_votes(step, ghost, verdicts);
  ghost.heard.follow(step, *config_);
  if (config_->is_node(step.node)) judge_journal(step, ghost, verdicts);
  for (const Effect& effect : step.effects) {
    if (const auto* observe = std::get_if<Observe>(&effect)) judge_fact(step, ghost, observe->fact, verdicts);
  }
  ghost.transfers.check(step, *config_, verdicts);
  judge_asked(step, ghost, verdicts);
  if (config_->is_node(step.node)) {
    judge_promises(step, ghost.nodes[step.node.value], verdicts);
    judge_log(step, ghost, verdicts);
    ghost.nodes[step.node.value].replicas.check(step, *config_, ghost, verdicts);
  }
  const bool all = std::all_of(ghost.shards.begin(), ghost.shards.end(), [&](const ShardGhost& shard) {
    return shard.serving != no_node && step.world.up(shard.serving);
  });
  if (!all && !may_serve(*config_, step.world))
    verdicts.excuse(Claim::primary_again);
  else
    verdicts.hold(Claim::primary_again, all);
  judge_heeded(step, ghost, verdicts);
}

/// A primary may keep serving although its monitors have moved to an epoch that was never completed.
void FailoverJudge::judge_heeded(const Step& step, Ghost& ghost, Verdicts& verdicts) const {
  if (const auto* monitor = step.process.as<Monitor>())
    for (const ShardView& view : monitor->state.shards) {
      auto& heeded = ghost.shards[view.config.shard].heeded;
      if (monitor->state.voteless)
        heeded.erase(step.node);
      else
        heeded[step.node] = view.promised;
    }
  verdicts.hold(Claim::primary_heeded,
                std::none_of(ghost.shards.begin(), ghost.shards.end(),
                             [&](const ShardGhost& shard) { return is_unheeded(shard, step.world); }));
}

bool FailoverJudge::is_unheeded(const ShardGhost& shard, const WorldView& world) const {
  if (shard.serving == no_node || !world.up(shard.serving)) return false;
  std::uint32_t up = 0;
  std::uint32_t heeding = 0;
  for (const auto& [monitor, epoch] : shard.heeded) {
    if (!world.up(monitor)) continue;
    ++up;
    heeding += epoch <= shard.top ? 1U : 0U;
  }
  return up >= config_->votes_needed() && heeding < config_->votes_needed();
}

CitedEvidence FailoverJudge::obstacle(std::size_t claim, const WorldView& world) const {
  if (claim == static_cast<std::size_t>(Claim::writes_again)) return {"operations fail", {.reason = "operations_fail"}};
  if (claim == static_cast<std::size_t>(Claim::primary_heeded)) {
    for (const ShardGhost& shard : ghost_->shards)
      if (is_unheeded(shard, world))
        return cited(world, {.reason = "primary_unheeded"},
                     "{} serves as primary of epoch {}, but most monitors have promised a newer epoch", shard.serving,
                     shard.top.value);
    return {};
  }
  if (claim != static_cast<std::size_t>(Claim::primary_again)) return {};
  for (const ShardGhost& shard : ghost_->shards)
    if (shard.holder != no_node && (shard.serving == no_node || !world.up(shard.serving)))
      return cited(world, {.reason = "primary_gone"}, "{} was the last primary of its shard", shard.holder);
  return {"a shard has had no primary yet", {.reason = "never_a_primary"}};
}

/// Reads what the node writes into its journal in this event.
void FailoverJudge::judge_journal(const Step& step, Ghost& ghost, Verdicts& verdicts) const {
  NodeGhost& node = ghost.nodes[step.node.value];
  Lsn durable = step.world.truly_durable(step.node);
  if (step.kind == EventKind::start) {
    for (const Effect& effect : step.effects)
      if (const auto* append = std::get_if<Append>(&effect)) durable = std::min(durable, append->lsn - 1);
    node.log.boot(durable);
    if (durable == Lsn{}) {
      // Its data was lost with its disk, which is not a violation by the node.
      node.acknowledged.clear();
      node.confirmed = {};
      node.confirmed_hash = 0;
    }
  }
  node.log.harden(durable);
  const Ship* ship = step.kind == EventKind::deliver ? step.message->as<Ship>() : nullptr;
  const Epoch followed = node.log.followed();
  bool written = false;
  auto& accepted = ghost.shards[config_->shard_of[step.node.value]].accepted;
  for (const Effect& effect : step.effects) {
    const auto* append = std::get_if<Append>(&effect);
    if (append == nullptr) continue;
    const auto* cut = append->record.as<LogCut>();
    if (cut != nullptr) judge_cut(step, node, cut->from, verdicts);
    node.log.add(*append);
    if (append->record.as<EntryLogged>() == nullptr) {
      written = written || cut != nullptr;
      continue;
    }
    written = true;
    // A node that appends an entry that was not shipped to it is the primary that accepts the entry.
    const Index last = node.log.last();
    const Epoch epoch = node.log.epoch_at(last);
    const std::uint64_t hash = node.log.hash_at(last);
    if (ship == nullptr) {
      accepted[{epoch, last}] = hash;
      continue;
    }
    const auto known = accepted.find({epoch, last});
    if (known == accepted.end()) continue;
    check(verdicts, step, Claim::prefix, known->second == hash, [&] {
      return cited(
          step.world, {.index = last.value},
          "the node's log up to entry {} of epoch {} differs from the log of the primary that accepted the entry",
          last.value, epoch.value);
    });
  }
  if (ship != nullptr)
    check(verdicts, step, Claim::old_epoch_refused, ship->epoch >= followed || !written, [&] {
      return fmt::format("the node follows epoch {}, but accepts entries that {} ships in epoch {}", followed.value,
                         step.world.name(step.from), ship->epoch.value);
    });
}

/// Whatever a node acknowledges must be on its disk, or the message must wait until it is.
void FailoverJudge::judge_promises(const Step& step, const NodeGhost& node, Verdicts& verdicts) {
  const auto judge = [&](Index index, Lsn awaited, std::string_view what) {
    check(verdicts, step, Claim::loses_only_the_unshipped, node.log.is_durable(index, awaited), [&] {
      return cited(step.world, {.index = index.value}, "the node {} entry {}, which is not on its disk", what,
                   index.value);
    });
  };
  for (const Effect& effect : step.effects) {
    if (const auto* observe = std::get_if<Observe>(&effect)) {
      if (const auto* acknowledged = observe->fact.as<Acknowledged>()) judge(acknowledged->index, {}, "acknowledges");
    } else if (const auto* send = std::get_if<Send>(&effect)) {
      if (const auto* reply = send->message.as<ShipReply>(); reply != nullptr && reply->ok)
        judge(reply->index, send->after, "confirms");
      else if (const auto* outgoing = send->message.as<Outgoing>())
        judge(outgoing->index, send->after, "acknowledges");
    }
  }
}

void FailoverJudge::judge_log(const Step& step, Ghost& ghost, Verdicts& verdicts) const {
  const auto* after = step.after.get<NodeFace>();
  const auto* before = step.before.get<NodeFace>();
  if (after == nullptr) return;
  const NodeGhost& node = ghost.nodes[step.node.value];
  ShardGhost& shard = ghost.shards[config_->shard_of[step.node.value]];
  if (node.led > Epoch{} && after->epoch > node.led && after->role == Role::replica && shard.holder != step.node)
    reach(verdicts, Claim::old_primary_back);
  if (step.kind == EventKind::start && shard.serving == step.node && after->role != Role::primary)
    shard.serving = no_node;
  if (step.kind == EventKind::deliver)
    if (const auto* reply = step.message->as<ShipReply>()) hear_confirmed(step, ghost, *reply);
  if (before != nullptr && before->hash == after->hash) return;
  // The node serves and ships the log in its memory, so that must match the log on disk.
  check(verdicts, step, Claim::prefix, node.log.has(after->last_index, after->hash), [&] {
    return fmt::format("the node's log in memory differs from its log on disk, up to entry {}",
                       after->last_index.value);
  });
}

void FailoverJudge::hear_confirmed(const Step& step, Ghost& ghost, const ShipReply& reply) {
  NodeGhost& from = ghost.nodes[step.from.value];
  const Node& primary = *step.process.as<Node>();
  if (!reply.ok || reply.disk != from.log.disk() || !primary.state.leading || reply.epoch != primary.state.epoch)
    return;
  if (reply.epoch < from.cut_in || reply.index <= from.confirmed) return;
  if (reply.index > ghost.nodes[step.node.value].log.last()) return;
  from.confirmed = reply.index;
  from.confirmed_hash = ghost.nodes[step.node.value].log.hash_at(reply.index);
}

void FailoverJudge::judge_fact(const Step& step, Ghost& ghost, const Message& fact, Verdicts& verdicts) const {
  if (const auto* acknowledged = fact.as<Acknowledged>()) {
    judge_acknowledged(step, ghost, *acknowledged, verdicts);
  } else if (const auto* took_over = fact.as<TookOver>()) {
    judge_take_over(step, ghost, *took_over, verdicts);
  } else if (const auto* voted = fact.as<Voted>()) {
    std::vector<std::uint64_t>& events = ghost.shards[voted->shard].voted_in[step.node];
    if (events.size() == 2) events.erase(events.begin());
    events.push_back(step.event);
  } else if (const auto* abdicated = fact.as<Abdicated>()) {
    ShardGhost& shard = ghost.shards[abdicated->shard];
    if (shard.serving == step.node) shard.serving = no_node;
    if (abdicated->cause == Cause::lease) reach(verdicts, Claim::lease_lapsed);
  } else if (const auto* gave_way = fact.as<GaveWay>()) {
    NodeGhost& node = ghost.nodes[step.node.value];
    node.gave_way = gave_way->epoch;
    const Index last = node.log.last();
    ghost.shards[gave_way->shard].gave_way[gave_way->epoch] = {step.node, last, node.log.hash_at(last)};
  } else if (const auto* agreed = fact.as<Agreed>()) {
    ghost.shards[agreed->shard].agreed[step.node] = agreed->epoch;
    if (step.world.up(agreed->of)) reach(verdicts, Claim::false_alarm);
  } else if (const auto* restart = fact.as<RestartAgreed>()) {
    ghost.shards[restart->shard].agreed[step.node] = restart->epoch;
  } else if (const auto* elected = fact.as<Elected>()) {
    judge_election(step, ghost, *elected, verdicts);
  } else if (const auto* fenced = fact.as<FencingEnded>()) {
    if (!fenced->done) return reach(verdicts, Claim::fence_failed);
    Epoch& least = ghost.nodes[fenced->of.value].fenced;
    least = std::max(least, fenced->epoch);
  } else if (const auto* candidate = fact.as<Candidate>()) {
    if (candidate->in_sync) add_to(ghost.shards[candidate->shard].in_sync, candidate->of);
  } else if (const auto* chosen = fact.as<Chosen>()) {
    judge_choice(step, ghost, *chosen, verdicts);
  } else if (fact.as<InSyncChanged>() != nullptr) {
    reach(verdicts, Claim::in_sync_changed);
  } else if (fact.as<FailedBack>() != nullptr) {
    reach(verdicts, Claim::failed_back);
  } else if (fact.as<Transferred>() != nullptr) {
    reach(verdicts, Claim::transferred);
  } else if (fact.as<RecoveryBlocked>() != nullptr) {
    reach(verdicts, Claim::recovery_blocked);
  }
}

void FailoverJudge::judge_acknowledged(const Step& step, Ghost& ghost, const Acknowledged& fact,
                                       Verdicts& verdicts) const {
  ShardGhost& shard = ghost.shards[fact.shard];
  NodeGhost& node = ghost.nodes[fact.by.value];
  const auto primary = shard.primaries.find(fact.epoch);
  const bool took_over = primary != shard.primaries.end() && primary->second == fact.by;
  check(verdicts, step, Claim::one_writer, took_over, [&] {
    return cited(step.world, "{} acknowledges a write in epoch {}, in which it has not taken over", fact.by,
                 fact.epoch.value);
  });
  const bool still_has = fact.index <= node.log.last() && node.log.epoch_at(fact.index) <= fact.epoch;
  check(verdicts, step, Claim::one_writer, fact.epoch >= shard.top || (fact.by == shard.holder && still_has), [&] {
    return cited(step.world, "{} acknowledges a write in epoch {}, but {} has taken over in epoch {}{}", fact.by,
                 fact.epoch.value, shard.holder, shard.top.value, fact.by == shard.holder ? " without that write" : "");
  });
  check(verdicts, step, Claim::fenced_writes_nothing, fact.epoch >= node.fenced, [&] {
    const bool is_leased = config_->options.fencing == Fencing::lease;
    const std::string how = " by waiting for its lease of " + print_duration(config_->options.lease);
    return cited(step.world, "{} acknowledges a write in epoch {}, but was fenced for epoch {}{}", fact.by,
                 fact.epoch.value, node.fenced.value, is_leased ? how : "");
  });
  if (const std::pair entry(fact.epoch, fact.index); entry > shard.acknowledged) {
    shard.acknowledged = entry;
    shard.acknowledged_in = step.event;
  }
  if (node.acknowledged.empty() || node.acknowledged.back().first < fact.index)
    node.acknowledged.emplace_back(fact.index, fact.epoch);
}

void FailoverJudge::judge_take_over(const Step& step, Ghost& ghost, const TookOver& fact, Verdicts& verdicts) const {
  ShardGhost& shard = ghost.shards[fact.shard];
  const auto [taken, first] = shard.primaries.emplace(fact.epoch, step.node);
  const NodeId primary = taken->second;
  check(verdicts, step, Claim::one_primary_per_epoch, primary == step.node, [&] {
    return cited(step.world, "the node takes over in epoch {}, in which {} has already taken over", fact.epoch.value,
                 primary);
  });
  // A fenced port blocks everything that the node does in an old epoch; the node may learn of that only later.
  const bool shut = config_->options.fencing == Fencing::controller && ghost.nodes[step.node.value].fenced > fact.epoch;
  if (shut) return;
  check(verdicts, step, Claim::epochs_grow,
        fact.epoch > shard.top || (fact.epoch == shard.top && shard.holder == step.node), [&] {
          return cited(step.world, "the node takes over in epoch {} after {} did in epoch {}", fact.epoch.value,
                       shard.holder, shard.top.value);
        });
  const auto gift = shard.gave_way.find(fact.epoch);
  const bool planned = gift != shard.gave_way.end();
  const bool another = shard.holder != no_node && shard.holder != step.node;
  if (config_->options.fencing != Fencing::none || verdicts.is_named(Claim::fenced_before_promotion)) {
    const bool fenced = !another || ghost.nodes[shard.holder.value].fenced > shard.top ||
                        ghost.nodes[shard.holder.value].gave_way > shard.top;
    check(verdicts, step, Claim::fenced_before_promotion, fenced, [&] {
      return cited(step.world, "the node takes over in epoch {}, but {}, primary of epoch {}, is not fenced",
                   fact.epoch.value, shard.holder, shard.top.value);
    });
  }
  const NodeGhost& own = ghost.nodes[step.node.value];
  const auto has_entry = [&](Index index, std::uint64_t hash) {
    return own.log.has(index, hash) && own.log.is_durable(index);
  };
  if (config_->options.replication == Replication::sync || verdicts.is_named(Claim::no_acknowledged_write_lost)) {
    const auto known = shard.accepted.find(shard.acknowledged);
    check(verdicts, step, Claim::no_acknowledged_write_lost,
          known == shard.accepted.end() || has_entry(known->first.second, known->second), [&] {
            return cited(step.world, {.events = {shard.acknowledged_in}, .index = shard.acknowledged.second.value},
                         "the node takes over in epoch {} without entry {} of epoch {}, which was acknowledged",
                         fact.epoch.value, shard.acknowledged.second.value, shard.acknowledged.first.value);
          });
  }
  check(verdicts, step, Claim::loses_only_the_unshipped, has_entry(own.confirmed, own.confirmed_hash), [&] {
    return cited(step.world, {.index = own.confirmed.value},
                 "the node takes over in epoch {} without entry {}, which it had acknowledged", fact.epoch.value,
                 own.confirmed.value);
  });
  if (planned && gift->second.last > Index{} && first)
    check(verdicts, step, Claim::failback_loses_nothing, has_entry(gift->second.last, gift->second.hash), [&] {
      return cited(step.world, {.index = gift->second.last.value},
                   "the node takes over in epoch {} without entry {}, which {} had when it handed over",
                   fact.epoch.value, gift->second.last.value, gift->second.by);
    });
  if (another) {
    shard.asked.clear();
    reach(verdicts, Claim::failover);
    const auto choice = shard.choices.find(step.node);
    if (!planned && choice != shard.choices.end()) {
      Duration block = Duration::max();
      for (const NodeId monitor : config_->cast.monitors)
        block = std::min(block, config_->options_of(monitor).recovery_block);
      block -= block / 20;  // the monitors' clocks may be a little fast
      const Duration chosen = choice->second;
      check(verdicts, step, Claim::one_per_block_period, !shard.failed_over || chosen >= *shard.failed_over + block,
            [&] {
              return fmt::format("the node takes over as primary, but was chosen only {} ms after the previous primary",
                                 (chosen - *shard.failed_over) / std::chrono::milliseconds(1));
            });
      shard.failed_over = chosen;
    }
  }
  if (fact.epoch < shard.top) return;
  shard.top = fact.epoch;
  shard.holder = step.node;
  shard.serving = step.node;
  ghost.nodes[step.node.value].led = fact.epoch;
}

/// The node truncates its log: checks that it reports the acknowledged writes that it loses.
void FailoverJudge::judge_cut(const Step& step, NodeGhost& node, Index from, Verdicts& verdicts) const {
  reach(verdicts, Claim::suffix_discarded);
  const Index upto = node.log.last();
  if (const auto* face = step.after.get<NodeFace>()) node.cut_in = face->epoch;
  if (node.confirmed >= from) {
    node.confirmed = from - 1;
    node.confirmed_hash = node.log.hash_at(node.confirmed);
  }
  std::uint64_t said = 0;
  for (const Effect& effect : step.effects)
    if (const auto* observe = std::get_if<Observe>(&effect))
      if (const auto* fact = observe->fact.as<Discarded>(); fact != nullptr && fact->from == from)
        said = fact->acknowledged;
  std::uint64_t lost = 0;
  while (!node.acknowledged.empty() && node.acknowledged.back().first >= from) {
    lost += node.acknowledged.back().first <= upto ? 1U : 0U;
    node.acknowledged.pop_back();
  }
  check(verdicts, step, Claim::loses_only_the_unshipped, lost <= said && said <= upto - from + 1, [&] {
    return cited(step.world, {.index = from.value},
                 "the node truncates entries {} to {} and reports that {} of them were acknowledged, but {} were",
                 from.value, upto.value, said, lost);
  });
  if (lost > 0 && config_->options.replication == Replication::async) reach(verdicts, Claim::acknowledged_write_lost);
}

void FailoverJudge::judge_choice(const Step& step, Ghost& ghost, const Chosen& fact, Verdicts& verdicts) const {
  ShardGhost& shard = ghost.shards[fact.shard];
  const std::vector<NodeId> in_sync = std::exchange(shard.in_sync, {});
  ghost.heard.chosen(fact, step.now);
  if (fact.of != fact.before) shard.asked.clear();
  if (fact.of != fact.before) {
    if (shard.unplanned.count(fact.epoch) == 0)
      shard.choices.erase(fact.of);
    else
      shard.choices[fact.of] = step.now;
  }
  if (fact.of == fact.before || shard.gave_way.count(fact.epoch) > 0) return;
  const NodeId better = ghost.heard.better_than(*config_, fact, step.node, step.now, in_sync);
  check(verdicts, step, Claim::best_replica, better == no_node, [&] {
    return cited(step.world, "the coordinator chooses {} as primary for epoch {}, but {}", fact.of, fact.epoch.value,
                 better == fact.of ? std::string("knows that this node is missing data or has priority 0")
                                   : fmt::format("knows that {} is a better candidate", step.world.name(better)));
  });
}

void FailoverJudge::judge_election(const Step& step, Ghost& ghost, const Elected& fact, Verdicts& verdicts) const {
  ShardGhost& shard = ghost.shards[fact.shard];
  const auto agreed = shard.agreed.find(step.node);
  const Epoch against =
      ghost.heard.stood_against(fact, step.node, agreed == shard.agreed.end() ? Epoch{} : agreed->second);
  ghost.heard.elected(step.node, fact);
  if (fact.planned) return;
  shard.unplanned.insert(fact.epoch);
  const std::size_t believers =
      against == Epoch{} ? 0 : ghost.heard.may_believe_dead(*config_, fact.shard, against, step.now);
  check(verdicts, step, Claim::quorum, believers >= config_->quorum(), [&] {
    return fmt::format(
        "the monitor is elected coordinator of epoch {}, but only {} of {} monitors considered the primary down",
        fact.epoch.value, believers, config_->cast.monitors.size());
  });
}

/// How long a primary that is asked to hand over keeps writes waiting, and how soon it is asked again.
void FailoverJudge::judge_asked(const Step& step, Ghost& ghost, Verdicts& verdicts) const {
  const Duration most = config_->options_of(step.node).failover_timeout;
  const Duration slack = most / 50 + std::chrono::milliseconds(10);
  if (!config_->is_node(step.node)) {
    if (step.kind == EventKind::start)  // its earlier handover requests are not stored on disk
      for (ShardGhost& shard : ghost.shards) shard.asked.erase(step.node);
    for (const Effect& effect : step.effects) {
      const auto* send = std::get_if<Send>(&effect);
      if (send == nullptr || send->message.as<HandOver>() == nullptr) continue;
      ShardGhost& shard = ghost.shards[config_->shard_of[send->to.value]];
      const auto [last, first] = shard.asked.emplace(step.node, step.now);
      const Duration since = step.now - last->second;
      check(verdicts, step, Claim::brief_hand_over, first || since >= 10 * (most - slack), [&] {
        return cited(step.world, "the monitor asks {} to hand over only {} ms after a failed handover", send->to,
                     since / std::chrono::milliseconds(1));
      });
      last->second = step.now;
    }
    return;
  }
  NodeGhost& node = ghost.nodes[step.node.value];
  const Shard shard = config_->shard_of[step.node.value];
  const bool serves = ghost.shards[shard].serving == step.node;
  if (step.kind == EventKind::start || !serves) {
    node.asked.reset();
    node.overdue = false;
    return;
  }
  if (step.kind == EventKind::deliver && step.message->as<HandOver>() != nullptr && !node.asked) node.asked = step.now;
  if (!node.asked) return;
  for (const Effect& effect : step.effects) {
    const auto* append = std::get_if<Append>(&effect);
    if (append == nullptr || append->record.as<EntryLogged>() == nullptr) continue;
    node.asked.reset();
    node.overdue = false;
    return;
  }
  const bool turns_away = std::any_of(step.effects.begin(), step.effects.end(), [&](const Effect& effect) {
    const auto* send = std::get_if<Send>(&effect);
    if (send == nullptr) return false;
    const auto* outgoing = send->message.as<Outgoing>();
    const auto* answer = (outgoing == nullptr ? send->message : outgoing->answer).as<Answer>();
    return answer != nullptr && answer->status == AnswerStatus::not_primary;
  });
  const auto* request = step.kind == EventKind::deliver ? step.message->as<kv::Request>() : nullptr;
  if (turns_away && request != nullptr && config_->shard_of_key(called_key(request->command)) == shard)
    check(verdicts, step, Claim::brief_hand_over, !node.overdue, [&] {
      return fmt::format("the node still accepts no writes {} ms after it was asked to hand over",
                         (step.now - *node.asked) / std::chrono::milliseconds(1));
    });
  // It checks its clock when it sends a heartbeat.
  const bool beats = std::any_of(step.effects.begin(), step.effects.end(), [](const Effect& effect) {
    const auto* send = std::get_if<Send>(&effect);
    return send != nullptr && send->message.as<NodeBeat>() != nullptr;
  });
  if (beats && step.now - *node.asked >= most + slack) node.overdue = true;
}

/// A vote is binding once it is on disk. A vote that a crash loses before then was never sent.
void FailoverJudge::judge_saved_votes(const Step& step, Ghost& ghost, Verdicts& verdicts) {
  const Lsn durable = step.world.truly_durable(step.node);
  std::erase_if(ghost.saved, [&](const CastVote& vote) {
    if (vote.by != step.node) return false;
    if (vote.lsn <= durable) count_vote(step, ghost, vote, verdicts);
    return vote.lsn <= durable || step.kind == EventKind::start;
  });
  for (const Effect& effect : step.effects)
    if (const auto* append = std::get_if<Append>(&effect))
      if (const auto* vote = append->record.as<Promised>(); vote != nullptr && vote->voted_for != no_node)
        ghost.saved.push_back({step.node, vote->shard, vote->epoch, vote->voted_for, append->lsn});
}

/// A faulty disk may have lost the vote since, but it is still binding.
void FailoverJudge::hear_vote(const Step& step, Ghost& ghost, const Vote& vote, Verdicts& verdicts) {
  if (vote.granted) count_vote(step, ghost, {step.from, vote.shard, vote.epoch, step.node, {}}, verdicts);
}

void FailoverJudge::count_vote(const Step& step, Ghost& ghost, const CastVote& vote, Verdicts& verdicts) {
  const NodeId to = ghost.shards[vote.shard].votes.emplace(std::pair{vote.epoch, vote.by}, vote.to).first->second;
  verdicts.check(Claim::one_vote, to == vote.to, vote.by, [&] {
    return cited(step.world, {.events = ghost.shards[vote.shard].voted_in[vote.by]},
                 "the monitor votes for {} in epoch {}, but has already voted for {}", vote.to, vote.epoch.value, to);
  });
}

}  // namespace

std::unique_ptr<Judge> make_judge(std::shared_ptr<const Config> config) {
  return std::make_unique<FailoverJudge>(std::move(config));
}

}  // namespace orrery::failover
