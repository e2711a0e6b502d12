// The list of systems. A new folder of algorithms adds a line.
#include "algorithms/catalog.hpp"

#include <array>

#include "algorithms/cluster/system.hpp"
#include "algorithms/echo/echo.hpp"
#include "algorithms/failover/system.hpp"
#include "algorithms/guest/system.hpp"
#include "algorithms/keyspace/system.hpp"
#include "algorithms/locking/system.hpp"
#include "algorithms/membership/system_heartbeats.hpp"
#include "algorithms/membership/system_swim.hpp"
#include "algorithms/placement/system.hpp"
#include "algorithms/raft/system.hpp"
#include "algorithms/store/system.hpp"
#include "algorithms/transactions/system.hpp"

namespace orrery {

std::span<const System* const> catalog() {
  static const std::array systems{&cluster::system(),         &echo::system(),
                                  &failover::system(),        &keyspace::system(),
                                  &locking::lease_system(),   &locking::redlock_system(),
                                  &locking::lock_system(),    &locking::session_system(),
                                  &placement::system(),       &raft::system(),
                                  &store::system(),           &transactions::system(),
                                  &membership::swim_system(), &membership::heartbeats_system(),
                                  &guest::canonical_system(), &guest::memcached_system(),
                                  &guest::opendht_system()};
  return systems;
}

}  // namespace orrery
