// A primary has executed a request unless it refuses it in the same step.
#include "algorithms/locking/invariants/steps/lease_servers.hpp"

#include <algorithm>
#include <variant>

#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::locking {
namespace {

const LeaseServerState& state_of_server(const Step& step) { return step.process.as<LeaseServer>()->state; }

bool sends_refusal(const Step& step) {
  return std::ranges::any_of(step.effects, [](const Effect& effect) {
    const auto* send = std::get_if<Send>(&effect);
    const auto* reply = send == nullptr ? nullptr : send->message.as<LeaseReply>();
    return reply != nullptr && reply->status != LeaseStatus::done;
  });
}

/// Whether the table has the lease as a primary has sent it, with the time that is left in place of its end.
bool has_replicated(const LeaseTable& table, const Lease& sent, const Step& step) {
  const Lease* own = table.find(sent.lock);
  const Duration now = std::min(step.inputs.now.time_since_epoch(), step.inputs.wall.time_since_epoch());
  return own != nullptr && own->owner == sent.owner && own->until >= now + sent.until && table.last >= sent.token;
}

}  // namespace

void LeaseServerChecker::on_step(const NodeStep& step, const StepSettings& settings) {
  if (step.kind == EventKind::start) on_start(step, settings);
  if (step.kind == EventKind::durable) durable_ = step.inputs.durable;
  last_step_ = step.inputs.now;
  for (const Effect& effect : step.effects)
    if (const auto* append = std::get_if<Append>(&effect)) appended_ = append->lsn;
  const LeaseServerState& state = state_of_server(step);
  const std::uint64_t epoch = state.role == ServerRole::primary ? state.epoch : 0;
  if (std::exchange(epoch_, epoch) != epoch) take_over(step);

  bool is_refused = false;
  if (epoch_ != 0 && step.message != nullptr) {
    using enum LeaseRequest::Kind;
    if (const auto* set = step.received<SetNx>())
      is_refused = on_request(step, settings, {take, set->round, set->lock, set->owner, set->lease});
    else if (const auto* more = step.received<Extend>())
      is_refused = on_request(step, settings, {extend, more->round, more->lock, more->owner, more->lease});
    else if (const auto* free = step.received<Free>())
      is_refused = on_request(step, settings, {release, free->round, free->lock, free->owner});
    else if (const auto* ack = step.received<Replicated>(); ack != nullptr && ack->epoch == epoch_)
      replicas_[step.from] = std::max(replicas_[step.from], ack->offset);
  }
  for (const Effect& effect : step.effects) {
    const auto* send = std::get_if<Send>(&effect);
    if (send == nullptr) continue;
    if (send->message.as<LeaseReply>() != nullptr && !is_refused) check_reply(step, settings, *send);
    if (send->message.as<Replicated>() != nullptr) check_replicated(step, *send);
  }
}

void LeaseServerChecker::on_start(const NodeStep& step, const StepSettings& settings) {
  const Durable& journal = *step.inputs.journal;
  const Lsn survived = journal.base + inspect(journal).usable;
  // Without its disk, or with a clock that does not advance, a server cannot tell two boots apart.
  if (std::exchange(booted_, step.inputs.wall) == step.inputs.wall || survived == Lsn{}) boot_.reset();
  earlier_boot_ = boot_;
  acknowledged_ = Progress();
  appended_ = durable_ = survived;
  const bool recovers = settings.is_alone && settings.is_persistent && settings.has_steady_clocks;
  if (recovers && state_of_server(step).role == ServerRole::primary) check_recovered(step);
  epoch_ = 0;
  locks_.clear();
  unanswered_.clear();
}

void LeaseServerChecker::check_recovered(const NodeStep& step) const {
  for (const auto& [lock, change] : locks_) {
    const bool is_released = change.until == Monotonic::min();
    if (change.position.lsn > durable_ || (!is_released && change.until <= last_step_)) continue;
    const Lease* lease = state_of_server(step).table.find(lock);
    step.check(StepClaim::acknowledged_is_kept,
               is_released ? lease == nullptr : lease != nullptr && lease->owner == change.owner, [&] {
                 return cited(step.world, "{} restarts without the {} of {} by {}, which was on its disk", step.node,
                              is_released ? "release" : "lease", CitedKey{lock}, change.owner.client);
               });
  }
}

void LeaseServerChecker::take_over(const NodeStep& step) {
  locks_.clear();
  unanswered_.clear();
  replicas_.clear();
  const LeaseServerState& state = state_of_server(step);
  for (const Lease& lease : state.table.leases)
    locks_[lease.lock] = {lease.owner, std::min(Monotonic(lease.until), step.inputs.now + lease.length), {durable_, 1}};
}

