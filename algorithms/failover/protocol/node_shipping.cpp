// The log: one primary an epoch appends to it, and a replica takes over what the primary of the greatest epoch has,
// entry by entry; where its own differs, its own is cut off.
#include <algorithm>

#include "algorithms/failover/protocol/node.hpp"
#include "algorithms/failover/protocol/records.hpp"
#include "algorithms/failover/protocol/rules.hpp"

namespace orrery::failover {

namespace {
constexpr std::uint64_t entries_per_ship = 64;
}  // namespace

void Node::append(Context& context, Entry entry) {
  const std::uint64_t before = state.log.empty() ? 0 : state.log.back().hash;
  const std::uint64_t hash = hash_after(before, entry);
  const Lsn lsn = context.append(Message::of(EntryLogged{last_index() + 1, entry, state.settled}));
  if (const auto* request = entry.request.as<kv::Request>()) state.machine.apply(*request);
  state.log.push_back({std::move(entry), lsn, hash});
}

/// REQUIRES: 1 <= from <= last_index().
void Node::cut_from(Context& context, Index from) {
  context.observe(Discarded{shard_, state.epoch, from, last_index(), rules().acknowledged_from(state, from)});
  context.append(Message::of(LogCut{from}));
  state.log.truncate(from.value - 1);
  state.acknowledged = std::min(state.acknowledged, last_index());
  state.settled = std::min(state.settled, last_index());
  state.durable_index = std::min(state.durable_index, last_index());
  rebuild();
}

/// Carries out the whole log again.
void Node::rebuild() {
  state.machine = {};
  std::uint64_t hash = 0;
  for (std::uint64_t i = 0; i < state.log.size(); ++i) {
    const Entry& entry = state.log[i].entry;
    hash = hash_after(hash, entry);
    if (const auto* request = entry.request.as<kv::Request>()) state.machine.apply(*request);
    if (state.log[i].hash != hash) state.log.write(i).hash = hash;
  }
}

/// One of whom nothing is known yet.
Follower Node::follower_of(const Context& context, NodeId node, DiskId disk) const {
  Follower follower;
  follower.node = node;
  follower.disk = disk;
  follower.next = last_index() + 1;
  follower.lag = context.now();
  follower.mark = rules().first_mark(last_index());
  return follower;
}

void Node::ship_to(Context& context, Follower& follower) {
  Ship ship{state.epoch, follower.next - 1, epoch_at(follower.next - 1), {}, state.settled, follower.disk};
  while (follower.known && follower.next <= last_index() && ship.entries.size() < entries_per_ship) {
    ship.entries.push_back(state.log[follower.next.value - 1].entry);
    ++follower.next;
  }
  context.send_now(follower.node, Message::of(std::move(ship)));
}

void Node::ship_all(Context& context) {
  for (Follower& follower : state.followers)
    if (!follower.known || follower.next <= last_index()) ship_to(context, follower);
}

void Node::ship_round(Context& context) {
  if (!state.leading || options().ship_every == Duration(0)) return;
  ship_all(context);
  context.set_timer(ship_timer, options().ship_every);
}

void Node::on(Context& context, NodeId from, const Ship& ship) {
  const auto reply = [&](Epoch epoch, bool ok, Index index) {
    return Message::of(ShipReply{epoch, ok, index, state.disk, ship.disk});
  };
  if (!rules().accepts_entries(ship.epoch, state.epoch)) return context.send(from, reply(state.epoch, false, {}));
  follow(context, ship.epoch, from, Cause::newer_epoch);
  if (state.leading) return;
  if (ship.prev_index > last_index()) return context.send(from, reply(ship.epoch, false, last_index()));
  if (!rules().entries_match(epoch_at(ship.prev_index), ship.prev_epoch)) {
    // Nothing of that epoch agrees: look before its first entry.
    Index before = ship.prev_index - 1;
    while (before.value > 0 && epoch_at(before) == epoch_at(ship.prev_index)) before = before - 1;
    return context.send(from, reply(ship.epoch, false, before));
  }
  if (const std::optional<Index> first = rules().first_to_discard(*this, ship)) cut_from(context, *first);
  Index index = ship.prev_index;
  for (const Entry& entry : ship.entries)
    if (++index > last_index()) append(context, entry);
  state.settled = std::max(state.settled, std::min(ship.settled, index));
  if (!state.whole && rules().has_caught_up(*this, ship, index)) {
    label_disk(context, true);
    context.observe(RegainedAll{shard_});
  }
  context.send(from, reply(ship.epoch, true, index));
}

void Node::on(Context& context, NodeId from, const ShipReply& reply) {
  if (reply.epoch > state.epoch) return follow(context, reply.epoch, no_node, Cause::newer_epoch);
  if (!state.leading || reply.epoch < state.epoch) return;
  const auto follower = std::find_if(state.followers.begin(), state.followers.end(),
                                     [&](const Follower& each) { return each.node == from; });
  if (follower == state.followers.end()) return;
  if (reply.disk != follower->disk) {
    if (reply.asked != follower->disk) return;  // late, from a disk that is lost
    *follower = follower_of(context, from, reply.disk);
  }
  follower->answered = true;
  if (!reply.ok) {
    // Something was lost on the way, or overtaken: looks for where the logs agree, one message at a time.
    const bool late = follower->known && reply.index < follower->match;
    if (late) return;
    follower->known = false;
    follower->next = std::min(follower->next, std::min(reply.index, last_index()) + 1);
    return ship_to(context, *follower);
  }
  follower->known = true;
  follower->match = std::max(follower->match, reply.index);
  follower->next = std::max(follower->next, follower->match + 1);
  if (follower->match >= follower->mark) follower->lag.reset();
  // Who is to take over gets the rest at once: writes wait for it.
  const bool at_once = options().ship_every == Duration(0) || (state.giving_way && state.giving_way->to == from);
  if (rules().ships_after_reply(*follower, last_index()) && at_once) ship_to(context, *follower);
  settle(context);
}

void Node::settle(Context& context) {
  if (!state.leading) return;
  const Index upto = syncs() ? settled_by_replicas() : state.durable_index;
  state.settled = std::max(state.settled, upto);
  release(context);
  give_way(context);
}

}  // namespace orrery::failover
