// Boot, and what monitors agree to. Whatever another acts on, a vote or a consent, leaves once it is on disk.
#include "algorithms/failover/protocol/monitor.hpp"

#include <algorithm>

#include "algorithms/failover/protocol/records.hpp"
#include "algorithms/failover/protocol/rules.hpp"

namespace orrery::failover {

Watched& Monitor::watched(NodeId node) {
  const auto at =
      std::find_if(state.watched.begin(), state.watched.end(), [&](const Watched& each) { return each.node == node; });
  ENSURE(at != state.watched.end());
  return *at;
}

void Monitor::on_start(Context& context, const Durable& durable) {
  for (Shard shard = 0; shard < config_->members.size(); ++shard) {
    ShardView& view = state.shards.emplace_back();
    view.config = config_->first_config(shard);
    view.promised = view.config.epoch;
    view.announced = view.config.epoch;
  }
  const JournalCut cut = inspect(durable);
  if (!cut.broken.empty()) return context.halt(cut.broken);
  if (!replay(durable, cut.usable)) return context.halt("the write-ahead log contains contradictory records");
  state.durable = durable.base + cut.usable;
  if (!by_log() && cut.usable == 0) {
    const DiskId replacement = founding_disk + 1;
    state.voteless = !rules().votes_with(replacement);
    context.append(Message::of(DiskLabel{replacement, !state.voteless}));
  }
  for (const NodeId node : config_->cast.nodes) {
    Watched& watched = state.watched.emplace_back();
    watched.node = node;
    watched.heard = context.now();
  }
  state.greeted.assign(config_->cast.monitors.size(), Monotonic::min());
  const bool reboot = cut.usable > 1;  // more than its label
  for (ShardView& view : state.shards) {
    view.served = context.now();
    view.config_since = context.now();
    // How long ago the last failover was it does not know.
    if (reboot && view.config.epoch > config_->first_config(view.config.shard).epoch)
      view.blocked_until = context.now() + options().recovery_block;
    // What it was about to do before is over, and so it waits as a voter does.
    if (reboot && !options().is_product()) view.quiet_until = context.now() + options().voter_wait();
    if (reboot) spare(context, view);
  }
  if (options().is_sentinel()) state.ticked = context.wall();
  context.set_timer(hello_timer, options().heartbeat);
  arm(context);
}

bool Monitor::replay(const Durable& durable, std::uint64_t count) {
  for (std::uint64_t i = 0; i < count; ++i) {
    const JournalRecord& record = durable.records[i];
    if (const auto* label = record.content.as<DiskLabel>()) {
      state.voteless = !label->whole;
    } else if (const auto* promised = record.content.as<Promised>()) {
      if (promised->shard >= state.shards.size()) return false;
      state.shards[promised->shard].promised = promised->epoch;
      state.shards[promised->shard].voted_for = promised->voted_for;
    } else if (const auto* agreed = record.content.as<ConfigAgreed>()) {
      if (agreed->config.shard >= state.shards.size()) return false;
      ShardView& view = state.shards[agreed->config.shard];
      view.config = agreed->config;
      view.promised = std::max(view.promised, view.config.epoch);
    } else {
      return false;
    }
  }
  return true;
}

void Monitor::on_timer(Context& context, TimerId timer) {
  if (timer == hello_timer) {
    say_hello(context);
    context.set_timer(hello_timer, options().heartbeat);
    if (options().is_sentinel()) {
      check_tilt(context);
      repeat_vote_requests(context);
    }
  }
  look(context);
}

void Monitor::on_durable(Context& context, Lsn upto) {
  state.durable = std::max(state.durable, upto);
  for (ShardView& view : state.shards) {
    if (!view.attempt) continue;
    if (view.attempt->phase == Phase::voting && rules().has_own_vote(view, state.durable) &&
        add_to(view.attempt->votes, context.self()))
      count_votes(context, view);
    if (view.attempt && view.attempt->phase == Phase::configuring && view.config == view.attempt->wanted &&
        view.config_lsn <= state.durable && add_to(view.attempt->consents, context.self()))
      count_consents(context, view);
  }
  arm(context);
}

void Monitor::to_others(Context& context, const Message& message, bool after_disk) {
  for (const NodeId monitor : config_->cast.monitors) {
    if (monitor == context.self()) continue;
    if (after_disk)
      context.send(monitor, message);
    else
      context.send_now(monitor, message);
  }
}

void Monitor::say_hello(Context& context) {
  Hello hello;
  for (const ShardView& view : state.shards) {
    if (view.vacant) hello.vacant.push_back({view.config.shard, view.config.epoch});
    hello.configs.push_back(view.config);
  }
  to_others(context, Message::of(std::move(hello)), true);
}

void Monitor::on(Context& context, NodeId from, const Hello& hello) {
  state.greeted[config_->monitor_rank(from)] = context.now();
  for (const ShardConfig& config : hello.configs) {
    ShardView& view = state.shards[config.shard];
    if (!by_log() && is_newer(config, view.config)) agree_to(context, config);
    std::erase_if(view.opinions, [&](const Opinion& each) { return each.monitor == from; });
  }
  for (const Vacancy& vacancy : hello.vacant)
    state.shards[vacancy.shard].opinions.push_back({from, vacancy.epoch, context.now()});
  look(context);
}

/// Keeps what others have agreed to, or what it is asked to agree to. Knowing of a configuration older than its promise
/// does no harm: whoever is elected goes by the newest that a voter knows, and consents are asked for one by one.
/// REQUIRES: it is newer than what the monitor knows.
void Monitor::agree_to(Context& context, const ShardConfig& config) {
  ShardView& view = state.shards[config.shard];
  const bool failed_over = config.reign > view.config.reign;
  if (config.epoch > view.config.epoch) {
    view.config_since = context.now();
    view.served = context.now();
    // What it thought of another primary says nothing of this one.
    view.vacant = false;
    view.agreed = false;
    view.block_told = false;
    view.stands_at.reset();
    view.well_since.reset();
    if (options().is_product()) view.quiet_until = context.now();
    if (view.attempt && view.attempt->phase == Phase::voting) view.attempt.reset();
    if (failed_over) view.blocked_until = context.now() + options().recovery_block;
    // No hand-over can have come to nothing since a primary was chosen in this very epoch.
    if (config.reign == config.epoch) view.spared_until = context.now();
  }
  view.config = config;
  view.promised = std::max(view.promised, config.epoch);
  if (!by_log()) {
    view.config_lsn = context.append(Message::of(ConfigAgreed{config}));
    context.sync();
  }
  // Somebody else has decided: there is nothing left to coordinate.
  if (view.attempt && config.epoch >= view.attempt->epoch && config != view.attempt->wanted &&
      config.primary != view.attempt->wanted.primary)
    view.attempt.reset();
}

void Monitor::on(Context& context, NodeId from, const Configure& configure) {
  const ShardConfig& config = configure.config;
  ShardView& view = state.shards[config.shard];
  if (rules().breaks_promise(view, config.epoch)) return;
  if (by_log())
    propose(Message::of(configure));
  else if (is_newer(config, view.config))
    agree_to(context, config);
  if (view.config == config && (by_log() || !state.voteless))
    context.send(from, Message::of(Configured{config.shard, config.epoch, config.version}));
  look(context);
}

MonitorFace Monitor::face() const {
  MonitorFace face;
  for (const Watched& each : state.watched) face.dead += each.belief == Belief::dead ? 1U : 0U;
  for (const ShardView& view : state.shards) {
    face.epoch = std::max(face.epoch, view.promised);
    face.vacant += view.vacant ? 1U : 0U;
    if (view.attempt && view.attempt->phase != Phase::voting) face.role = MonitorRole::leading;
  }
  return face;
}

}  // namespace orrery::failover
