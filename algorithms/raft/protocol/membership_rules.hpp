// The rules of membership changes (§6; thesis chapter 4) and of leadership transfer (thesis §3.10).
#pragma once

#include <cstdint>

#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {

class MembershipRules {
 public:
  virtual ~MembershipRules() = default;

  /// Thesis §4.1: a configuration applies as soon as it is in the log, so deleting it restores the one before.
  virtual void roll_back(Membership& membership, Context& context, LogIndex first_deleted) const {
    for (auto& all = membership.configurations; all.back().index >= first_deleted; all.pop_back())
      context.observe(ConfigurationRolledBack{all.back().index});
  }

  /// Thesis §4.2.2: a server stays eligible until its removal is committed. Until then it may be the only one that can
  /// win.
  [[nodiscard]] virtual bool is_eligible(const State& state, NodeId self) const {
    const auto& all = state.membership->configurations;
    for (auto each = all.rbegin(); each != all.rend(); ++each) {
      if (each->configuration.votes(self, state.replica)) return true;
      if (each->index <= state.commit_index) break;
    }
    return false;
  }

  [[nodiscard]] bool may_change_members(const State& state) const {
    return state.role == Role::leader && state.duties->transferee == no_node && is_last_change_committed(state) &&
           has_committed_in_term(state);
  }
  /// Thesis §4.1: majorities overlap only between consecutive configurations, so changes come one at a time.
  [[nodiscard]] virtual bool is_last_change_committed(const State& state) const {
    const auto& all = state.membership->configurations;
    auto last = all.end() - 1;
    while (last != all.begin() && last->index > state.log.last_index()) --last;
    return last->index <= state.commit_index;
  }
  /// Ongaro's correction of 2015: until then, an earlier leader's uncommitted change could still win an election.
  [[nodiscard]] virtual bool has_committed_in_term(const State& state) const {
    return state.commit_index >= state.term_begins;
  }
  /// Thesis §4.2.1: once a round of catching up takes less than an election timeout, the new voter delays no commit.
  [[nodiscard]] virtual bool has_caught_up(const Duties& duties, const Options& options, Monotonic now,
                                           NodeId learner) const {
    return duties.joining == learner && now - duties.catch_up_from <= options.election_timeout.min;
  }

  /// Only a server that stays a voter can take over.
  [[nodiscard]] virtual bool may_transfer_to(const Voters& voters, std::uint32_t rank) const {
    return voters.incoming.has(rank);
  }
  /// Thesis §3.10: the target is told to campaign once it has the whole log, so that no voter refuses it.
  [[nodiscard]] virtual bool is_ready_to_take_over(const State& state, std::uint32_t rank) const {
    return state.match_index[rank] == state.log.last_index();
  }
  /// Thesis §3.10: the leader accepts no commands during a transfer, so it gives up after an election timeout.
  [[nodiscard]] virtual bool is_transfer_overdue(const Duties& duties, Monotonic now) const {
    return now >= duties.transfer_until;
  }
};

}  // namespace orrery::raft
