// Each fact is checked against the rebuilt table first, and then applied to it.
#include "algorithms/locking/invariants/service/holders.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>

#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::locking {

namespace {

template <class Records>
auto* of_session(Records& list, kv::SessionId session) {
  return find_where(list, [&](const auto& each) { return each.session == session; });
}

}  // namespace

std::uint64_t HolderChecker::Lock::client_count() const {
  std::vector<NodeId> clients;
  for (const Holder& holder : holders)
    if (std::find(clients.begin(), clients.end(), holder.session.client) == clients.end())
      clients.push_back(holder.session.client);
  return clients.size();
}

bool HolderChecker::Lock::could_grant(Mode mode) const {
  if (holders.empty()) return true;
  if (mode == Mode::exclusive || holders.front().mode != mode) return false;
  return mode == Mode::shared || holders.size() < permits;
}

bool HolderChecker::Lock::is_held_by(NodeId client, Token token) const {
  return std::ranges::any_of(holders,
                             [&](const Holder& each) { return each.session.client == client && each.token == token; });
}

HolderChecker::Lock& HolderChecker::lock(const std::string& key) {
  if (Lock* own = find_value(in_use_, key)) return *own;
  in_use_.insert(idle_.extract(key));
  return in_use_[key];
}

void HolderChecker::retire_if_idle(const std::string& key) {
  if (const Lock& own = lock(key); own.holders.empty() && own.queue.empty()) idle_.insert(in_use_.extract(key));
}

const HolderChecker::Holder* HolderChecker::find_holder(const std::string& key, kv::SessionId session) const {
  const Lock* own = find_value(in_use_, key);
  return own == nullptr ? nullptr : of_session(own->holders, session);
}

std::uint64_t HolderChecker::places_of(const std::string& key, kv::SessionId session) const {
  const Lock* own = find_value(in_use_, key);
  if (own == nullptr) return 0;
  const Holder* holder = of_session(own->holders, session);
  return (holder == nullptr ? 0 : holder->count) + (of_session(own->queue, session) == nullptr ? 0 : 1);
}

void HolderChecker::on_granted(const TableStep& step, const LockGranted& fact) {
  Lock& own = lock(fact.lock);
  Holder* again = of_session(own.holders, fact.session);
  if (again != nullptr && again->token == fact.token) {
    ++again->count;
    return;
  }
  check_no_orphan(step, fact.lock, fact.session, fact.place);
  step.check(TableClaim::only_the_living, !over_.contains(fact.session), [&] {
    return cited(step.world, "{} is granted {} in a session that has ended", fact.session.client, CitedKey{fact.lock});
  });
  const bool alone = std::none_of(own.holders.begin(), own.holders.end(), [&](const Holder& holder) {
    return holder.mode == Mode::exclusive || fact.mode == Mode::exclusive || holder.mode != fact.mode;
  });
  step.check(TableClaim::server_exclusion, alone, [&] {
    return cited(step.world, "{} is granted {} while {} holds it", fact.session.client, CitedKey{fact.lock},
                 own.holders.front().session.client);
  });
  if (fact.mode != Mode::together || own.holders.empty()) own.permits = fact.permits;
  step.check(TableClaim::tokens_grow, own.tokens.admits_new_grant(fact.token.value), [&] {
    return cited(step.world, "{} is granted with token {} after it was granted with token {}", CitedKey{fact.lock},
                 fact.token.value, own.tokens.token());
  });
  own.tokens.raise(fact.token.value, fact.session, step.event);
  if (own.delayed)
    step.check(TableClaim::lock_delay, step.now >= own.delay_until, [&] {
      return cited(step.world, "{} is granted {} {} ms before the end of its lock-delay", fact.session.client,
                   CitedKey{fact.lock}, (own.delay_until - step.now) / std::chrono::milliseconds(1));
    });
  own.delayed = false;
  std::erase_if(own.queue, [&](const Waiter& waiter) { return waiter.session == fact.session; });
  own.holders.push_back({fact.session, fact.mode, fact.token, 1});
  if (fact.mode == Mode::together && fact.permits == own.permits) own.most = std::max(own.most, own.client_count());
}

void HolderChecker::on_queued(const TableStep& step, const LockQueued& fact) {
  check_no_orphan(step, fact.lock, fact.session, fact.place);
  lock(fact.lock).queue.push_back({fact.session, fact.mode, fact.place});
  step.reach(TableClaim::queued, true);
  if (options_->deadlock_detection || step.claims.is_named(step.verdicts, TableClaim::no_deadlock))
    step.check(TableClaim::no_deadlock, !std::ranges::contains(awaited_by({fact.session}), fact.session), [&] {
      return cited(step.world, "{} waits for {}, which closes a cycle of waiting clients", fact.session.client,
                   CitedKey{fact.lock});
    });
}

