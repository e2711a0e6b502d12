// The in-sync set: those without whom nothing is acknowledged, and of whom alone a primary is chosen. The primary alone
// can't change it. A change is proposed to the monitors and holds once a majority has it on disk; until then the
// primary waits for the old set and the new one, so that whichever of them an election finds has all that was
// acknowledged. It never gets smaller than what an acknowledgement takes: nothing would be won, and of a set of one all
// is lost with one disk (Kafka's eligible leader replicas, KIP-966). source: Kafka's in-sync replicas, whose changes go
// through the controller (KIP-497)
#include <algorithm>

#include "algorithms/failover/protocol/node.hpp"
#include "algorithms/failover/protocol/rules.hpp"

namespace orrery::failover {

Index Node::settled_by_replicas() const {
  Index upto = state.durable_index;
  std::uint32_t replicas = 0;
  for (const Follower& follower : state.followers) {
    const bool needed =
        has(state.config.in_sync, follower.node) || (state.proposed && has(state.proposed->in_sync, follower.node));
    if (!needed) continue;
    ++replicas;
    upto = std::min(upto, follower.match);
  }
  return replicas < options().min_in_sync ? state.settled : upto;
}

void Node::look_at_followers(Context& context) {
  for (Follower& follower : state.followers)
    if (follower.match < last_index() && !follower.lag) {
      follower.lag = context.now();
      follower.mark = last_index();
    }
  if (state.giving_way && rules().abandons_handover(state, context.now())) state.giving_way.reset();
  if (!syncs() || !state.authority) return;
  if (state.proposed) return propose(context);
  std::vector<NodeId> wanted = state.config.in_sync;
  for (const Follower& follower : state.followers) {
    const bool is_in = has(wanted, follower.node);
    const bool lags = follower.lag && context.now() - *follower.lag > options().drop_after;
    if (is_in && lags && rules().may_shrink(wanted, options())) std::erase(wanted, follower.node);
    if (!is_in && follower.known && follower.match >= state.settled && follower.match + 8 >= last_index())
      add_to(wanted, follower.node);
  }
  if (wanted == state.config.in_sync) return;
  ShardConfig next = state.config;
  ++next.version;
  next.in_sync = std::move(wanted);
  state.proposed = std::move(next);
  state.consents.clear();
  propose(context);
}

void Node::propose(Context& context) {
  const Message message = Message::of(Configure{*state.proposed});
  for (const NodeId monitor : config_->cast.monitors)
    if (!has(state.consents, monitor)) context.send(monitor, message);
}

void Node::on(Context& context, NodeId from, const Configured& configured) {
  if (!state.leading || !state.proposed || configured.epoch != state.epoch ||
      configured.version != state.proposed->version)
    return;
  add_to(state.consents, from);
  if (state.consents.size() < config_->consents_needed()) return;
  state.config = *state.proposed;
  state.proposed.reset();
  context.observe(InSyncChanged{shard_, state.epoch, state.config.version,
                                static_cast<std::uint32_t>(state.config.in_sync.size())});
  settle(context);
}

}  // namespace orrery::failover
