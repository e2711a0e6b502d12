// Who waits for whom: the wait-for graph of a lock table, and a cycle in it, which is a deadlock.
#pragma once

#include <optional>
#include <vector>

#include "algorithms/locking/protocol/service/lock_table.hpp"

namespace orrery::locking {

/// The holders of the lock that this session waits for. Sorted, each once.
///
/// It also waits for those before it in the queue, but no cycle needs these edges. A session has one request at a time,
/// so an earlier waiter waits only in this queue, and every path through it leads on to one of the same holders.
[[nodiscard]] std::vector<kv::SessionId> waits_for(const LockTable& table, kv::SessionId session);

/// The sessions of a cycle that begins with `from`, each waiting for the next and the last for the first; nothing if
/// `from` does not wait for itself. A shortest one. Complexity: linear in the graph that `from` reaches.
[[nodiscard]] std::optional<std::vector<kv::SessionId>> find_cycle(const LockTable& table, kv::SessionId from);

}  // namespace orrery::locking
