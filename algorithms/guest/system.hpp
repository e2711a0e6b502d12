// Systems whose servers are hosted libraries, unmodified from their packages. Each system is always declared, but can
// run only if its package was found when this program was built.
#pragma once

#include "algorithms/guest/packages.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::guest {

/// `kind: "canonical-raft"` of a scenario: Canonical's C Raft, checked against Raft's properties.
[[nodiscard]] const System& canonical_system();

/// `kind: "memcached"`: caches whose clients map keys to servers with libmemcached.
[[nodiscard]] const System& memcached_system();

/// `kind: "opendht"`: a distributed hash table whose peers are OpenDHT nodes.
[[nodiscard]] const System& opendht_system();

}  // namespace orrery::guest