bool LeaseServerChecker::on_request(const NodeStep& step, const StepSettings& settings, const LeaseRequest& request) {
  using enum LeaseRequest::Kind;
  const bool is_refused = sends_refusal(step);
  const LastChange* last = find_value(locks_, request.lock);
  const bool is_held = last != nullptr && last->until > step.inputs.now;
  const bool is_holder = is_held && last->owner == request.owner;
  const bool is_repeated = request.kind == take && is_holder;  // either reply is true then
  if (settings.has_steady_clocks && !is_repeated)
    step.check(StepClaim::lease_kept, is_refused != (request.kind == take ? !is_held : is_holder), [&] {
      return cited(step.world, "{} {} the request of {} to {} {}, which {} holds{}", step.node,
                   is_refused ? "refuses" : "executes", step.from, name_of(request.kind), CitedKey{request.lock},
                   is_held ? last->owner.client : no_node,
                   is_held && !is_holder && last->owner.client == step.from ? " in another attempt" : "");
    });
  if (is_refused) return true;
  // By a wall clock, a lease may last longer than this checker thinks.
  const bool may_be_repeated = is_repeated || (!settings.has_steady_clocks && request.kind == take && last != nullptr &&
                                               last->owner == request.owner);
  if (!may_be_repeated) {
    // A change that a persistent server has not logged needs the next record.
    const Lsn lsn = settings.is_persistent ? std::max(appended_, step.inputs.appended + 1) : Lsn{};
    const Monotonic until = request.kind == release ? Monotonic::min() : step.inputs.now + request.lease;
    last = &(locks_[request.lock] = {request.owner, until, {lsn, state_of_server(step).offset}});
  }
  unanswered_.emplace(std::pair(step.from, request.round), last->position);
  return false;
}

void LeaseServerChecker::check_reply(const NodeStep& step, const StepSettings& settings, const Send& send) {
  const LeaseReply& reply = *send.message.as<LeaseReply>();
  const auto [first, end] = unanswered_.equal_range({send.to, reply.round});
  if (reply.status == LeaseStatus::done) {
    const bool is_on_disk = first != end && first->second.lsn <= std::max(durable_, send.after);
    const auto has_change = [&](const auto& replica) { return replica.second >= first->second.offset; };
    step.check(StepClaim::acknowledged_is_kept,
               is_on_disk && (settings.is_alone || std::ranges::count_if(replicas_, has_change) >= settings.acks), [&] {
                 return cited(step.world, "{} confirms a request of {} before the change is on {}", step.node, send.to,
                              is_on_disk ? "enough replicas" : "its disk");
               });
  }
  if (first != end) unanswered_.erase(first);
}

void LeaseServerChecker::check_replicated(const NodeStep& step, const Send& send) {
  const Replicated& ack = *send.message.as<Replicated>();
  boot_ = ack.boot;
  if (ack.offset == 0) return;  // it has nothing
  const Progress now{ack.epoch, ack.offset};
  const Progress before = std::exchange(acknowledged_, now);
  const auto* face = step.before.get<LeaseServerFace>();
  const auto* all = step.received<Snapshot>();
  // It may have acknowledged later changes before its restart.
  const bool predates_boot = all != nullptr && (all->boot != ack.boot || all->boot == earlier_boot_);
  const bool goes_back = now < before || (face != nullptr && ack.epoch < face->epoch) || predates_boot;
  const LeaseTable& table = state_of_server(step).table;
  const auto has = [&](const Lease& sent) { return has_replicated(table, sent, step); };
  bool has_all = now == before;
  if (all != nullptr && Progress{all->epoch, all->offset} == now)
    has_all = std::ranges::all_of(all->table.leases, has) && table.leases.size() == all->table.leases.size();
  if (const auto* one = step.received<Replicate>(); one != nullptr && Progress{one->epoch, one->offset} == now)
    has_all = before == Progress{ack.epoch, ack.offset - 1} &&
              (one->freed ? table.find(one->lease.lock) == nullptr : has(one->lease));
  const bool is_on_disk = std::max(durable_, send.after) >= appended_;
  step.check(StepClaim::acknowledged_is_kept, !goes_back && has_all && is_on_disk, [&] {
    return cited(step.world, "{} acknowledges change {} of epoch {} to {}, {}", step.node, ack.offset, ack.epoch,
                 send.to,
                 goes_back  ? "which may undo later ones"
                 : !has_all ? "although it lacks that change or an earlier one"
                            : "before it is on disk");
  });
}

}  // namespace orrery::locking
