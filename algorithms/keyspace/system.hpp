// The store that `orrery serve` runs, as the world knows it: Raft with a keyspace, and the options of a real server.
#pragma once

#include "algorithms/process/system.hpp"

namespace orrery::keyspace {

/// The system "keyspace".
[[nodiscard]] const System& system();

}  // namespace orrery::keyspace
