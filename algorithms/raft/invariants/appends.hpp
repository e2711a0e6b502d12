// Bounds the entries that a leader appends, so that neither retries nor the leader itself can flood the log.
#pragma once

#include <cstdint>
#include <vector>

#include "algorithms/raft/invariants/server_event.hpp"
#include "algorithms/raft/records.hpp"

namespace orrery::raft {

class AppendChecker {
 public:
  void on_boot(const ServerEvent& event) { leaders_.on_boot(event); }
  void on_elected(const ServerEvent& event) { leaders_[event.step.node] = {}; }
  /// A reply came from another replica than the last one did, so a membership change may be due.
  void on_replica_changed(const ServerEvent& event) { leaders_[event.step.node].unrequested = 0; }
  /// REQUIRES: the server is the leader.
  void on_append(const ServerEvent& event, const EntryAppended& record);
  /// A later retry may be appended, because the answer may have been to another copy of the request.
  void on_answer(const ServerEvent& event, NodeId client);

 private:
  struct Leader {
    std::vector<LogIndex> unanswered;  ///< by client: where its latest request was appended; 0: nowhere
    std::uint32_t unrequested = 0;     ///< entries since the last reason for a membership change
  };

  PerReplica<Leader> leaders_;
};

}  // namespace orrery::raft
