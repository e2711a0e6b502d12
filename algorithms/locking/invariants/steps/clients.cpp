// A reply counts as evidence before the effects of its step are checked. Only a hold's start and end are the client's
// own word.
#include "algorithms/locking/invariants/steps/clients.hpp"

#include <algorithm>
#include <variant>

#include "algorithms/locking/commands.hpp"
#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/locking/protocol/service/lock_commands.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::locking {
namespace {

void add_once(std::vector<NodeId>& nodes, NodeId node) {
  if (!std::ranges::contains(nodes, node)) nodes.push_back(node);
}

}  // namespace

void ClientChecker::on_step(const NodeStep& step, const StepSettings& settings) {
  if (step.kind == EventKind::start) on_start(step);
  if (step.kind == EventKind::arrival) {
    command_ = step.inputs.operation->command;
    request_.round = first_round_ = 0;
    request_.by.clear();
  }
  if (step.message != nullptr) on_reply(step, settings);
  for (const Effect& effect : step.effects) {
    if (const auto* send = std::get_if<Send>(&effect)) on_send(step, settings, send->message);
    if (const auto* finish = std::get_if<Finish>(&effect)) on_finish(step, settings, finish->outcome);
    const auto* observe = std::get_if<Observe>(&effect);
    if (observe == nullptr) continue;
    if (const auto* began = observe->fact.as<HoldBegan>()) on_began(step, settings, *began);
    if (const auto* ended = observe->fact.as<HoldEnded>()) end_hold(ended->lock);
    if (const auto* lost = observe->fact.as<HoldLost>()) end_hold(lost->lock);
  }
  if (held_.empty()) return;
  const auto& [lease_end, lock] = *lease_ends_.begin();
  step.check(StepClaim::confirmed_by_quorum, step.inputs.now < (keepalive_ ? session_until_ : lease_end), [&] {
    return cited(step.world, "{} relies on {} beyond the time that the servers have confirmed", step.node,
                 CitedKey{lock});
  });
}

void ClientChecker::on_start(const NodeStep& step) {
  FirstIdentifiers earlier{};
  // A clock that does not advance, as in the model checker, cannot tell two boots apart.
  for (std::size_t i = 0; i < earlier.size() && booted_ != step.inputs.wall; ++i)
    earlier[i] = first_[i] ? first_[i] : earlier_[i];
  *this = {};
  booted_ = step.inputs.wall;
  earlier_ = earlier;
}

void ClientChecker::on_reply(const NodeStep& step, const StepSettings& settings) {
  if (const auto* written = step.received<WriteReply>()) {
    if (written->accepted && written->round == request_.round) add_once(request_.by, step.from);
  } else if (const auto* reply = step.received<kv::Reply>()) {
    const bool confirms = keepalive_ && reply->session == keepalive_->asker && reply->serial == keepalive_->serial &&
                          reply->status == kv::Status::ok && reply->result.as<Taken>() != nullptr;
    if (confirms) session_until_ = std::max(session_until_, keepalive_->sent + settings.valid);
  } else if (const auto* lease = step.received<LeaseReply>(); lease != nullptr && lease->status == LeaseStatus::done) {
    if (const std::string* lock = find_value(renewed_, lease->round)) {
      HeldLock& held = held_.at(*lock);
      add_once(held.renewal.by, step.from);
      if (held.renewal.by.size() < settings.quorum) return;
      auto end = lease_ends_.extract({held.until, *lock});
      end.value().first = held.until = std::max(held.until, held.renewal.sent + settings.valid);
      lease_ends_.insert(std::move(end));
    } else if (first_round_ != 0 && lease->round >= first_round_ && lease->round <= request_.round) {
      add_once(request_.by, step.from);
    }
  }
}

void ClientChecker::on_send(const NodeStep& step, const StepSettings& settings, const Message& sent) {
  if (const auto* take = sent.as<SetNx>()) return on_take(step, settings, *take);
  if (const auto* extend = sent.as<Extend>()) return on_extend(step, *extend);
  if (const auto* write = sent.as<Write>()) return on_write(step, settings, *write);
  if (const auto* request = sent.as<kv::Request>()) return on_session_request(step, *request);
  const auto* free = sent.as<Free>();
  if (free == nullptr) return;
  has_attempt_ended_ |= free->owner == attempt_;
  if (command_.as<Release>() == nullptr) return;
  request_.round = free->round;
  if (first_round_ == 0) first_round_ = free->round;
}

