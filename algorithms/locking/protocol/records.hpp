// Records of journals: what a lease server and a storage write down.
#pragma once

#include "algorithms/locking/protocol/lease_table.hpp"
#include "algorithms/locking/protocol/storage.hpp"

namespace orrery::locking {

/// The server takes part in this epoch. The first record of every server, whatever else it writes down: it has been
/// here before.
struct EpochBegan {
  std::uint64_t epoch = 0;
  ORRERY_DESCRIBE(EpochBegan, epoch);
};
struct LeaseKept {
  Lease lease;
  ORRERY_DESCRIBE(LeaseKept, lease);
};
struct LeaseGone {
  std::string lock;
  ORRERY_DESCRIBE(LeaseGone, lock);
};
/// A replica was told everything: only this is true now. `until` as the server's clock counts.
struct TableKept {
  LeaseTable table;
  ORRERY_DESCRIBE(TableKept, table);
};
/// A resource as it is from now on.
struct ResourceKept {
  Resource resource;
  ORRERY_DESCRIBE(ResourceKept, resource);
};

}  // namespace orrery::locking
