// The reference model of failover, in the order of reference.hpp.
#include "algorithms/failover/reference/reference.hpp"

#include "algorithms/failover/protocol/registry.hpp"
#include "algorithms/kv/commands.hpp"

namespace orrery::failover::reference {

bool is_promise(const Message& message) {
  return message.as<ShipReply>() != nullptr || message.as<HandedOver>() != nullptr || message.as<Vote>() != nullptr ||
         message.as<Configured>() != nullptr || message.as<BeatAck>() != nullptr || message.as<Hello>() != nullptr ||
         message.as<FenceReport>() != nullptr;
}

// ---- A node

/// At most once per epoch, even across restarts, because a restarted node no longer knows what it has shipped. And only
/// with the disk for whose contents it was chosen.
bool is_promoted_by(const Node& node, const Promote& promote) {
  const ShardConfig& config = promote.config;
  return config.primary == node.self && config.epoch >= node.seen.epoch && config.epoch > node.seen.promoted &&
         node.label.whole;
}

std::optional<News> news_in(const Node& node, NodeId from, const Message& message) {
  const Epoch own = node.seen.epoch;
  if (const auto* ship = message.as<Ship>(); ship != nullptr && ship->epoch >= own) return News{ship->epoch, from};
  if (const auto* reply = message.as<ShipReply>(); reply != nullptr && reply->epoch > own) return News{reply->epoch};
  if (const auto* ack = message.as<BeatAck>()) {
    const ShardConfig& told = ack->config;
    // A node's own epoch starts with Promote, not with a report from another process.
    if (told.epoch > own ? told.primary != node.self : told.epoch == own) return News{told.epoch, told.primary};
  }
  return std::nullopt;
}

/// Two logs that have an entry with the same index and epoch are identical up to it. Only a conflict truncates a log:
/// shipped entries may be delayed, and end before entries that were acknowledged since.
Taking take(const Node& node, const Ship& ship) {
  if (ship.epoch < node.seen.epoch) return {false, {}, node.last()};
  if (ship.prev_index > node.last()) return {false, node.last(), node.last()};
  if (node.epoch_at(ship.prev_index) != ship.prev_epoch) return {false, ship.prev_index - 1, node.last()};
  const Index end = ship.prev_index + ship.entries.size();
  for (Index at = ship.prev_index + 1; at <= end; ++at)
    if (node.epoch_at(at) != ship.entries[at - ship.prev_index - 1].epoch) return {true, end, at - 1};
  return {true, end, node.last()};
}

/// The primary no longer relies on the lost disk, and everything committed in earlier epochs precedes this entry.
bool is_whole_again(const Node& node, const Ship& ship, Index agreed) {
  return ship.disk == node.label.disk && ship.settled <= agreed && node.epoch_at(ship.settled) == ship.epoch;
}

std::optional<Replica> after_reply(const Node& node, Replica replica, const ShipReply& reply) {
  if (!node.leads || reply.epoch != node.seen.epoch) return std::nullopt;
  if (reply.disk != replica.disk) {
    if (reply.asked != replica.disk) return std::nullopt;
    replica = {replica.node, reply.disk, node.last() + 1};  // the old disk's acknowledgments are void
  }
  replica.answered = true;
  if (reply.ok) {
    replica.known = true;
    replica.match = std::max(replica.match, reply.index);
    replica.next = std::max(replica.next, replica.match + 1);
  } else if (!replica.known || reply.index >= replica.match) {
    replica.known = false;
    replica.next = std::min(replica.next, reply.index + 1);
  }
  return replica;
}

/// While the in-sync set is changing, an election may find either set, so both must have the entry.
Index settled(const Node& node, const Options& options) {
  Index everywhere = node.durable;
  if (options.replication == Replication::async) return std::max(node.settled, everywhere);
  std::uint32_t copies = 0;
  for (const Replica& replica : node.replicas)
    if (has(node.config.in_sync, replica.node) || (node.proposed && has(node.proposed->in_sync, replica.node))) {
      ++copies;
      everywhere = std::min(everywhere, replica.match);
    }
  return copies >= options.min_in_sync ? std::max(node.settled, everywhere) : node.settled;
}

/// The latest time since which a majority has acknowledged a heartbeat.
Duration lease_begin(const std::vector<Duration>& confirmed) {
  Duration begin = Duration::min();
  for (const Duration sent : confirmed) {
    if (sent <= begin) continue;
    const auto since = std::ranges::count_if(confirmed, [&](Duration other) { return other >= sent; });
    if (2 * since > std::ssize(confirmed)) begin = sent;
  }
  return begin;
}

bool may_propose(const Node& node, const ShardConfig& next, const std::vector<NodeId>& lagging,
                 const Options& options) {
  const ShardConfig& now = node.config;
  if (next != ShardConfig{now.shard, now.epoch, now.version + 1, now.primary, now.reign, next.in_sync}) return false;
  return has(next.in_sync, node.self) && std::ranges::all_of(node.replicas, [&](const Replica& replica) {
           const bool is_in = has(now.in_sync, replica.node);
           if (is_in == has(next.in_sync, replica.node)) return true;
           if (is_in) return has(lagging, replica.node) && next.in_sync.size() > options.min_in_sync;
           return replica.known && replica.match >= node.settled;
         });
}

Message Store::read(const std::string& key) const {
  const auto found = values.find(key);
  return Message::of(found == values.end() ? kv::Value{} : kv::Value{true, found->second});
}

void Store::write(const kv::Request& request) {
  Last& last = sessions[request.session];
  if (request.serial <= last.serial) return;
  last = {request.serial, Message::of(kv::Done{})};
  if (const auto* put = request.command.as<kv::Put>()) {
    values[put->key] = put->value;
  } else if (const auto* append = request.command.as<kv::AppendTo>()) {
    values[append->key] += append->value;
  } else if (const auto* erase = request.command.as<kv::Delete>()) {
    last.result = Message::of(kv::Deleted{values.erase(erase->key) == 1});
  } else if (const auto* cas = request.command.as<kv::Cas>()) {
    const auto found = values.find(cas->key);
    const bool swaps = found != values.end() && found->second == cas->expected;
    if (swaps) found->second = cas->value;
    last.result = Message::of(kv::Swapped{swaps});
  }
}

// ---- A monitor

View after_record(View view, const Message& record) {
  if (const auto* promise = record.as<Promised>()) {
    view.promised = promise->epoch;
    view.voted_for = promise->voted_for;
  } else if (const auto* agreed = record.as<ConfigAgreed>()) {
    view.config = agreed->config;
    view.promised = std::max(view.promised, view.config.epoch);
  } else if (const auto* open = record.as<OpenEpoch>()) {
    view.promised = std::max(view.promised, open->epoch);
  } else if (const auto* wish = record.as<Configure>()) {
    // With Raft, the first configuration of the open epoch determines its primary permanently.
    const ShardConfig& next = wish->config;
    const bool renames = next.epoch == view.config.epoch && next.primary != view.config.primary;
    if (next.epoch == view.promised && accepts(view, next) && !renames) view.config = next;
  }
  return view;
}

bool grants_vote(const View& view, NodeId candidate, const AskVote& ask) {
  return ask.epoch > view.promised || (ask.epoch == view.promised && view.voted_for == candidate);
}

/// A monitor that has promised a newer epoch renews no lease, so a lease can be waited out from the election on.
bool renews_lease(const View& view, NodeId node, const NodeBeat& beat) {
  return node == view.config.primary && beat.leading && beat.epoch == view.config.epoch && beat.epoch >= view.promised;
}

bool accepts(const View& view, const ShardConfig& config) {
  return config.epoch >= view.promised && is_newer(config, view.config);
}

Move next_move(const Attempt& attempt, const Config& config, bool lease_over) {
  const auto once = [](bool made, Move move) { return made ? Move::wait : move; };
  if (!attempt.elected) return Move::wait;
  if (attempt.chosen) return once(attempt.promoted || attempt.consents.size() < config.votes_needed(), Move::promote);
  if (attempt.planned && !attempt.handed) return once(attempt.asked, Move::hand_over);
  if (config.options.fencing == Fencing::controller && !attempt.shut) return once(attempt.ordered, Move::fence);
  if (config.options.fencing == Fencing::lease && !attempt.handed && !lease_over) return Move::wait;
  return Move::choose;
}

/// A silent replica may have the only other copy, so it stays in the set if the set would be too small without it.
ShardConfig successor(const Attempt& attempt, NodeId primary, const std::vector<NodeId>& fit,
                      const std::vector<NodeId>& silent, const Options& options) {
  const ShardConfig& old = attempt.basis;
  ShardConfig next{old.shard, attempt.epoch, 1, primary, primary == old.primary ? old.reign : attempt.epoch, {primary}};
  for (const NodeId node : old.in_sync)
    if (has(fit, node)) add_to(next.in_sync, node);
  for (const NodeId node : old.in_sync)
    if (has(silent, node) && next.in_sync.size() <= options.min_in_sync) add_to(next.in_sync, node);
  return next;
}

// ---- A client

bool answers(const Answer& answer, const kv::Request& request) {
  return answer.session == request.session && answer.serial == request.serial;
}

/// A rejection applies to one copy of a request. Another copy may have taken effect, or still may.
std::optional<Outcome> outcome_of(const Answer& answer) {
  if (answer.status == AnswerStatus::done) return Outcome::ok;
  if (answer.status == AnswerStatus::unknown_command) return Outcome::fail;
  if (answer.status == AnswerStatus::superseded) return Outcome::unknown;
  return std::nullopt;
}

}  // namespace orrery::failover::reference