void ClientChecker::on_take(const NodeStep& step, const StepSettings& settings, const SetNx& take) {
  if (take.round == request_.round && take.owner == attempt_) return;  // the same request, to another server
  check_first(step, Identifier::round, take.round);
  check_first(step, Identifier::owner, take.owner.boot);
  const bool is_same_attempt = std::exchange(attempt_, take.owner) == take.owner;
  step.check(StepClaim::requests_distinct, !is_same_attempt || !has_attempt_ended_, [&] {
    return cited(step.world, "{} requests {} as an attempt that has ended, whose release may still arrive", step.node,
                 CitedKey{take.lock});
  });
  has_attempt_ended_ = false;
  // After a redirect, a copy of the first request may be the one that started the lease.
  if (!is_same_attempt || settings.is_independent) request_.sent = step.inputs.now;
  request_.round = first_round_ = take.round;
  request_.by.clear();
}

void ClientChecker::on_extend(const NodeStep& step, const Extend& extend) {
  HeldLock* held = find_value(held_, extend.lock);
  step.check(StepClaim::used_while_held, held != nullptr && held->owner == extend.owner, [&] {
    return cited(step.world, "{} renews {}, which it does not hold", step.node, CitedKey{extend.lock});
  });
  if (held == nullptr || held->renewal.round == extend.round) return;
  renewed_.erase(held->renewal.round);
  renewed_[extend.round] = extend.lock;
  held->renewal = {extend.round, step.inputs.now};
}

void ClientChecker::on_write(const NodeStep& step, const StepSettings& settings, const Write& write) {
  check_first(step, Identifier::round, write.round);
  request_.round = write.round;
  const auto* held = find_where(held_, [&](const auto& each) { return each.second.owner == write.owner; });
  const bool may_write = held != nullptr ? held->second.token == write.token : !settings.checks_before_write;
  step.check(StepClaim::used_while_held, may_write, [&] {
    return cited(step.world, "{} writes to {} with token {}, although it holds no lock with that token", step.node,
                 CitedKey{write.resource}, write.token.value);
  });
}

void ClientChecker::on_session_request(const NodeStep& step, const kv::Request& request) {
  const bool opens = request.command.as<Open>() != nullptr;
  if (!opens && request.command.as<KeepAlive>() == nullptr) return;
  if (keepalive_ && keepalive_->asker == request.session && keepalive_->serial == request.serial) return;  // a retry
  keepalive_ = {request.session, request.serial, step.inputs.now};
  if (!opens) return;
  check_first(step, Identifier::session, request.session.boot);
  session_until_ = {};
}

void ClientChecker::on_began(const NodeStep& step, const StepSettings& settings, const HoldBegan& began) {
  if (!keepalive_)
    step.check(StepClaim::confirmed_by_quorum, began.owner == attempt_ && request_.by.size() >= settings.quorum, [&] {
      return cited(step.world, "{} acquires {} although {} servers have granted its request, and it needs {}",
                   step.node, CitedKey{began.lock}, request_.by.size(), settings.quorum);
    });
  end_hold(began.lock);
  const Monotonic until = request_.sent + settings.valid;
  held_[began.lock] = {began.owner, began.token, until};
  lease_ends_.emplace(until, began.lock);
}

void ClientChecker::on_finish(const NodeStep& step, const StepSettings& settings, Outcome outcome) {
  has_attempt_ended_ = true;
  if (outcome != Outcome::ok) return;
  if (const auto* hold = command_.as<Hold>())
    step.check(StepClaim::used_while_held, held_.contains(hold->lock), [&] {
      return cited(step.world, "{} finishes its work under {}, which it has lost", step.node, CitedKey{hold->lock});
    });
  const bool writes = command_.as<WriteTo>() != nullptr;
  // The release of a session's lock is left to lock.released.
  if (writes || (command_.as<Release>() != nullptr && !keepalive_))
    step.check(StepClaim::confirmed_by_quorum, request_.by.size() >= (writes ? 1 : settings.quorum), [&] {
      return cited(step.world, "{} reports a {} that has not been confirmed", step.node, writes ? "write" : "release");
    });
}

void ClientChecker::check_first(const NodeStep& step, Identifier kind, std::uint64_t value) {
  const auto index = static_cast<std::size_t>(kind);
  if (first_[index]) return;
  first_[index] = value;
  step.check(StepClaim::requests_distinct, earlier_[index] != value, [&] {
    return cited(step.world, "{} uses the same {} numbers as before its restart", step.node,
                 enum_names<Identifier>[index]);
  });
}

void ClientChecker::end_hold(const std::string& lock) {
  const auto held = held_.extract(lock);
  if (held.empty()) return;
  lease_ends_.erase({held.mapped().until, lock});
  renewed_.erase(held.mapped().renewal.round);
}

}  // namespace orrery::locking
