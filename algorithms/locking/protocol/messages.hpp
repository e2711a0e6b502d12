// Messages of leases: between clients, servers and their replicas, and with the storage whose resources locks guard.
#pragma once

#include <string>
#include <variant>

#include "algorithms/locking/protocol/lease_table.hpp"
#include "algorithms/locking/types.hpp"
#include "algorithms/process/message.hpp"

namespace orrery::locking {

/// Take the lock if nobody has it (Redis: SET key owner NX PX lease).
struct SetNx {
  std::uint64_t round = 0;  ///< of the client, for its answer
  std::string lock;
  Owner owner;
  Duration lease{};
  ORRERY_DESCRIBE(SetNx, round, lock, owner, lease);
};
/// Begin the lease anew if the lock is still the owner's.
struct Extend {
  std::uint64_t round = 0;
  std::string lock;
  Owner owner;
  Duration lease{};
  ORRERY_DESCRIBE(Extend, round, lock, owner, lease);
};
/// Compare and delete: free the lock if it is still the owner's.
struct Free {
  std::uint64_t round = 0;
  std::string lock;
  Owner owner;
  ORRERY_DESCRIBE(Free, round, lock, owner);
};
enum class LeaseStatus : std::uint8_t {
  done,       ///< the lock is, or was until now, the owner's
  refused,    ///< it is not
  elsewhere,  ///< a replica can't tell: ask the primary
};
/// The answer to any of these.
struct LeaseReply {
  std::uint64_t round = 0;
  LeaseStatus status{};
  Token token{};             ///< done: of the lock
  NodeId primary = no_node;  ///< elsewhere: as far as the replica knows
  ORRERY_DESCRIBE(LeaseReply, round, status, token, primary);
};

/// From the primary to a replica: one change, which is the `offset`th of this epoch.
struct Replicate {
  std::uint64_t epoch = 0;
  std::uint64_t offset = 0;
  Lease lease;         ///< `until` counts from when this was sent
  bool freed = false;  ///< the lock is free, rather than held so
  ORRERY_DESCRIBE(Replicate, epoch, offset, lease, freed);
};
/// From the primary to a replica, every so often: everything, for whoever missed a change.
struct Snapshot {
  std::uint64_t epoch = 0;
  std::uint64_t offset = 0;
  LeaseTable table;        ///< in it, `until` counts from when this was sent
  std::uint64_t boot = 0;  ///< of the replica, as last heard from it
  ORRERY_DESCRIBE(Snapshot, epoch, offset, table, boot);
};
/// From a replica: it has every change up to this one.
struct Replicated {
  std::uint64_t epoch = 0;
  std::uint64_t offset = 0;  ///< 0: it has nothing
  std::uint64_t boot = 0;    ///< of the replica: after another it no longer knows how far it was; 0: its first
  ORRERY_DESCRIBE(Replicated, epoch, offset, boot);
};

/// Write to a resource under a lock.
struct Write {
  std::uint64_t round = 0;
  std::string resource;
  std::string value;
  Token token{};
  Owner owner;
  ORRERY_DESCRIBE(Write, round, resource, value, token, owner);
};
struct WriteReply {
  std::uint64_t round = 0;
  bool accepted = false;
  ORRERY_DESCRIBE(WriteReply, round, accepted);
};

using LeaseServerWire = std::variant<SetNx, Extend, Free, Replicate, Snapshot, Replicated>;
using LeaseClientWire = std::variant<LeaseReply, WriteReply>;
using StorageWire = std::variant<Write>;

}  // namespace orrery::locking
