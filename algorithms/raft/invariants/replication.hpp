// Invariants of AppendEntries, its acknowledgments, and a leader's view of its followers (Raft paper §5.3).
#pragma once

#include <vector>

#include "algorithms/raft/invariants/server_event.hpp"

namespace orrery::raft {

class ReplicationChecker {
 public:
  void on_boot(const ServerEvent& event);
  void check_progress(const ServerEvent& event);
  static void check_size(const ServerEvent& event, const AppendEntries& append);
  static void check_retry(const ServerEvent& event, const AppendEntries& request);
  /// `after` is the record that the message waits for.
  static void check_acknowledgment(const ServerEvent& event, LogIndex match, Lsn after);

 private:
  std::vector<LogIndex> match_index_;  // as last seen, by the leader's rank, then the follower's
};

}  // namespace orrery::raft
