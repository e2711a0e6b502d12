// The rules of log replication (§5.3, §5.4.2): first the follower's, in the order of Figure 2, then the leader's.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/protocol/actions.hpp"

namespace orrery::raft {

/// The last index at which a consistent request shows that the follower's log equals the leader's.
[[nodiscard]] inline LogIndex last_new_index(const AppendEntries& request) {
  return request.prev_log_index + request.entries.size();
}

/// Where a rejection suggests that the leader resume (§5.3). It skips a term per round trip instead of an entry:
///
///     index      1 2 3 4 5 6
///     leader     1 2 2 4 4 4
///     follower   1 2 2 2 2 2    rejects index 6 with conflict_term 2, conflict_index 2
///
/// The leader's term 2 ends at index 3, so it resumes at 4. With no entry of term 2, it would resume at 2.
/// A wrong guess is harmless, because the retry goes through the consistency check too.
[[nodiscard]] inline LogIndex next_index_hint(const Log& log, const AppendEntriesReply& rejection) {
  const LogIndex rejected_index = std::min(rejection.prev_log_index, log.last_index());
  if (rejection.conflict_term == Term{}) {
    // The follower has no entry there. It points forward if it has compacted the entry, and back if its log is short.
    const bool is_compacted = rejection.conflict_index > rejection.prev_log_index;
    return is_compacted ? rejection.conflict_index : std::min(rejection.conflict_index, rejected_index);
  }
  const LogIndex last_shared = log.last_of_term(rejection.conflict_term, rejected_index);
  return std::min(last_shared > LogIndex{} ? last_shared + 1 : rejection.conflict_index, rejected_index);
}

class ReplicationRules {
 public:
  virtual ~ReplicationRules() = default;

  /// Rule 2, the consistency check (§5.3). By induction, logs that agree at one index agree at all before it.
  [[nodiscard]] virtual bool is_consistent(const Log& log, const AppendEntries& request) const {
    return log.matches(request.prev_log_index, request.prev_log_term);
  }

  /// Rules 3 and 4: delete a conflicting entry and all after it, and append what is new. Nothing is deleted without a
  /// conflict, because this may be a delayed request, and later entries may have been acknowledged.
  virtual void store_entries(const Actions& follower, const AppendEntries& request) const {
    const Log& log = follower.state.log;
    LogIndex index = request.prev_log_index;
    for (const Entry& entry : request.entries) {
      ++index;
      if (index > log.base_index && index <= log.last_index()) {
        if (log.term_at(index) == entry.term) continue;
        follower.context.observe(EntriesTruncated{index, log.last_index()});
        follower.truncate_from(index);
      }
      follower.append(entry);
    }
  }
  /// An entry that replaces a deleted one is not durable just because the deleted one was.
  [[nodiscard]] virtual LogIndex durable_after_truncation(LogIndex durable, LogIndex first_deleted) const {
    return std::min(durable, first_deleted - 1);
  }

  /// Rule 5. Entries after the request's last one were not compared, and may be left over from another leader.
  [[nodiscard]] virtual LogIndex committed_by(const Log& /*log*/, const AppendEntries& request) const {
    return std::min(request.leader_commit, last_new_index(request));
  }
  /// Rule 5, then applying. The commit index never decreases, although a delayed request or a new leader may know less.
  virtual void commit_and_apply(const Actions& follower, const AppendEntries& request) const {
    State& state = follower.state;
    const LogIndex committed = committed_by(state.log, request);
    state.commit_index = std::max(state.commit_index, committed);
    if (committed > state.applied_index) follower.apply_committed();
  }
  /// Figure 2, all servers (§5.3): only committed entries are applied, because others can still be replaced.
  [[nodiscard]] virtual LogIndex last_index_to_apply(const State& state) const {
    return std::min(state.commit_index, state.log.last_index());
  }

  /// The leader counts an acknowledged entry as a copy of its own, so only what was compared is acknowledged.
  [[nodiscard]] virtual LogIndex index_to_acknowledge(const Log& /*log*/, const AppendEntries& request) const {
    return last_new_index(request);
  }

  /// Figure 2, leaders (§5.2). Learners get heartbeats too, because those also repair lost messages.
  [[nodiscard]] virtual ServerSet heartbeat_receivers(const Membership& membership) const { return membership.members; }
  /// Entries carry no index, so a batch must be contiguous.
  [[nodiscard]] virtual std::vector<Entry> batch_after(const Log& log, LogIndex prev, std::uint64_t count) const {
    std::vector<Entry> entries;
    entries.reserve(count);
    for (std::uint64_t i = 1; i <= count; ++i) entries.push_back(log.at(prev + i).entry);
    return entries;
  }

  /// Figure 2: the match index never decreases, although replies can be reordered.
  [[nodiscard]] virtual LogIndex next_match_index(LogIndex match, LogIndex acknowledged) const {
    return std::max(match, acknowledged);
  }
  /// Thesis §3.8: a follower that has lost its disk no longer has what it acknowledged.
  [[nodiscard]] virtual LogIndex match_index_of_new_replica(LogIndex /*match*/) const { return {}; }
  /// A rejection counts only if it answers the current probe, or a request that is still unacknowledged.
  [[nodiscard]] virtual bool is_stale_rejection(const Progress& progress, LogIndex match, LogIndex rejected) const {
    if (progress.mode == Progress::Mode::probe) return rejected + 1 != progress.next_index;
    return rejected <= match || rejected >= progress.next_index;
  }
  /// Figure 2, leaders: after a rejection, go back and retry (§5.3), but not to entries that are known to match.
  [[nodiscard]] virtual LogIndex next_index_after_rejection(LogIndex match, LogIndex hint) const {
    return std::max(hint, match + 1);
  }

  /// Thesis §10.2.1: the leader sends entries before they are on its disk, so its own copy counts only afterward.
  [[nodiscard]] virtual LogIndex own_match_index(const State& state) const { return state.durable_index; }
  /// Figure 2, leaders, last rule (§5.4.2), for an index that a quorum has. An entry of an earlier term can be on a
  /// majority and still be overwritten (Figure 8). It is committed along with the first one of this term.
  [[nodiscard]] virtual bool may_commit(const State& state, LogIndex index) const {
    return state.log.term_at(index) == state.term;
  }
};

}  // namespace orrery::raft
