// Tracks what each monitor has received. Like the monitor, it ignores a heartbeat that arrives after a newer one.
#include "algorithms/failover/invariants/heard.hpp"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include "algorithms/failover/protocol/records.hpp"
#include "algorithms/process/exploring.hpp"

namespace orrery::failover {

namespace {

/// The shortest true time that a slightly fast clock may measure as `span`.
constexpr Duration at_least(Duration span) { return span - span / 50 - std::chrono::milliseconds(10); }

/// How long the node was silent, or did not serve in the epoch, which began at `since`. A monitor that notices
/// restarts need not wait for a node that says that it has stopped leading.
Duration silence(const Told& told, NodeId of, Epoch epoch, Duration since, Duration now) {
  const HeardNode& node = told.nodes[of.value];
  if (told.notices_restarts && !node.last.leading && node.last.epoch == epoch) return Duration::max();
  const Duration served = node.served_in == epoch ? node.served : Duration(0);
  return std::max(now - node.heard, now - std::max({served, since, told.boot}));
}

/// If the monitor's clock has gained on true time, all that it has heard seems to it that much older.
void follow_clock(Told& told, const Step& step) {
  const Duration ahead = step.inputs.now.time_since_epoch() - step.now;
  const Duration gain = ahead - std::exchange(told.clock_ahead, ahead);
  if (gain <= Duration(0) || step.kind == EventKind::start) return;
  told.boot -= gain;
  for (HeardNode& node : told.nodes) {
    node.heard -= gain;
    node.served -= gain;
  }
}

}  // namespace

void Elections::announce(const ShardConfig& config) {
  if (!is_newer(config, latest.told)) return;
  if (config.epoch > latest.told.epoch) before.emplace(config.epoch, latest);
  latest.told = config;
}

const Decisions& Elections::known_in(Epoch epoch) const {
  const auto later = before.upper_bound(epoch);
  return later == before.end() ? latest : later->second;
}

void Heard::begin(const Config& config) {
  told_.resize(config.shard_of.size());
  for (const NodeId monitor : config.cast.monitors) {
    told_[monitor.value].notices_restarts = config.options.resume_on_restart;
    told_[monitor.value].nodes.resize(config.shard_of.size());
    told_[monitor.value].agreed.resize(config.members.size());
    told_[monitor.value].promoted.resize(config.members.size());
  }
  for (Shard shard = 0; shard < config.members.size(); ++shard) {
    const ShardConfig first = config.first_config(shard);
    Elections& elections = shards_.emplace_back();
    elections.reigns[first.epoch] = {first.primary, Duration(0)};
    elections.latest.told = first;
    for (const NodeId monitor : config.cast.monitors) told_[monitor.value].unsuspected.push_back({first.epoch});
  }
}

bool Heard::is_decision(const Message& message) {
  return message.as<Configure>() != nullptr || message.as<Promote>() != nullptr || message.as<Configured>() != nullptr;
}

/// Tracks what primaries propose, and the monitors' replies.
void Heard::follow_decisions(const Step& step) {
  for (const Effect& effect : step.effects) {
    const auto* send = std::get_if<Send>(&effect);
    if (send == nullptr) continue;
    if (const auto* wanted = send->message.as<Configure>()) {
      Decisions& latest = shards_[wanted->config.shard].latest;
      if (!std::ranges::contains(latest.proposed, wanted->config) && is_newer(wanted->config, latest.told))
        latest.proposed.push_back(wanted->config);
    } else if (const auto* promote = send->message.as<Promote>()) {
      Epoch& own = told_[step.node.value].promoted[promote->config.shard];
      own = std::max(own, promote->config.epoch);
      shards_[promote->config.shard].announce(promote->config);
    } else if (const auto* configured = send->message.as<Configured>()) {
      Elections& shard = shards_[configured->shard];
      for (const ShardConfig& each : shard.latest.proposed)
        if (each.epoch == configured->epoch && each.version == configured->version) shard.announce(each);
    } else {
      continue;
    }
    for (Elections& shard : shards_)
      std::erase_if(shard.latest.proposed, [&](const ShardConfig& each) { return !is_newer(each, shard.latest.told); });
  }
}

void Heard::follow(const Step& step, const Config& config) {
  if (config.log != nullptr) follow_decisions(step);
  Told& told = told_[step.node.value];
  if (told.nodes.empty()) return;  // not a monitor
  if (step.kind != EventKind::fault) follow_clock(told, step);
  // What it reported before it went down stays valid for a while.
  if (step.kind == EventKind::fault && !step.world.up(step.node))
    for (Shard shard = 0; shard < shards_.size(); ++shard) note_silences(step, config, shard, no_node);
  if (step.kind == EventKind::start) {
    HeardNode unheard;
    unheard.heard = told.boot = step.now;
    told.nodes.assign(told.nodes.size(), unheard);
    const Lsn durable = step.world.truly_durable(step.node);
    for (auto& agreed : told.agreed) std::erase_if(agreed, [&](const auto& each) { return each.first > durable; });
  }
  if (step.kind == EventKind::deliver) {
    if (const auto* beat = step.message->as<NodeBeat>()) hear(step, config, *beat);
    if (const auto* killed = step.message->as<NodeKilled>(); killed != nullptr && config.options.is_sentinel())
      if (HeardNode& node = told.nodes[step.from.value]; killed->boot == node.last.boot)
        node.heard = std::min(node.heard, step.now - config.options_of(step.from).heartbeat);
    if (const auto* vote = step.message->as<Vote>()) {
      auto& asks = shards_[vote->shard].asks;
      const auto own = asks.find({vote->epoch, step.node});
      if (own != asks.end() && is_newer(vote->config, own->second)) own->second = vote->config;
    }
  }
  for (const Effect& effect : step.effects) {
    const auto* append = std::get_if<Append>(&effect);
    if (append == nullptr) continue;
    if (const auto* agreed = append->record.as<ConfigAgreed>()) {
      auto& all = told.agreed[agreed->config.shard];
      all.emplace_back(append->lsn, agreed->config);
      if (all.size() > 8) all.erase(all.begin());
    } else if (const auto* promised = append->record.as<Promised>();
               promised != nullptr && promised->voted_for == step.node) {
      const auto& all = told.agreed[promised->shard];
      const ShardConfig own = all.empty() ? config.first_config(promised->shard) : all.back().second;
      shards_[promised->shard].asks[{promised->epoch, step.node}] = own;
      shards_[promised->shard].against[{promised->epoch, step.node}] = own.epoch;
    }
  }
}

void Heard::note_silences(const Step& step, const Config& config, Shard shard, NodeId of) {
  Told& told = told_[step.node.value];
  Elections& elections = shards_[shard];
  std::erase_if(told.unsuspected[shard], [&](Epoch epoch) {
    const Elections::Reign& reign = elections.reigns.at(epoch);
    const bool is_silent =
        (of == no_node || reign.primary == of) &&
        silence(told, reign.primary, epoch, reign.since, step.now) >= at_least(config.options_of(step.node).dead_after);
    if (is_silent) add_to(elections.silent_to[epoch], step.node);
    return is_silent;
  });
}

void Heard::hear(const Step& step, const Config& config, const NodeBeat& beat) {
  Told& told = told_[step.node.value];
  HeardNode& node = told.nodes[step.from.value];
  if (beat.boot == node.last.boot && beat.sent < node.last.sent) return;
  // An earlier boot time means a delayed heartbeat or a clock that was set back, so the monitor may accept it.
  if (beat.boot < node.last.boot && step.effects.empty()) return;
  // Include earlier epochs: a candidate may not know yet that the same node was chosen again.
  note_silences(step, config, config.shard_of[step.from.value], step.from);
  node.last = beat;
  node.heard = step.now;
  if (!beat.serving) return;
  node.served = step.now;
  node.served_in = beat.epoch;
}

void Heard::elected(NodeId monitor, const Elected& fact) {
  Elections& shard = shards_[fact.shard];
  const auto own = shard.asks.find({fact.epoch, monitor});
  if (own != shard.asks.end()) shard.basis[fact.epoch] = own->second;
  std::erase_if(shard.asks, [&](const auto& each) { return each.first.first <= fact.epoch; });
  std::erase_if(shard.against, [&](const auto& each) { return each.first.first <= fact.epoch; });
}

Epoch Heard::stood_against(const Elected& fact, NodeId monitor, Epoch said) const {
  const auto& against = shards_[fact.shard].against;
  const auto own = against.find({fact.epoch, monitor});
  return own != against.end() ? own->second : std::max(said, told_[monitor.value].promoted[fact.shard]);
}

Heard::InSync Heard::in_sync(const Chosen& fact, const std::vector<NodeId>& said) const {
  const Elections& shard = shards_[fact.shard];
  if (const auto basis = shard.basis.find(fact.epoch); basis != shard.basis.end())
    return {basis->second.in_sync, basis->second.in_sync};
  const Decisions& known = shard.known_in(fact.epoch);
  InSync result{known.told.in_sync, known.told.in_sync};
  for (const ShardConfig& each : known.proposed) {
    std::erase_if(result.surely, [&](NodeId node) { return !has(each.in_sync, node); });
    for (const NodeId node : each.in_sync) add_to(result.perhaps, node);
  }
  // A coordinator may have committed a smaller set through Raft and crashed before announcing it.
  const auto untold = shard.reigns.upper_bound(known.told.epoch);
  if (untold != shard.reigns.end() && untold->first < fact.epoch)
    std::erase_if(result.surely, [&](NodeId node) { return !has(said, node); });
  return result;
}

void Heard::recall(Remembered& memory) const {
  for (std::uint32_t i = 0; i < shards_.size(); ++i) {
    const Elections& shard = shards_[i];
    memory.note_values("elections", i, shard.silent_to, shard.asks, shard.basis, shard.against, shard.latest.told,
                       shard.latest.proposed);
    for (const auto& [epoch, then] : shard.before) memory.note_values("decided", i, epoch, then.told, then.proposed);
    for (const auto& [epoch, reign] : shard.reigns) memory.note_values("chosen", i, epoch, reign.primary, reign.since);
  }
}

void Heard::chosen(const Chosen& fact, Duration now) {
  shards_[fact.shard].reigns[fact.epoch] = {fact.of, now};
  for (Told& told : told_)
    if (!told.unsuspected.empty()) told.unsuspected[fact.shard].push_back(fact.epoch);
}

std::size_t Heard::may_believe_dead(const Config& config, Shard shard, Epoch epoch, Duration now) const {
  const Elections& elections = shards_[shard];
  const auto reign = elections.reigns.find(epoch);
  if (reign == elections.reigns.end()) return config.cast.monitors.size();
  const auto known = elections.silent_to.find(epoch);
  return static_cast<std::size_t>(
      std::count_if(config.cast.monitors.begin(), config.cast.monitors.end(), [&](NodeId monitor) {
        if (known != elections.silent_to.end() && has(known->second, monitor)) return true;
        return silence(told_[monitor.value], reign->second.primary, epoch, reign->second.since, now) >=
               at_least(config.options_of(monitor).dead_after);
      }));
}

NodeId Heard::better_than(const Config& config, const Chosen& fact, NodeId monitor, Duration now,
                          const std::vector<NodeId>& said) const {
  const Told& told = told_[monitor.value];
  const InSync synced = in_sync(fact, said);
  const bool sync = config.options.replication == Replication::sync;
  const auto is_fit = [&](NodeId node, const std::vector<NodeId>& among) {
    return told.nodes[node.value].last.whole && (!sync || has(among, node));
  };
  const auto rank = [&](NodeId node) {
    const NodeBeat& last = told.nodes[node.value].last;
    return std::tuple{-static_cast<std::int64_t>(config.options_of(node).priority), last.last_epoch, last.last_index,
                      -static_cast<std::int64_t>(node.value)};
  };
  const auto is_never_promoted = [&](NodeId node) {
    return config.options_of(node).priority == 0 && node != fact.before;
  };
  if (!is_fit(fact.of, synced.perhaps) || is_never_promoted(fact.of)) return fact.of;
  for (const NodeId node : config.members[fact.shard]) {
    const bool surely_up = now - told.nodes[node.value].heard < at_least(config.options_of(monitor).suspect_after);
    if (surely_up && is_fit(node, synced.surely) && !is_never_promoted(node) && rank(node) > rank(fact.of)) return node;
  }
  return no_node;
}

}  // namespace orrery::failover