void HolderChecker::on_deadlock(const TableStep& step, const DeadlockFound& fact) const {
  std::vector<kv::SessionId> ahead;
  if (const Lock* own = find_value(in_use_, fact.lock)) {
    for (const Holder& holder : own->holders) ahead.push_back(holder.session);
    for (const Waiter& waiter : own->queue) ahead.push_back(waiter.session);
  }
  const NodeId client = fact.cycle.front();
  step.check(TableClaim::no_deadlock, std::ranges::contains(awaited_by(ahead), client, &kv::SessionId::client), [&] {
    return cited(step.world, "{} is refused {} as a deadlock, although it would close no cycle", client,
                 CitedKey{fact.lock});
  });
}

void HolderChecker::on_left(const LockLeft& fact) {
  std::erase_if(lock(fact.lock).queue, [&](const Waiter& each) { return each.session == fact.session; });
  retire_if_idle(fact.lock);
}

void HolderChecker::on_kept(const LockKept& fact) {
  if (Holder* holder = of_session(lock(fact.lock).holders, fact.session)) --holder->count;
}

void HolderChecker::on_freed(const TableStep& step, const LockFreed& fact) {
  Lock& own = lock(fact.lock);
  if (const Duration length = options_->lock_delay; fact.expired && length > Duration(0)) {
    // A leader's clock may be as fast as the assumption allows.
    own.delay_until = step.now + length - share_of(length, options_->drift_factor);
    own.delayed = true;
  }
  std::erase_if(own.holders, [&](const Holder& holder) { return holder.session == fact.session; });
  retire_if_idle(fact.lock);
}

void HolderChecker::on_began(const TableStep& step, const HoldBegan& fact) {
  const NodeId client = step.node;
  const Lock& own = lock(fact.lock);
  if (fact.mode == Mode::together) {
    step.check(TableClaim::barrier, own.most >= own.permits, [&] {
      return cited(step.world, "{} passes the barrier {} when only {} of {} clients have arrived", client,
                   CitedKey{fact.lock}, own.most, own.permits);
    });
  }
  step.check(TableClaim::taken_in_turn, own.is_held_by(client, fact.token), [&] {
    return cited(step.world, "{} acquires {} with token {}, which the service has not granted to it or has revoked",
                 client, CitedKey{fact.lock}, fact.token.value);
  });
}

void HolderChecker::on_acquired(const TableStep& step, Token token) const {
  const bool given =
      std::ranges::any_of(in_use_, [&](const auto& each) { return each.second.is_held_by(step.node, token); });
  step.check(TableClaim::taken_in_turn, given, [&] {
    return cited(step.world,
                 "{} reports holding a lock with token {}, which the service has not granted to it or has revoked",
                 step.node, token.value);
  });
}

void HolderChecker::check_no_lost_wakeup(const TableStep& step) const {
  for (const auto& [key, each] : in_use_) {
    if (each.queue.empty()) continue;
    step.check(TableClaim::no_lost_wakeup, each.delayed || !each.could_grant(each.queue.front().mode), [&] {
      return cited(step.world, "{} is waiting for {}, which could be granted", each.queue.front().session.client,
                   CitedKey{key});
    });
  }
}

void HolderChecker::check_no_orphan(const TableStep& step, const std::string& key, kv::SessionId session,
                                    std::uint64_t place) {
  const Lock& own = lock(key);
  const Waiter* waits = of_session(own.queue, session);
  const bool another = of_session(own.holders, session) != nullptr || (waits != nullptr && waits->place != place);
  step.check(TableClaim::no_orphan, !another, [&] {
    return cited(step.world, "{} has created two keys to queue for the lock {}", session.client, CitedKey{key});
  });
}

std::vector<kv::SessionId> HolderChecker::awaited_by(std::vector<kv::SessionId> pending) const {
  std::vector<kv::SessionId> awaited;
  const auto add = [&](kv::SessionId session) {
    if (std::ranges::contains(awaited, session)) return;
    awaited.push_back(session);
    pending.push_back(session);
  };
  while (!pending.empty()) {
    const kv::SessionId session = pending.back();
    pending.pop_back();
    for (const auto& [key, each] : in_use_) {
      const auto self = std::ranges::find(each.queue, session, &Waiter::session);
      if (self == each.queue.end()) continue;
      for (const Holder& holder : each.holders) add(holder.session);
      for (auto waiter = each.queue.begin(); waiter != self; ++waiter) add(waiter->session);
    }
  }
  return awaited;
}

}  // namespace orrery::locking
