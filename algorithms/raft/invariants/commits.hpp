// Invariants of committed entries: they never change, are durable on a quorum, and are in the log of every later leader
// (Raft paper §5.4). A snapshot covers only such entries.
#pragma once

#include <vector>

#include "algorithms/process/shared.hpp"
#include "algorithms/raft/invariants/server_event.hpp"
#include "algorithms/raft/records.hpp"

namespace orrery::raft {

class CommitChecker {
 public:
  void check_new_leader(const ServerEvent& event) const;
  void on_log_change(const ServerEvent& event, bool rewritten);
  /// Also updates the commit index in `event.node`.
  void check_commit_index(const ServerEvent& event);
  static void check_snapshot(const ServerEvent& event, const Snapshot& snapshot);
  static void check_installed(const ServerEvent& event, const InstallSnapshot& request, const Snapshot& snapshot);
  void recall(const GhostNotes& notes) const;
  void on_boot(const ServerEvent& event) { held_.on_boot(event); }

 private:
  struct CommittedIn {
    Term term{};
    LogIndex index{};
  };

  void extend_committed(const ServerEvent& event, LogIndex upto);
  /// A quorum without the committed entries could elect a leader that lacks them.
  void check_copies(const ServerEvent& event) const;
  void check_up_to_date(const ServerEvent& event, NodeId voter) const;

  Cow<std::vector<CommittedIn>> committed_in_;  // the highest index committed in each term, by term
  PerReplica<LogIndex> held_;                   // how far its log has the committed entries
};

}  // namespace orrery::raft
