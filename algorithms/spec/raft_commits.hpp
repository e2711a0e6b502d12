// The rules about committed entries (Raft paper §5.4), and about the state machines and snapshots that are made of
// them. The first server to report a commit or a digest defines it, and every later report is compared with that.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "algorithms/process/exploring.hpp"
#include "algorithms/spec/raft_rules.hpp"

namespace orrery::spec {

class RaftCommits {
 public:
  void check(const RaftStep& step);

  /// The highest index of an entry that is known to be committed; 0 if there is none.
  [[nodiscard]] std::uint64_t committed_index() const { return committed_.empty() ? 0 : committed_.rbegin()->first; }
  /// The event in which this index was first committed; 0 if it is not known.
  [[nodiscard]] std::uint64_t event_of(std::uint64_t index) const;
  /// Whether the server's log, and not only its snapshot, has the entry that was committed at this index.
  [[nodiscard]] bool is_in_log(const RaftServer& server, std::uint64_t index) const;
  void recall(Remembered& memory) const;

 private:
  /// The configuration that a leader has last replaced.
  struct FormerVoters {
    std::optional<RaftVoters> voters;
    std::uint64_t last_index = 0;  // of the entries that it appended under them
  };

  void check_removed_entries(const RaftStep& step) const;
  void check_commit(const RaftStep& step);
  // The step's server is the first to commit this entry.
  void check_leaders_commit(const RaftStep& step, std::uint64_t index, const LoggedEntry& entry) const;
  void check_followers_commit(const RaftStep& step, std::uint64_t index, const LoggedEntry& entry) const;
  void check_new_leader(const RaftStep& step) const;
  void check_snapshot(const RaftStep& step);
  void check_digest(const RaftStep& step);

  std::map<std::uint64_t, FirstReport<LoggedEntry>> committed_;  // by index
  std::map<std::uint64_t, std::uint64_t> committed_in_;          // by term: the highest index
  std::map<std::uint64_t, FirstReport<std::string>> digests_;    // by applied index
  std::map<NodeId, std::uint64_t> compared_;  // up to where each server's committed entries have been checked
  std::map<NodeId, FormerVoters> former_voters_;
  std::set<std::uint64_t> backups_;   // the indexes at which leaders have restored one
  std::optional<RaftVoters> voters_;  // of the leader that committed last
};

}  // namespace orrery::spec
