// What a monitor believes of each node, by its heartbeats, and what it concludes: that a shard is vacant, first by
// itself, then with a quorum. A primary that lives and does not serve (it has booted anew, or was never promoted)
// leaves its shard vacant too.
#include <algorithm>
#include <utility>

#include "algorithms/failover/protocol/monitor.hpp"
#include "algorithms/failover/protocol/products.hpp"
#include "algorithms/failover/protocol/rules.hpp"

namespace orrery::failover {

void Monitor::on(Context& context, NodeId from, const NodeBeat& beat) {
  Watched& node = watched(from);
  if (!rules().accepts_heartbeat(node, beat)) return;
  ShardView& view = state.shards[config_->shard_of[from.value]];
  if (options().is_product() && from == view.config.primary && beat.boot != node.last.boot && !beat.leading)
    view.quiet_until = context.now();
  node.heard = context.now();
  node.missed = 0;
  node.killed = false;
  node.last = beat;
  const Watched& leader = watched(view.config.primary);
  if (beat.last_index >= std::min(node.mark, leader.last.last_index)) {
    node.mark = leader.last.last_index;
    node.marked = context.now();
  }
  if (node.belief != Belief::alive) {
    node.belief = Belief::alive;
    context.observe(BeliefChanged{from, Belief::alive});
  }
  const bool is_primary = view.config.primary == from && beat.leading && beat.epoch == view.config.epoch &&
                          view.promised <= beat.epoch && !state.voteless;
  if (view.config.primary == from && beat.serving && beat.epoch == view.config.epoch) view.served = context.now();
  context.send(from, Message::of(BeatAck{beat.sent, is_primary ? beat.epoch : Epoch{}, view.config}));
  look(context);
}

/// Sentinel reconnects and pings at once, so its timeout starts now instead of at the next heartbeat.
void Monitor::on(Context& context, NodeId from, const NodeKilled& killed) {
  Watched& node = watched(from);
  if (killed.boot != node.last.boot || node.last == NodeBeat{}) return;
  node.killed = true;
  if (options().is_sentinel()) node.heard = std::min(node.heard, context.now() - config_->options_of(from).heartbeat);
  look(context);
}

void Monitor::check_tilt(Context& context) {
  const Duration elapsed = context.wall() - std::exchange(state.ticked, context.wall());
  if (elapsed < Duration(0) || elapsed > options().heartbeat + sentinel::tilt_trigger)
    state.tilted_until = context.now() + sentinel::tilt_period;
}

/// Whether the primary is back from a restart, and only waits for a new epoch.
bool Monitor::may_resume(const ShardView& view) {
  const NodeBeat& last = watched(view.config.primary).last;
  return options().resume_on_restart && !last.leading && last.epoch == view.config.epoch;
}

void Monitor::look(Context& context) {
  look_at_beats(context);
  for (ShardView& view : state.shards) {
    look_at_vacancy(context, view);
    look_at_agreement(context, view);
    look_for_failback(context, view);
    announce(context, view);
    consider(context, view);
    look_at_open_epoch(context, view);
    look_at_attempt(context, view);
  }
  arm(context);
}

/// When one more heartbeat of the node counts as missed.
Monotonic Monitor::next_miss(const Watched& node) const {
  const Duration interval = config_->options_of(node.node).heartbeat;
  return node.heard + interval * (node.missed + 1) + interval / 10;
}

void Monitor::look_at_beats(Context& context) {
  for (Watched& node : state.watched) {
    const Duration silent = context.now() - node.heard;
    while (node.belief != Belief::dead && context.now() >= next_miss(node)) {
      ++node.missed;
      context.observe(HeartbeatMissed{node.node});
    }
    const Belief belief = silent >= options().dead_after      ? Belief::dead
                          : silent >= options().suspect_after ? Belief::suspect
                                                              : Belief::alive;
    if (belief <= node.belief) continue;
    node.belief = belief;
    context.observe(BeliefChanged{node.node, belief});
  }
}

void Monitor::look_at_vacancy(Context& context, ShardView& view) {
  const Watched& primary = watched(view.config.primary);
  const Duration idle = context.now() - view.served;
  // Who was promoted and works to take over is given more time.
  const bool at_it = primary.last.leading && primary.last.epoch == view.config.epoch;
  const Duration patience = at_it ? options().dead_after + options().failover_timeout : options().dead_after;
  const bool has_failed = rules().is_down(primary) || idle >= patience;
  const bool vacant = (has_failed && context.now() >= state.tilted_until) || may_resume(view);
  if (vacant == view.vacant) return;
  view.vacant = vacant;
  context.observe(VacancyBelieved{view.config.shard, view.config.epoch, view.config.primary, vacant});
  if (!vacant) view.agreed = false;
  say_hello(context);
}

void Monitor::look_at_agreement(Context& context, ShardView& view) {
  if (!view.vacant || view.agreed) return;
  std::uint32_t monitors = 1;
  for (const Opinion& opinion : view.opinions)
    if (opinion.epoch == view.config.epoch && context.now() - opinion.heard <= options().dead_after) ++monitors;
  if (!rules().is_quorum(monitors, *config_)) return;
  view.agreed = true;
  if (may_resume(view))
    return context.observe(RestartAgreed{view.config.primary, view.config.shard, view.config.epoch});
  context.observe(
      Agreed{view.config.primary, view.config.shard, view.config.epoch, monitors, context.now() - view.served});
}

/// Whether the node could be primary soon after it is asked: it is well, and keeps up with the primary.
bool Monitor::may_take_over(Context& context, const ShardView& view, NodeId to) {
  const Watched& node = watched(to);
  const Watched& primary = watched(view.config.primary);
  return to != view.config.primary && node.belief == Belief::alive && primary.belief == Belief::alive &&
         primary.last.serving && node.last.epoch == view.config.epoch &&
         rules().keeps_up(node, primary, config_->options_of(primary.node), context.now()) &&
         (options().replication == Replication::async || has(view.config.in_sync, to));
}

bool Monitor::may_hand_over(Context& context, const ShardView& view) const {
  return !view.vacant && may_stand(context, view) && context.now() >= view.spared_until;
}

void Monitor::look_for_failback(Context& context, ShardView& view) {
  if (options().failback == Failback::never || view.vacant || state.voteless) return;
  const NodeId first = config_->members[view.config.shard].front();
  if (config_->options_of(first).priority == 0) return;  // nobody promotes it unasked
  if (!may_take_over(context, view, first)) return view.well_since.reset();
  if (!view.well_since) view.well_since = context.now();
  if (!may_hand_over(context, view) || context.now() < view.blocked_until) return;
  // Monitors take turns, also after a backoff that ends for all of them at once. With Raft there is one coordinator.
  const Duration turn = by_log() ? Duration(0) : options().failover_timeout * config_->monitor_rank(context.self());
  const Monotonic first_turn =
      std::max({*view.well_since + options().failback_delay, view.spared_until, view.quiet_until});
  if (context.now() >= first_turn + turn) stand(context, view, first);
}

/// An order is answered once it is so; until then the operator asks again, perhaps another monitor.
void Monitor::on(Context& context, NodeId from, const TransferOrder& order) {
  ShardView& view = state.shards[config_->shard_of[order.to.value]];
  const Watched& primary = watched(view.config.primary);
  const bool serves =
      primary.belief == Belief::alive && primary.last.serving && primary.last.epoch == view.config.epoch;
  if (view.config.primary == order.to && serves && !view.attempt)
    return context.send_now(from, Message::of(TransferDone{order.number}));
  if (may_hand_over(context, view) && may_take_over(context, view, order.to)) stand(context, view, order.to);
  arm(context);
}

void Monitor::announce(Context& context, ShardView& view) {
  const Watched& primary = watched(view.config.primary);
  if (view.announced >= view.config.epoch || !primary.last.serving || primary.last.epoch != view.config.epoch) return;
  view.announced = view.config.epoch;
  const Message message = Message::of(Announce{view.config.shard, view.config.epoch, view.config.primary});
  for (const NodeId client : config_->cast.clients) context.send_now(client, message);
}

void Monitor::arm(Context& context) {
  Monotonic next = Monotonic::max();
  for (const Watched& node : state.watched) {
    if (node.belief == Belief::dead) continue;
    next = std::min(next, next_miss(node));
    next = std::min(next, node.heard + (node.belief == Belief::alive ? options().suspect_after : options().dead_after));
  }
  for (const ShardView& view : state.shards) {
    if (view.stands_at) next = std::min(next, *view.stands_at);
    if (view.attempt) next = std::min(next, view.attempt->due);
  }
  if (next == Monotonic::max()) return context.cancel_timer(watch_timer);
  context.set_timer(watch_timer, std::max(Duration(1), next - context.now()));
}

}  // namespace orrery::failover
