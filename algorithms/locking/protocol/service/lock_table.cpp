// The commands of the lock table. The decisions that they depend on are in table_rules.hpp.
#include "algorithms/locking/protocol/service/lock_table.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/locking/protocol/service/lock_change.hpp"
#include "algorithms/locking/protocol/service/lock_facts.hpp"
#include "algorithms/locking/protocol/service/table_rules.hpp"
#include "algorithms/process/ensure.hpp"

namespace orrery::locking {

namespace {

template <class List>
auto find_session(List& list, kv::SessionId session) {
  return std::find_if(list.begin(), list.end(), [&](const auto& each) { return each.session == session; });
}

}  // namespace

const LockTableRules& LockChange::rules() const { return *table_.rules; }

Message LockChange::expire(const Expire& command) {
  const auto dead = table_.sessions.expire(command, rules());
  if (!dead) return done();
  tell(SessionExpired{0, command.session.client, command.session});
  for (const std::string& key : dead->locks) {
    leave(table_.locks.write(key), command.session, true);
    tidy(key);
  }
  return done();
}

Message LockChange::end_delay(const EndDelay& command) {
  std::erase(table_.delayed, command);
  const LockRecord* lock = table_.locks.find(command.lock);
  if (lock == nullptr || lock->delay != command.delay) return done();
  LockRecord& own = table_.locks.write(command.lock);
  own.delay = 0;
  rules().wake(*this, own);
  tidy(command.lock);
  return done();
}

Message LockChange::take(const Take& command) {
  LockSession* own = table_.sessions.write(asker_.session);
  if (own == nullptr) return denied(Denial::expired);
  const LockRecord* known = table_.locks.find(command.lock);
  if (known != nullptr && known->permits != command.permits) return denied(Denial::permits);
  if (known != nullptr && find_session(known->queue, asker_.session) != known->queue.end())
    return denied(Denial::twice);
  LockRecord& lock = table_.locks.write(command.lock);
  lock.permits = command.permits;
  if (const auto holder = find_session(lock.holders, asker_.session); holder != lock.holders.end()) {
    if (!table_.settings.reentrant || holder->mode != command.mode) return denied(Denial::twice);
    ++holder->count;
    tell(LockGranted{0, lock.key, asker_.session.client, asker_.session, holder->mode, holder->token, 0, holder->count,
                     lock.permits});
    return done(holder->token);
  }
  if (rules().is_compatible(lock, command.mode) && rules().may_skip_queue(lock, command.mode)) {
    own->locks.push_back(command.lock);
    return done(grant(lock, asker_.session, command.mode, 0));
  }
  if (!command.waits) {
    tidy(command.lock);
    return denied(Denial::held);
  }
  own->locks.push_back(command.lock);
  lock.queue.push_back({asker_.session, asker_.serial, command.mode, ++table_.places});
  if (table_.settings.deadlock_detection)
    if (const auto found = rules().deadlock_of(table_, asker_.session)) {
      DeadlockFound fact{0, command.lock, {}};
      for (const kv::SessionId each : *found) fact.cycle.push_back(each.client);
      tell(std::move(fact));
      lock.queue.pop_back();
      own->locks.pop_back();
      return denied(Denial::deadlock);
    }
  tell(LockQueued{0, command.lock, asker_.session.client, asker_.session, command.mode, table_.places});
  return {};
}

Message LockChange::drop(const Drop& command) {
  const LockRecord* known = table_.locks.find(command.lock);
  if (known == nullptr) return denied(Denial::not_held);
  const auto session = rules().session_to_drop(*known, asker_.session);
  if (!session) return denied(Denial::not_held);
  leave(table_.locks.write(command.lock), *session, false);
  tidy(command.lock);
  return done();
}

Token LockChange::grant(LockRecord& lock, kv::SessionId session, Mode mode, std::uint64_t place) {
  const Token token = rules().issue_token(table_.last, lock);
  lock.holders.push_back({session, mode, token, 1});
  tell(LockGranted{0, lock.key, session.client, session, mode, token, place, 1, lock.permits});
  return token;
}

std::uint64_t LockChange::grant_in_order(LockRecord& lock) {
  std::uint64_t woken = 0;
  while (!lock.queue.empty() && rules().is_compatible(lock, lock.queue.front().mode)) {
    const LockWaiter waiter = lock.queue.front();
    lock.queue.erase(lock.queue.begin());
    rules().notify(consequences_, waiter, grant(lock, waiter.session, waiter.mode, waiter.place));
    ++woken;
  }
  return woken;
}

void LockChange::remove_waiter(LockRecord& lock, kv::SessionId session, bool expired) {
  const auto waiter = find_session(lock.queue, session);
  ENSURE(waiter != lock.queue.end());
  if (!expired) consequences_.late.push_back({{session, waiter->serial}, denied(Denial::held)});
  lock.queue.erase(waiter);
  if (LockSession* own = table_.sessions.write(session)) std::erase(own->locks, lock.key);
  tell(LockLeft{0, lock.key, session.client, session});
}

void LockChange::leave(LockRecord& lock, kv::SessionId session, bool expired) {
  if (find_session(lock.queue, session) != lock.queue.end()) return rules().dequeue(*this, lock, session, expired);
  const auto holder = find_session(lock.holders, session);
  if (holder == lock.holders.end()) return;
  holder->count = expired ? 0 : rules().count_after_drop(*holder);
  if (holder->count > 0) return tell(LockKept{0, lock.key, session, holder->count});
  lock.holders.erase(holder);
  if (LockSession* own = table_.sessions.write(session)) std::erase(own->locks, lock.key);
  LockFreed freed{0, lock.key, session.client, session, expired ? session : asker_.session, expired, 0};
  if (expired && table_.settings.delay) {
    lock.delay = rules().delay_to_await(++table_.delays);
    table_.delayed.push_back({lock.key, table_.delays});
    tell(DelayBegan{0, lock.key, table_.delays});
  }
  const std::size_t place = consequences_.facts.size();
  tell(freed);
  freed.woken = rules().wake(*this, lock);
  freed.command = table_.commands;
  consequences_.facts[place] = Message::of(std::move(freed));
}

void LockChange::tidy(const std::string& key) {
  const LockRecord* lock = table_.locks.find(key);
  if (lock != nullptr && lock->holders.empty() && lock->queue.empty() && lock->delay == 0) table_.locks.erase(key);
}

bool LockTable::understands(const Message& command) {
  return is_of_sessions(command) || command.as<Expire>() != nullptr || command.as<EndDelay>() != nullptr ||
         command.as<Take>() != nullptr || command.as<Drop>() != nullptr;
}

Message LockTable::apply(const Message& command, const kv::Asker& asker, kv::Consequences& consequences) {
  ++commands;
  if (is_of_sessions(command)) return sessions.apply(command, asker.session);
  LockChange change(*this, asker, consequences);
  if (const auto* take = command.as<Take>()) return change.take(*take);
  if (const auto* drop = command.as<Drop>()) return change.drop(*drop);
  if (const auto* expire = command.as<Expire>()) return change.expire(*expire);
  const auto* end = command.as<EndDelay>();
  ENSURE(end != nullptr);
  return change.end_delay(*end);
}

}  // namespace orrery::locking
