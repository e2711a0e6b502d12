// What clients and servers of the replicated lock service ask of its table; all of it goes through the log.
#pragma once

#include <cstdint>
#include <string>

#include "algorithms/kv/sessions.hpp"
#include "algorithms/locking/types.hpp"
#include "algorithms/process/message.hpp"

namespace orrery::locking {

/// The asker's session begins. It lasts until it is expired, or closed.
struct Open {
  Duration ttl{};  ///< for the leader, who counts it
  ORRERY_DESCRIBE(Open, ttl);
};
/// The client of this session is alive.
struct KeepAlive {
  kv::SessionId session{};
  ORRERY_DESCRIBE(KeepAlive, session);
};
/// From a leader: nobody has heard of this session for its whole time. Void if it has been kept alive since.
struct Expire {
  kv::SessionId session{};
  std::uint64_t renewals = 0;  ///< of the session, as the leader knew it
  ORRERY_DESCRIBE(Expire, session, renewals);
};
/// From a leader: so much of the session's time is left, so that the next leader does not give it the whole again
/// (etcd, checkpoints of leases).
struct Checkpoint {
  kv::SessionId session{};
  std::uint64_t renewals = 0;  ///< of the session, as the leader knew it
  Duration left{};
  ORRERY_DESCRIBE(Checkpoint, session, renewals, left);
};
/// From a leader: the lock-delay is over.
struct EndDelay {
  std::string lock;
  std::uint64_t delay = 0;  ///< its number
  ORRERY_DESCRIBE(EndDelay, lock, delay);
};
/// Take a lock, or a place in its queue.
struct Take {
  std::string lock;
  Mode mode{};
  std::uint32_t permits = 1;  ///< Mode::permit: how many the semaphore has in all; Mode::together: how many must meet
  bool waits = true;
  ORRERY_DESCRIBE(Take, lock, mode, permits, waits);
};
/// Give a lock back, or leave its queue.
struct Drop {
  std::string lock;
  ORRERY_DESCRIBE(Drop, lock);
};

/// Done: a session is open or alive, a lock is taken (with a token) or dropped.
struct Taken {
  Token token{};
  ORRERY_DESCRIBE(Taken, token);
};
/// Not done, and why.
enum class Denial : std::uint8_t {
  expired,   ///< there is no such session, any more or yet
  held,      ///< by another, and the asker would not wait
  twice,     ///< the asker has it, and it can't be taken twice
  not_held,  ///< the asker has it not
  deadlock,  ///< the asker would wait for itself
  permits,   ///< the semaphore has another number of permits
};
struct Denied {
  Denial why{};
  ORRERY_DESCRIBE(Denied, why);
};

}  // namespace orrery::locking
