// Probes and final checks are followed too, but they are no load: they never run during the faults.
#include "tools/intercept/jobs/load_counter.hpp"

#include <algorithm>
#include <variant>

#include "algorithms/spec/records.hpp"
#include "tools/intercept/linux/net/segment.hpp"
#include "tools/intercept/nodes/facts.hpp"

namespace orrery::programs {

void LoadCounter::follow(const Step& step) {
  const NodePlan& plan = config_.plans.at(step.node);
  const bool is_load = plan.kind == NodeKind::driver || plan.kind == NodeKind::suite || !plan.test_commands.empty();
  if (is_load || plan.is_probe() || plan.kind == NodeKind::final) {
    Client& client = clients_[step.node];
    if (step.message != nullptr && client.receive(step.from, *step.message) && is_load) ++sent_.succeeded;
    for (const Effect& effect : step.effects)
      if (const auto* const send = std::get_if<Send>(&effect))
        if (client.send(send->to, send->message) && is_load) ++sent_.attempted;
  }
  if (!is_load && plan.kind != NodeKind::server) return;
  for (const Effect& effect : step.effects) {
    const auto* const observed = std::get_if<Observe>(&effect);
    if (observed == nullptr) continue;
    if (shows_progress(observed->fact)) ++reported_;
    if (const auto* const entry = observed->fact.as<Operated>()) {
      if (entry->type == "invoke") ++printed_.attempted;
      if (entry->type == "ok") ++printed_.succeeded;
    }
  }
}

LoadCounts LoadCounter::counts() const {
  const std::uint64_t attempted = printed_.attempted + sent_.attempted;
  const bool has_built_in_clients = config_.plans.size() < config_.names.size();
  if (attempted == 0 && !has_built_in_clients) return {reported_, reported_};
  return {attempted, printed_.attempted > 0 ? printed_.succeeded : sent_.succeeded};
}

bool LoadCounter::shows_progress(const Message& fact) {
  if (const auto* const lock = fact.as<spec::LockRecord>()) return lock->state == spec::LockState::held;
  const auto* const raft = fact.as<spec::RaftRecord>();
  if (raft == nullptr) return fact.as<spec::RingRecord>() != nullptr;
  const std::uint64_t before = commit_index_;
  commit_index_ = std::max(before, raft->commit.value_or(0));
  return commit_index_ > before;
}

bool LoadCounter::Client::send(NodeId to, const Message& packet) {
  if (const auto* const datagram = packet.as<Datagram>()) {
    if (!datagram->unreachable) ++requests.begun;
    return !datagram->unreachable;
  }
  const auto* const segment = packet.as<Segment>();
  if (segment == nullptr || !segment->by_opener) return false;
  const std::pair key{to, segment->number};
  const bool connects = segment->kind == Segment::Kind::open && connections.try_emplace(key).second;
  const auto found = connections.find(key);
  if (found == connections.end()) return false;
  Exchange& exchange = found->second;
  exchange.is_closed = exchange.is_closed || segment->ends || segment->kind == Segment::Kind::reset;
  const std::uint64_t end = segment->first + segment->bytes.size();
  if (!connects && (segment->bytes.empty() || end <= exchange.sent)) return false;
  exchange.sent = end;
  exchange.replies.add_request(segment->bytes);
  if (!std::exchange(exchange.awaits_reply, true)) ++requests.begun;
  return true;
}

bool LoadCounter::Client::receive(NodeId from, const Message& packet) {
  requests.has_received = true;
  if (const auto* const datagram = packet.as<Datagram>()) {
    if (!datagram->unreachable) ++requests.answered;
    return !datagram->unreachable;
  }
  const auto* const segment = packet.as<Segment>();
  if (segment == nullptr || segment->by_opener) return false;
  const auto found = connections.find({from, segment->number});
  if (found == connections.end()) return false;
  Exchange& exchange = found->second;
  if (segment->kind == Segment::Kind::reset && !exchange.is_closed) requests.was_reset = true;
  const std::optional<ReplyReader::Reply> reply = exchange.replies.add(*segment);
  if (!reply) return false;
  exchange.awaits_reply = false;
  if (!reply->error.empty())
    ++requests.server_errors;
  else if (!exchange.is_closed)
    ++requests.answered;
  return reply->error.empty() && !reply->is_refusal;
}

}  // namespace orrery::programs
