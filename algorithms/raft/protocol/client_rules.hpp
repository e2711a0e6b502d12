// The rules for clients' commands (§8; thesis §6.3) and for reads that bypass the log (thesis §6.4).
#pragma once

#include <algorithm>

#include "algorithms/raft/protocol/actions.hpp"

namespace orrery::raft {

class ClientRules {
 public:
  virtual ~ClientRules() = default;

  /// §8: a request that was applied is not logged again, and one that was logged twice is applied once.
  [[nodiscard]] virtual bool was_applied(const kv::Session& session, const kv::Request& request) const {
    return request.serial <= session.serial;
  }
  /// A retry waits for the copy that is already in the log. Logging it again would be safe, but a backlog would then
  /// cause retries that lengthen it, and the overload would outlast its cause. Takes time linear in the backlog.
  [[nodiscard]] virtual bool is_pending(const State& state, const kv::Request& request) const {
    for (LogIndex index = state.log.last_index(); index > state.applied_index; index = index - 1)
      if (const auto* logged = state.log.at(index).entry.command.as<kv::Request>();
          logged != nullptr && *logged == request)
        return true;
    return false;
  }
  [[nodiscard]] virtual kv::Machine::Mode apply_mode() const { return kv::Machine::Mode::once; }
  /// The reply may have been lost, so it is repeated. But a session has only the result of its latest request.
  [[nodiscard]] virtual bool repeats_reply(const kv::Session& session, const kv::Request& request) const {
    return request.serial == session.serial;
  }
  /// A leader that steps down gives up its lease and any transfer. It reports no failure to waiting clients, because
  /// the next leader may still commit their entries.
  virtual void abandon_leader_duties(const Actions& leader) const { leader.state.duties = {}; }

  /// §8: being the leader allows no shortcut, because a leader may have been replaced without knowing.
  [[nodiscard]] virtual Reads read_method(Role /*role*/, const Options& options) const { return options.reads; }
  /// Thesis §6.4: a new leader's commit index may lag, but its first entry follows everything that is committed.
  [[nodiscard]] virtual LogIndex read_index(const State& state) const {
    return std::max(state.commit_index, state.term_begins);
  }
  /// An index that the leader chose before a read began may miss a write that the read must see.
  [[nodiscard]] virtual bool applies_to(const ReadIndexReply& reply, const PendingRead& read) const {
    return read.read == reply.read;
  }
  /// Thesis §6.4: a read is confirmed by a round of heartbeats that begins after it. Rounds run one at a time.
  [[nodiscard]] virtual bool needs_next_round(const State& state) const {
    return state.role == Role::leader && state.round <= state.duties->confirmed &&
           std::ranges::any_of(state.reads, [&](const PendingRead& read) { return read.round > state.round; });
  }

  /// Thesis §6.4.1: followers started their timers after the heartbeats were sent, but maybe long before the replies
  /// came.
  [[nodiscard]] virtual Monotonic lease_start(Monotonic sent, Monotonic /*answered*/) const { return sent; }
  /// Thesis §6.4.1: the leader's clock may run slow while the others run fast. A transfer ends the lease, because its
  /// election is not refused.
  [[nodiscard]] virtual bool has_lease(const Duties& duties, Duration election_timeout, Ratio drift_bound,
                                       Monotonic now) const {
    const Duration margin(election_timeout.count() / 1'000'000 * drift_bound.parts_per_billion / 1'000 * 2);
    return duties.confirmed > 0 && !duties.leaves() && now - duties.lease_from < election_timeout - margin;
  }
};

}  // namespace orrery::raft
