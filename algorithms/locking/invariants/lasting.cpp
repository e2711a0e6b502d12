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
  for (auto at = leases_.lower_bound({step.node, {}}); at != leases_.end() && at->first.first == step.node; ++at)
    for (auto& [owner, lease] : at->second) lease.until = std::max(lease.until, step.now + lease.length + drift_);
  std::erase_if(takes_, [&](const auto& take) { return std::get<0>(take.first) == step.node; });
}

void LastingLeases::arrive(const Step& step) {
  const Message& message = *step.message;
  if (const auto* take = message.as<SetNx>()) {
    if (refuses_at_once(step, take->round)) return;
    lengthen(step, take->lock, take->owner, take->lease, take->lease).taken = step.now;
    takes_.emplace(Request{step.node, step.from, take->round}, take->lock);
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
  const auto* owners = find_value(leases_, {step.node, request.lock});
  const Lasting* lease = owners == nullptr ? nullptr : find_value(*owners, request.owner);
  const bool in_time = lease != nullptr && step.now <= lease->until;
  if (in_time) lengthen(step, request.lock, request.owner, request.lease, request.lease);
  Extension* copy = find_where(extensions_, [&](const Extension& each) {
    return each.round == request.round && each.at == step.node && each.from == step.from;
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
  if (const auto take = takes_.extract({step.node, to, reply.round})) {
    // A new holder replaces those whose leases have expired, and recovery from disk does not restore them.
    std::erase_if(leases_[{step.node, take.mapped()}], [&](const auto& each) { return each.second.until < step.now; });
    return nullptr;
  }
  const auto is_asked = [&](const auto& each) {
    return each.round == reply.round && each.at == step.node && each.from == to;
  };
  if (const Extension* extension = find_where(extensions_, is_asked)) return extension;
  if (const auto at = std::find_if(returned_.begin(), returned_.end(), is_asked); at != returned_.end()) {
    end(*at);
    returned_.erase(at);
  }
  return nullptr;
}

Lasting& LastingLeases::lengthen(const Step& step, const std::string& lock, const Owner& owner, Duration length,
                                 Duration left) {
  Lasting& lease = leases_[{step.node, lock}].try_emplace(owner, Lasting{length}).first->second;
  lease.until = std::max(lease.until, step.now + left + drift_);
  return lease;
}

void LastingLeases::end(const Returned& returned) {
  const auto at = leases_.find({returned.at, returned.lock});
  if (at == leases_.end()) return;
  auto& owners = at->second;
  if (const Lasting* lease = find_value(owners, returned.owner); lease != nullptr && lease->taken <= returned.when)
    owners.erase(returned.owner);
  if (owners.empty()) leases_.erase(at);
}

}  // namespace orrery::locking
