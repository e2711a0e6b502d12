// Unless a server refuses a request immediately, it may have executed it, whether or not it replied.
#include "algorithms/locking/invariants/lasting.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/locking/invariants/find_where.hpp"

namespace orrery::locking {

namespace {

bool refuses_at_once(const Step& step, std::uint64_t round) {
  return std::any_of(step.effects.begin(), step.effects.end(), [&](const Effect& effect) {
    const auto* send = std::get_if<Send>(&effect);
    const auto* reply = send == nullptr ? nullptr : send->message.as<LeaseReply>();
    return reply != nullptr && send->to == step.from && reply->round == round && reply->status != LeaseStatus::done;
  });
}

}  // namespace

void LastingLeases::begin(const Step& step) {
  // It may give the leases that it recovers from disk their full length again.
  for (Lasting& lease : leases_)
    if (lease.at == step.node) lease.until = std::max(lease.until, step.now + lease.length + drift_);
}

void LastingLeases::arrive(const Step& step) {
  const Message& message = *step.message;
  if (const auto* take = message.as<SetNx>()) {
    if (refuses_at_once(step, take->round)) return;
    Lasting& lease = lengthen(step, take->lock, take->owner, take->lease, take->lease);
    lease.taken = step.now;
    lease.round = take->round;
  } else if (const auto* request = message.as<Extend>()) {
    extend(step, *request);
  } else if (const auto* free = message.as<Free>()) {
    if (returned_.size() == arrivals_kept) returned_.pop_front();
    returned_.push_back({step.node, step.from, free->round, free->lock, free->owner, step.now});
  } else if (const auto* told = message.as<Snapshot>()) {
    for (const Lease& lease : told->table.leases) lengthen(step, lease.lock, lease.owner, lease.length, lease.until);
  } else if (const auto* change = message.as<Replicate>(); change != nullptr && !change->freed) {
    const Lease& lease = change->lease;
    lengthen(step, lease.lock, lease.owner, lease.length, lease.until);
  }
}

void LastingLeases::extend(const Step& step, const Extend& request) {
  const Lasting* lease = find(step.node, request.lock, request.owner);
  const bool in_time = lease != nullptr && step.now <= lease->until;
  if (in_time) lengthen(step, request.lock, request.owner, request.lease, request.lease);
  Extension* copy = find_where(extensions_, [&](const Extension& each) {
    return each.at == step.node && each.from == step.from && each.round == request.round;
  });
  if (copy != nullptr) {
    copy->in_time |= in_time;
    return;
  }
  if (extensions_.size() == arrivals_kept) extensions_.pop_front();
  extensions_.push_back({step.node, step.from, request.round, request.lock, in_time});
}

const Extension* LastingLeases::answer(const Step& step, NodeId to, const LeaseReply& reply) {
  if (reply.status != LeaseStatus::done) return nullptr;
  const auto is_asked = [&](const auto& each) {
    return each.at == step.node && each.from == to && each.round == reply.round;
  };
  if (const Extension* extension = find_where(extensions_, is_asked)) return extension;
  if (const auto at = std::find_if(returned_.begin(), returned_.end(), is_asked); at != returned_.end()) {
    end(*at);
    returned_.erase(at);
    return nullptr;
  }
  // A new holder replaces those whose leases have expired, and recovery from disk does not restore them.
  const Lasting* given = find_where(leases_, [&](const Lasting& lease) {
    return lease.at == step.node && lease.owner.client == to && lease.round == reply.round;
  });
  if (given == nullptr) return nullptr;
  std::erase_if(leases_, [&, lock = given->lock](const Lasting& lease) {
    return lease.at == step.node && lease.lock == lock && lease.until < step.now;
  });
  return nullptr;
}

Lasting* LastingLeases::find(NodeId at, const std::string& lock, const Owner& owner) {
  return find_where(leases_,
                    [&](const Lasting& each) { return each.at == at && each.owner == owner && each.lock == lock; });
}

Lasting& LastingLeases::lengthen(const Step& step, const std::string& lock, const Owner& owner, Duration length,
                                 Duration left) {
  Lasting* lease = find(step.node, lock, owner);
  if (lease == nullptr) lease = &leases_.emplace_back(Lasting{step.node, lock, owner, length, {}, {}, 0});
  lease->until = std::max(lease->until, step.now + left + drift_);
  return *lease;
}

void LastingLeases::end(const Returned& returned) {
  std::erase_if(leases_, [&](const Lasting& lease) {
    return lease.at == returned.at && lease.owner == returned.owner && lease.lock == returned.lock &&
           lease.taken <= returned.when;
  });
}

}  // namespace orrery::locking
