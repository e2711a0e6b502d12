// Whether the clients' operations ever gave a wrong result the chance to show. A history of writes is linearizable
// whatever the servers do, and a lock that only one client wants excludes nobody.
#pragma once

#include <optional>

#include "algorithms/process/history.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

struct Conflicts {
  /// A read began after a write to its key had succeeded, or a client asked for a lock that another one wanted or held.
  /// The read or the request need not succeed: refusing it may be the right answer.
  bool occurred = false;
  // What the clients tried, up to the first conflict.
  bool has_reads = false;
  bool has_writes = false;
  bool has_locks = false;
};

/// Reads the history up to its first conflict. `call` is as in HistorySpec.
[[nodiscard]] Conflicts find_conflicts(const World& world, std::optional<HistoryCall> (*call)(const Message& command));

}  // namespace orrery::sim
