// What lock services and their clients say happened: truth (by who decides) and belief (by who acts on it), apart.
#pragma once

#include <string>

#include "algorithms/locking/types.hpp"

namespace orrery::locking {

/// The service gives the lock to a client.
struct Granted {
  std::string lock;
  NodeId client = no_node;
  Owner owner;
  Token token{};
  Duration lease{};  ///< how long, unless it is extended; 0: until it is released
  ORRERY_DESCRIBE(Granted, lock, client, owner, token, lease);
};
/// The client who holds the lock may have it for so long from now.
struct Extended {
  std::string lock;
  NodeId client = no_node;
  Owner owner;
  Duration lease{};
  ORRERY_DESCRIBE(Extended, lock, client, owner, lease);
};
/// A lock was given back.
struct Freed {
  std::string lock;
  NodeId client = no_node;  ///< who had it
  Owner owner;              ///< likewise
  Owner asked;              ///< for whom it was given back: the same, if all is well
  ORRERY_DESCRIBE(Freed, lock, client, owner, asked);
};
/// The holder's lease is over, by the service's clock.
struct Expired {
  std::string lock;
  NodeId client = no_node;
  ORRERY_DESCRIBE(Expired, lock, client);
};

/// A client begins to ask for a lock.
struct Wanted {
  std::string lock;
  ORRERY_DESCRIBE(Wanted, lock);
};
/// It asks no more, and has not got it.
struct Forgone {
  std::string lock;
  std::string why;
  ORRERY_DESCRIBE(Forgone, lock, why);
};
/// One attempt to take a lock came to nothing: whatever it got is to be given back.
struct AttemptFailed {
  std::string lock;
  Owner owner;
  ORRERY_DESCRIBE(AttemptFailed, lock, owner);
};
/// A client believes from now on that it holds the lock.
struct HoldBegan {
  std::string lock;
  Owner owner;
  Mode mode{};
  Token token{};
  Duration waited{};
  ORRERY_DESCRIBE(HoldBegan, lock, owner, mode, token, waited);
};
/// It does so no more: it begins to give the lock back.
struct HoldEnded {
  std::string lock;
  ORRERY_DESCRIBE(HoldEnded, lock);
};
/// It has been told that the lock is given back.
struct Released {
  std::string lock;
  Token token{};
  ORRERY_DESCRIBE(Released, lock, token);
};
/// It does so no more: it has learned that the lock is lost. Its lease is over by its own clock, or somebody has told
/// it.
struct HoldLost {
  std::string lock;
  std::string why;
  Duration left{};  ///< of its lease, by its own clock
  ORRERY_DESCRIBE(HoldLost, lock, why, left);
};

/// A resource took a write.
struct WriteAccepted {
  std::string resource;
  std::string value;
  Token token{};
  Owner owner;  ///< of the lock under which it was written
  ORRERY_DESCRIBE(WriteAccepted, resource, value, token, owner);
};
/// A resource refused a write: its token is older than one that it has seen.
struct WriteFenced {
  std::string resource;
  Token token{};
  Token newest{};
  NodeId client = no_node;
  ORRERY_DESCRIBE(WriteFenced, resource, token, newest, client);
};
/// A replica has become the primary.
struct TookOver {
  std::uint64_t epoch = 0;
  ORRERY_DESCRIBE(TookOver, epoch);
};

}  // namespace orrery::locking
