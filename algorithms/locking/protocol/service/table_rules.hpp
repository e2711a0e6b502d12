// The decisions of the two replicated state machines, the lock table and the key table, each with its reason. Rules are
// virtual only so that a test can replace one with a bug.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/locking/protocol/service/key_table.hpp"
#include "algorithms/locking/protocol/service/lock_change.hpp"
#include "algorithms/locking/protocol/service/lock_table.hpp"
#include "algorithms/locking/protocol/service/wait_graph.hpp"

namespace orrery::locking {

class LockTableRules : public SessionRules {
 public:
  /// Whether a request in this mode can be granted beside the current holders: a writer excludes everybody, and readers
  /// exclude only writers (Courtois, Heymans and Parnas, 1971). This table has no barriers.
  [[nodiscard]] bool is_compatible(const LockRecord& lock, Mode mode) const {
    if (lock.delay != 0 || mode == Mode::together) return false;
    if (lock.holders.empty()) return true;
    if (mode == Mode::permit) return has_free_permit(lock);
    return mode == Mode::shared && lock.holders.front().mode == Mode::shared;
  }
  /// Each holder of a semaphore uses one permit.
  [[nodiscard]] virtual bool has_free_permit(const LockRecord& lock) const {
    return lock.holders.size() < lock.permits;
  }
  /// A new request never overtakes a waiter. Otherwise a stream of readers could starve a writer.
  [[nodiscard]] virtual bool may_skip_queue(const LockRecord& lock, Mode /*mode*/) const { return lock.queue.empty(); }
  /// Only a request that closes a cycle in the wait-for graph is refused. Returns that cycle.
  [[nodiscard]] virtual std::optional<std::vector<kv::SessionId>> deadlock_of(const LockTable& table,
                                                                              kv::SessionId asker) const {
    return find_cycle(table, asker);
  }
  /// Tokens come from one counter for the whole table, which outlives the record of an idle lock, so they only grow.
  [[nodiscard]] virtual Token issue_token(Token& last, const LockRecord& /*lock*/) const { return ++last; }

  /// A release affects only the requester's own hold or place in the queue, so a late one cannot free the lock of the
  /// next holder. Returns nothing if the requester has neither.
  [[nodiscard]] virtual std::optional<kv::SessionId> session_to_drop(const LockRecord& lock,
                                                                     kv::SessionId asker) const {
    const auto is_asker = [&](const auto& each) { return each.session == asker; };
    if (std::ranges::none_of(lock.holders, is_asker) && std::ranges::none_of(lock.queue, is_asker)) return std::nullopt;
    return asker;
  }
  /// One release undoes one acquisition, because the holder's outer critical section is still running.
  [[nodiscard]] virtual std::uint64_t count_after_drop(const LockHolder& holder) const { return holder.count - 1; }
  /// A waiter also leaves the queue when its session expires: it would never release a lock that it was granted.
  virtual void dequeue(LockChange& change, LockRecord& lock, kv::SessionId session, bool expired) const {
    change.remove_waiter(lock, session, expired);
    wake_after_waiter_left(change, lock);
  }

  /// Only the waiters that get the lock are woken, which avoids the herd effect (ZooKeeper's Recipes and Solutions).
  /// Returns how many were woken.
  virtual std::uint64_t wake(LockChange& change, LockRecord& lock) const { return change.grant_in_order(lock); }
  /// A writer that leaves the queue may have been all that kept the readers behind it waiting.
  virtual void wake_after_waiter_left(LockChange& change, LockRecord& lock) const { wake(change, lock); }
  /// A waiter's request is still unanswered, and this reply is the only way for it to learn of its grant.
  virtual void notify(kv::Consequences& consequences, const LockWaiter& waiter, Token token) const {
    consequences.late.push_back({{waiter.session, waiter.serial}, Message::of(Taken{token})});
  }
};

class KeyTableRules : public SessionRules {
 public:
  /// etcd's create revision, ZooKeeper's zxid: the table's revision never resets, unlike a parent's sequence number.
  [[nodiscard]] virtual Token token_of_new_key(Token revision, const ParentKey& /*parent*/) const { return revision; }
  /// Consul's acquire: a key has one owner at a time, and none during a lock-delay.
  [[nodiscard]] virtual bool is_free(const ParentKey& parent) const {
    return parent.owned == Token{} && parent.delay == 0;
  }
  /// Consul's release: a late request must not free the key of the next owner.
  [[nodiscard]] virtual bool may_disown(const ParentKey& parent, kv::SessionId asker) const {
    return parent.owner == asker;
  }
  /// A watch on a key that is already gone is answered at once, because no later deletion would end it.
  /// `parent` is null if the table has nothing under that name.
  [[nodiscard]] virtual bool must_wait_for(const ParentKey* parent, Token key) const {
    return parent != nullptr &&
           std::ranges::any_of(parent->children, [&](const OrderedKey& each) { return each.key.created == key; });
  }
  /// ZooKeeper's ephemeral nodes: keys are deleted with their session, or a dead client would block the queue.
  /// Returns the parents under which the session has keys, each once.
  [[nodiscard]] virtual std::vector<std::string> parents_to_clear(const LockSession& expired) const {
    std::vector<std::string> parents = expired.locks;
    std::sort(parents.begin(), parents.end());
    parents.erase(std::unique(parents.begin(), parents.end()), parents.end());
    return parents;
  }
};

}  // namespace orrery::locking
