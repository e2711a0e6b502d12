// Invariants about the order of grants: FIFO order, no herd effect, reentrancy and the permits of semaphores. Whose
// turn it is follows from the log and from the replies to clients (lines.hpp), not from the table's reports.
#pragma once

#include <vector>

#include "algorithms/kv/wire.hpp"
#include "algorithms/locking/invariants/service/lines.hpp"
#include "algorithms/locking/invariants/service/lock_claims.hpp"

namespace orrery::locking {

class QueueChecker {
 public:
  /// Reads the entries that the node has applied, if it is a server.
  void before_step(const TableStep& step);
  /// `woken`: the other waiters that the same command has answered so far.
  void on_reply(const TableStep& step, const kv::Reply& reply, std::vector<Asked>& woken);
  void on_expired(kv::SessionId session) { lines_.end(session); }

 private:
  void apply_reply(const TableStep& step, const kv::Reply& reply);
  static void check_grant(const TableStep& step, const Line& line, const Place& own);

  Lines lines_;
};

}  // namespace orrery::locking
