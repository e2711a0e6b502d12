// What happens in the table of the replicated lock service. The number of the command that brought it about comes with
// each, since several servers may tell the same: it counts once.
#pragma once

#include <string>
#include <vector>

#include "algorithms/locking/protocol/service/lock_commands.hpp"

namespace orrery::locking {

/// A client has the lock.
struct LockGranted {
  std::uint64_t command = 0;
  std::string lock;
  NodeId client = no_node;
  kv::SessionId session{};
  Mode mode{};
  Token token{};
  std::uint64_t place = 0;    ///< the number of its place in the queue; 0: it had not to wait
  std::uint64_t count = 1;    ///< how often it has the lock now
  std::uint32_t permits = 1;  ///< of the semaphore
  ORRERY_DESCRIBE(LockGranted, command, lock, client, session, mode, token, place, count, permits);
};
/// A client has a place in the queue of a lock.
struct LockQueued {
  std::uint64_t command = 0;
  std::string lock;
  NodeId client = no_node;
  kv::SessionId session{};
  Mode mode{};
  std::uint64_t place = 0;
  ORRERY_DESCRIBE(LockQueued, command, lock, client, session, mode, place);
};
/// It has left the queue without the lock.
struct LockLeft {
  std::uint64_t command = 0;
  std::string lock;
  NodeId client = no_node;
  kv::SessionId session{};
  ORRERY_DESCRIBE(LockLeft, command, lock, client, session);
};
/// A client who has the lock several times dropped it once.
struct LockKept {
  std::uint64_t command = 0;
  std::string lock;
  kv::SessionId session{};
  std::uint64_t count = 0;  ///< that are left
  ORRERY_DESCRIBE(LockKept, command, lock, session, count);
};
/// A client has the lock no more: it dropped it, or its session is over.
struct LockFreed {
  std::uint64_t command = 0;
  std::string lock;
  NodeId client = no_node;
  kv::SessionId session{};
  kv::SessionId asked{};  ///< whose session asked for it, or expired
  bool expired = false;
  std::uint64_t woken = 0;  ///< clients who were told of it
  ORRERY_DESCRIBE(LockFreed, command, lock, client, session, asked, expired, woken);
};
/// A session is over: its client is taken for dead.
struct SessionExpired {
  std::uint64_t command = 0;
  NodeId client = no_node;
  kv::SessionId session{};
  ORRERY_DESCRIBE(SessionExpired, command, client, session);
};
/// After the death of its holder a lock is given to nobody for a while.
struct DelayBegan {
  std::uint64_t command = 0;
  std::string lock;
  std::uint64_t delay = 0;
  ORRERY_DESCRIBE(DelayBegan, command, lock, delay);
};
/// A client would have had to wait for itself, through the others in `cycle`: it is refused.
struct DeadlockFound {
  std::uint64_t command = 0;
  std::string lock;
  std::vector<NodeId> cycle;  ///< each waits for the next, the last for the first
  ORRERY_DESCRIBE(DeadlockFound, command, lock, cycle);
};

}  // namespace orrery::locking
