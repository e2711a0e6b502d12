// Invariants about who holds and who waits for the locks of a replicated table. The checker rebuilds the table from the
// facts that leaders report, and compares what clients believe with it.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "algorithms/locking/invariants/service/lock_claims.hpp"
#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/service/lock_facts.hpp"
#include "algorithms/spec/lock_rules.hpp"

namespace orrery::locking {

class HolderChecker {
 public:
  struct Holder {
    kv::SessionId session{};
    Mode mode{};
    Token token{};
    std::uint64_t count = 1;
  };

  /// The checker keeps a pointer to `options`, which must outlive it and its copies.
  explicit HolderChecker(const LockOptions& options) : options_(&options) {}

  void on_granted(const TableStep& step, const LockGranted& fact);
  void on_queued(const TableStep& step, const LockQueued& fact);
  void on_deadlock(const TableStep& step, const DeadlockFound& fact) const;
  void on_left(const LockLeft& fact);
  void on_kept(const LockKept& fact);
  void on_freed(const TableStep& step, const LockFreed& fact);
  void on_expired(kv::SessionId session) { over_.insert(session); }
  void on_began(const TableStep& step, const HoldBegan& fact);
  /// A client's operation ends with a lock that has this token.
  void on_acquired(const TableStep& step, Token token) const;
  /// Call this once all facts of a step are in, since a release and the next grant are separate facts.
  void check_no_lost_wakeup(const TableStep& step) const;

  /// Null if the session does not hold the lock. Valid until the next fact.
  [[nodiscard]] const Holder* find_holder(const std::string& key, kv::SessionId session) const;
  /// How often the session holds the lock or waits for it.
  [[nodiscard]] std::uint64_t places_of(const std::string& key, kv::SessionId session) const;

 private:
  struct Waiter {
    kv::SessionId session{};
    Mode mode{};
    std::uint64_t place = 0;
  };
  struct Lock {
    std::uint32_t permits = 1;
    std::vector<Holder> holders;
    std::vector<Waiter> queue;
    std::uint64_t most = 0;  ///< of a barrier: the most clients that were there at once
    spec::Fence<kv::SessionId> tokens;
    Duration delay_until{};  ///< the true time before which nobody may be granted the lock
    bool delayed = false;    ///< a delay has begun, and the lock has not been granted since

    [[nodiscard]] std::uint64_t client_count() const;
    [[nodiscard]] bool could_grant(Mode mode) const;
    [[nodiscard]] bool is_held_by(NodeId client, Token token) const;
  };

  /// Moves the lock to `in_use_`, or adds it there if it is new.
  Lock& lock(const std::string& key);
  /// Moves the lock to `idle_` if nobody holds it or waits for it.
  void retire_if_idle(const std::string& key);
  void check_no_orphan(const TableStep& step, const std::string& key, kv::SessionId session, std::uint64_t place);
  /// The sessions that one of these waits for, directly or through others.
  [[nodiscard]] std::vector<kv::SessionId> awaited_by(std::vector<kv::SessionId> pending) const;

  const LockOptions* options_;
  std::map<std::string, Lock> in_use_;
  std::map<std::string, Lock> idle_;  ///< kept for their tokens and delays, and never scanned
  std::set<kv::SessionId> over_;      ///< expired sessions
};

}  // namespace orrery::locking
