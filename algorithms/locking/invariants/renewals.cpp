// A lock that ends before its time is left to lock.not_given_up_early and lock.session_kept.
#include "algorithms/locking/invariants/renewals.hpp"

#include <algorithm>
#include <variant>

#include "algorithms/kv/wire.hpp"
#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/messages.hpp"
#include "algorithms/locking/protocol/service/lock_commands.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::locking {

void RenewalChecker::on_step(const LockStep& step, const ClientTimes& times) {
  // Two requests, each redirected once, and the timer between them can all be this late without harm.
  const Duration tolerance = std::min(times.renew, times.valid - times.renew) / 6;
  if (tolerance <= Duration(0) || step.kind == EventKind::fault) return;
  const Monotonic now = step.inputs.now;
  const auto is_overdue = [&](const auto& each) { return each.due < now; };
  if (std::erase_if(requests_, is_overdue) + std::erase_if(timers_, is_overdue) > 0) last_fault_ = now;
  if (step.kind == EventKind::timer) forget(step.inputs.timer);
  on_message(step);
  for (const Effect& effect : step.effects) {
    if (const auto* send = std::get_if<Send>(&effect)) on_send(*send, now + tolerance);
    if (const auto* cancel = std::get_if<CancelTimer>(&effect)) forget(cancel->timer);
    if (const auto* set = std::get_if<SetTimer>(&effect)) {
      forget(set->timer);
      timers_.push_back({set->timer, now + set->after + tolerance});
    }
    const auto* observe = std::get_if<Observe>(&effect);
    if (observe == nullptr) continue;
    const auto* lost = observe->fact.as<HoldLost>();
    const bool has_expired = lost != nullptr && lost->left <= Duration(0);
    step.check(Claim::holder_keeps_lock, !has_expired || last_fault_ >= now - times.valid, [&] {
      return cited(step.world, "{} lets {} expire, although it ran on time and the servers answered it promptly for {}",
                   step.node, CitedKey{lost->lock}, print_duration(times.valid));
    });
  }
}

void RenewalChecker::on_send(const Send& send, Monotonic due) {
  if (const auto* take = send.message.as<SetNx>()) requests_.push_back({send.to, 0, take->round, due, true});
  if (const auto* extend = send.message.as<Extend>()) requests_.push_back({send.to, 0, extend->round, due});
  const auto* request = send.message.as<kv::Request>();
  if (request != nullptr && (request->command.as<Open>() != nullptr || request->command.as<KeepAlive>() != nullptr))
    requests_.push_back({send.to, request->session.boot, request->serial.value, due});
}

void RenewalChecker::on_message(const LockStep& step) {
  const auto note = [&](bool is_granted, NodeId redirect) {
    if (is_granted)
      leader_ = step.from;
    else if (redirect == no_node || redirect != leader_)
      last_fault_ = step.inputs.now;
  };
  if (const auto* lease = step.received<LeaseReply>()) {
    const std::optional<Request> request = answer(step.from, 0, lease->round);
    if (request && (lease->status != LeaseStatus::refused || !request->may_be_refused))
      note(lease->status == LeaseStatus::done, lease->primary);
  } else if (const auto* reply = step.received<kv::Reply>()) {
    if (answer(step.from, reply->session.boot, reply->serial.value))
      note(reply->result.as<Taken>() != nullptr, reply->status == kv::Status::not_leader ? reply->leader : no_node);
  }
}

std::optional<RenewalChecker::Request> RenewalChecker::answer(NodeId server, std::uint64_t session,
                                                              std::uint64_t number) {
  const auto found = std::ranges::find_if(requests_, [&](const Request& each) {
    return each.server == server && each.session == session && each.number == number;
  });
  if (found == requests_.end()) return std::nullopt;
  const Request request = *found;
  requests_.erase(found);
  return request;
}

void RenewalChecker::forget(TimerId timer) {
  std::erase_if(timers_, [&](const Timer& each) { return each.id == timer; });
}

}  // namespace orrery::locking
