// The rules about logs. The first server to report an entry, a commit or a digest defines it, and every later report
// is compared with that. A record is therefore checked in time proportional to what it changes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "algorithms/process/exploring.hpp"
#include "algorithms/spec/raft_rules.hpp"

namespace orrery::spec {

class RaftLogs {
 public:
  void check(const RaftStep& step);

  /// The highest index of an entry that is known to be committed; 0 if there is none.
  [[nodiscard]] std::uint64_t committed_index() const { return committed_.empty() ? 0 : committed_.rbegin()->first; }
  /// Whether the server's log, and not only its snapshot, has the entry that was committed at this index.
  [[nodiscard]] bool is_in_log(const RaftServer& server, std::uint64_t index) const;
  void recall(Remembered& memory) const;

 private:
  template <class Value>
  struct FirstReport {
    Value value;
    NodeId node;
    std::uint64_t event;
  };
  struct Written {
    std::uint64_t id = 0;
    std::optional<std::uint64_t> previous_term{};
  };

  void check_new_entries(const RaftStep& step);
  void check_removed_entries(const RaftStep& step) const;
  void check_commit(const RaftStep& step);
  /// The step's leader is the first to commit this entry.
  void check_first_commit(const RaftStep& step, std::uint64_t index, HashedEntry entry) const;
  void check_new_leader(const RaftStep& step) const;
  void check_state_machine(const RaftStep& step);

  std::map<std::pair<std::uint64_t, std::uint64_t>, FirstReport<Written>> written_;  // by index and term
  std::map<std::uint64_t, FirstReport<HashedEntry>> committed_;                      // by index
  std::map<std::uint64_t, std::uint64_t> committed_in_;                              // by term: the highest index
  std::map<std::uint64_t, FirstReport<std::string>> digests_;                        // by applied index
  std::map<NodeId, std::uint64_t> compared_;  // up to where each server's committed entries have been checked
  std::optional<RaftVoters> voters_;          // of the leader that committed last
};

}  // namespace orrery::spec
