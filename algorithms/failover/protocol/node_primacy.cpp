// Epochs: which one the node follows, whether it leads it, and whether it may answer now. A promise to follow an epoch
// is on disk before anything that rests on it leaves.
#include <algorithm>

#include "algorithms/failover/protocol/node.hpp"
#include "algorithms/failover/protocol/products.hpp"
#include "algorithms/failover/protocol/records.hpp"
#include "algorithms/failover/protocol/rules.hpp"

namespace orrery::failover {

namespace {
constexpr Site site_promotion("failover.promotion");
}

void Node::promise(Context& context) {
  state.promise = context.append(Message::of(EpochSeen{state.epoch, state.promoted}));
  context.sync();
}

/// Follows `epoch` if it is newer. REQUIRES: somebody was made primary of it, or is being made.
void Node::follow(Context& context, Epoch epoch, NodeId primary, Cause cause) {
  if (epoch < state.epoch) return;
  if (epoch > state.epoch) {
    abdicate(context, cause);
    state.leading = false;
    state.epoch = epoch;
    state.primary = no_node;
    state.fenced = false;
    promise(context);
  }
  if (primary != no_node) state.primary = primary;
}

void Node::lead(Context& context, const ShardConfig& config) {
  if (config.reign > std::max(state.promoted, config_->first_config(shard_).epoch))
    context.observe(Promoted{shard_, config.epoch});
  state.epoch = config.epoch;
  state.promoted = config.epoch;
  state.primary = self_;
  state.leading = true;
  state.fenced = false;
  state.caught_up = false;
  state.config = config;
  state.proposed.reset();
  state.giving_way.reset();
  state.promoted_at = context.now();
  state.leases.assign(config_->cast.monitors.size(), Monotonic::min());
  state.followers.clear();
  for (const NodeId member : config_->members[shard_])
    if (member != self_) state.followers.push_back(follower_of(context, member, {}));
  promise(context);
  context.observe(CatchingUp{shard_, state.epoch});
  append(context, Entry{state.epoch, {}});
  context.sync();
  if (options().ship_every > Duration(0)) context.set_timer(ship_timer, options().ship_every);
  const bool resumes = options().resume_on_restart && config.reign != config.epoch;
  if (options().promotion == Spread::fixed(Duration(0)) || config.epoch == config_->first_config(shard_).epoch ||
      resumes)
    state.caught_up = true;
  else
    context.work(promotion_timer, context.pick(site_promotion, options().promotion));
  ship_all(context);
}

void Node::on(Context& context, NodeId, const Promote& promote) {
  const ShardConfig& config = promote.config;
  if (config.shard != shard_ || config.primary != self_) return;
  if (!rules().accepts_promotion(state, config.epoch)) return;
  // It was chosen for what its disk held then; this is another, and somebody who has all will be chosen.
  if (!state.whole) return;
  abdicate(context, Cause::newer_epoch);
  lead(context, config);
  beat(context);
}

void Node::on(Context& context, NodeId from, const BeatAck& ack) {
  const ShardConfig& config = ack.config;
  if (config.shard != shard_) return;
  if (config.epoch > state.epoch && config.primary != self_)
    follow(context, config.epoch, config.primary, Cause::newer_epoch);
  else if (config.epoch == state.epoch && !state.leading)
    follow(context, config.epoch, config.primary, Cause::newer_epoch);
  if (!state.leading || ack.granted != state.epoch) return;
  Monotonic& sent = state.leases[config_->monitor_rank(from)];
  sent = std::max(sent, Monotonic(ack.sent));
  look_at_authority(context);
}

/// The lease that a majority of the monitors has confirmed, counted from when their beats were sent.
Monotonic Node::lease_until() const {
  Monotonic begin = Monotonic::min();
  for (const Monotonic sent : state.leases) {
    const auto is_no_older = [&](Monotonic other) { return other >= sent; };
    if (sent > begin && std::ranges::count_if(state.leases, is_no_older) >= std::int64_t{config_->majority()})
      begin = sent;
  }
  return begin == Monotonic::min() ? begin : begin + options().lease;
}

/// Repeats the last heartbeat unless it has renewed the lease. The one before it is at least twice as old.
void Node::retry_renewal(Context& context) {
  if (state.leading && lease_until() <= context.now() - 2 * patroni::renewal_retry + options().lease) beat(context);
}

/// Authority: it leads, has caught up, its promise is on disk, and with leases one lasts.
void Node::look_at_authority(Context& context) {
  bool may = state.leading && state.caught_up && state.promise <= state.durable;
  if (may && rules().needs_lease(options())) {
    const Monotonic until = lease_until();
    may = context.now() < until;
    if (may) context.set_timer(lease_timer, until - context.now());
  }
  if (may == state.authority) return;
  if (!may) return abdicate(context, Cause::lease);
  state.authority = true;
  context.observe(TookOver{shard_, state.epoch, last_index(), context.now() - state.promoted_at});
  beat(context);
  settle(context);
}

void Node::abdicate(Context& context, Cause cause) {
  if (!state.authority) return;
  state.authority = false;
  state.giving_way.reset();
  context.observe(Abdicated{shard_, state.epoch, cause});
  while (!state.waiting.empty()) {
    const Waiting next = state.waiting[0];
    state.waiting.drop_front(1);
    const auto* had = next.answer.as<Answer>();
    answer(context, next.to,
           Message::of(Answer{had->session, had->serial, AnswerStatus::not_primary, {}, no_node, state.epoch}), {});
  }
}

void Node::on(Context& context, NodeId, const PowerOff& off) {
  if (off.epoch <= state.epoch) return;
  abdicate(context, Cause::fenced);
  state.leading = false;
  state.fenced = true;
  while (!state.queue.empty()) state.queue.drop_front(1);
  context.cancel_timer(service_timer);
}

void Node::on(Context& context, NodeId from, const HandOver& hand_over) {
  if (hand_over.epoch <= state.epoch || !state.leading || !state.authority) return;
  if (!state.giving_way) state.giving_way_until = context.now() + options().failover_timeout;
  state.giving_way = hand_over;
  state.giving_way_to = from;
  ship_all(context);
  give_way(context);
}

/// Hands over once the other has all that there is.
void Node::give_way(Context& context) {
  if (!state.giving_way) return;
  const HandOver wanted = *state.giving_way;
  const auto to = std::find_if(state.followers.begin(), state.followers.end(),
                               [&](const Follower& each) { return each.node == wanted.to; });
  if (to == state.followers.end()) return state.giving_way.reset();
  if (!rules().completes_handover(*this, *to)) return;
  const HandedOver done{shard_, wanted.epoch, state.config};
  const NodeId coordinator = state.giving_way_to;
  state.giving_way.reset();
  context.observe(GaveWay{shard_, wanted.epoch, last_index()});
  follow(context, wanted.epoch, wanted.to, Cause::handed_over);
  context.send(coordinator, Message::of(done));
}

}  // namespace orrery::failover
