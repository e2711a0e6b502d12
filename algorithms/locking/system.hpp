// The four lock systems, as scenarios and the catalog see them.
#pragma once

#include "algorithms/process/showing.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::locking {

/// `lease-lock`: one lease server, with or without replicas.
[[nodiscard]] const System& lease_system();
/// `redlock`: a quorum of independent lease servers.
[[nodiscard]] const System& redlock_system();
/// `raft-lock`: a lock table on Raft.
[[nodiscard]] const System& lock_system();
/// `session-lock`: a key table on Raft, from which clients build locks.
[[nodiscard]] const System& session_system();
/// What diagrams show of `raft-lock` and `session-lock`.
[[nodiscard]] const Showing& lock_showing();

}  // namespace orrery::locking
