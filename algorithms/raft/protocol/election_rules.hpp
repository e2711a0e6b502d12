// The rules of elections (§5.1, §5.2, §5.4.1), then those of pre-vote and check-quorum (thesis §9.6, §4.2.3, §6.2).
#pragma once

#include <cstdint>
#include <utility>

#include "algorithms/raft/protocol/actions.hpp"

namespace orrery::raft {

enum class Campaign : std::uint8_t { pre_vote, election, transfer };

class ElectionRules {
 public:
  virtual ~ElectionRules() = default;

  /// Figure 2, persistent state. Replies wait for this record, so a restart cannot lead to a second vote in a term.
  virtual void persist_term_and_vote(State& state, Context& context) const {
    state.ballot_lsn = context.append(Message::of(Ballot{state.term, state.voted_for}));
  }

  /// A former leader has no election timer running, and needs one. A former candidate or pre-candidate resets its timer
  /// too, unless the option `keep_timer` is set.
  [[nodiscard]] virtual bool resets_timer_after(Role before, const Options& options) const {
    return before == Role::leader || !options.keep_timer;
  }

  /// Figure 2, candidates: ask for votes in the new term, with the log as it is.
  [[nodiscard]] virtual RequestVote vote_request(const Actions& candidate, bool is_transfer) const {
    const State& state = candidate.state;
    return {state.term, candidate.context.self(), state.log.last_index(), state.log.last_term(), is_transfer};
  }

  /// Figure 2, RequestVote receiver, rules 1 and 2.
  [[nodiscard]] bool may_grant_vote(const State& state, NodeId self, const RequestVote& request) const {
    return request.term >= state.term && is_vote_available(state, self, request.candidate) &&
           is_candidate_up_to_date(state.log, request);
  }
  /// §5.2: one vote in a term. Two majorities share a voter, so a term has at most one leader. A learner votes too: it
  /// may have been promoted without knowing (thesis §4.1).
  [[nodiscard]] virtual bool is_vote_available(const State& state, NodeId /*self*/, NodeId candidate) const {
    return state.voted_for == no_node || state.voted_for == candidate;
  }
  /// §5.4.1: a committed entry is on a majority, so a candidate that lacks it is refused by a voter in every majority.
  [[nodiscard]] virtual bool is_candidate_up_to_date(const Log& log, const RequestVote& request) const {
    return is_up_to_date(request.last_log_term, request.last_log_index, log.last_term(), log.last_index());
  }

  /// §5.2: a vote from an earlier term does not stop its voter from choosing someone else in this one.
  [[nodiscard]] virtual bool counts_vote(const State& state, const RequestVoteReply& reply) const {
    return state.role == Role::candidate && reply.term == state.term && reply.vote_granted;
  }
  /// Votes are a set, because the network can duplicate a reply.
  virtual void record_vote(State& state, const Config& config, NodeId voter) const {
    state.votes.add(config.rank_of(voter));
  }
  /// Figure 2, candidates. During a joint configuration it takes a majority of both the old and the new voters (§6).
  [[nodiscard]] virtual bool has_won(const Voters& voters, ServerSet votes) const { return is_quorum(voters, votes); }

  /// Figure 2, volatile state on leaders: nothing is known of any follower, and probing starts at the end of the log.
  virtual void initialize_leader(State& state, const Config& config) const {
    Progress initial;
    initial.next_index = state.log.last_index() + 1;
    initial.replica = founding_replica;
    state.progress.assign(config.servers.size(), initial);
    state.match_index.assign(config.servers.size(), LogIndex{});
    for (const Member& member : state.membership->configurations.back().configuration.members)
      state.progress[config.rank_of(member.server)].replica = member.replica;
    state.strangers = {};
  }

  /// Thesis §4.2.3: in a transfer the leader is alive, so a pre-vote or an ordinary election may be turned down.
  [[nodiscard]] virtual Campaign campaign_for(const Options& options, bool is_transfer) const {
    if (is_transfer) return Campaign::transfer;
    return options.pre_vote ? Campaign::pre_vote : Campaign::election;
  }
  /// Thesis §9.6: a pre-candidate gives up on its leader, but keeps its term and therefore its vote.
  virtual void begin_pre_vote(State& state) const {
    state.role = Role::pre_candidate;
    state.leader = no_node;
  }
  /// Thesis §9.6: refuse while the leader is active. A leader that asks for a pre-vote has itself stepped down.
  [[nodiscard]] virtual bool defends_leader(const State& state, const Options& options, Monotonic now,
                                            NodeId candidate) const {
    return is_leader_active(state, options, now) && state.leader != candidate;
  }
  /// Thesis §9.6: a server that could not win the real election must not start it.
  [[nodiscard]] virtual bool is_pre_candidate_up_to_date(const Log& log, const PreVote& request) const {
    return is_up_to_date(request.last_log_term, request.last_log_index, log.last_term(), log.last_index());
  }
  /// A pre-vote binds nobody, so it counts only toward starting the election that it was asked for.
  [[nodiscard]] virtual bool counts_pre_vote(const State& state, const PreVoteReply& reply) const {
    return state.role == Role::pre_candidate && reply.term == state.term + 1 && reply.vote_granted;
  }

  /// Thesis §4.2.3: a leader counts as active for the minimum election timeout after its last message.
  [[nodiscard]] virtual bool is_leader_active(const State& state, const Options& options, Monotonic now) const {
    if (state.role == Role::leader) return true;
    // After a restart the leader is unknown, but its lease may still depend on this server.
    const bool has_leader = state.leader != no_node || options.reads == Reads::lease;
    return has_leader && state.heard && now - *state.heard < options.election_timeout.min;
  }
  /// Thesis §4.2.3: this keeps a removed server from deposing the leader, and it is what a lease relies on.
  [[nodiscard]] virtual bool ignores_candidate(const State& state, const Options& options, Monotonic now,
                                               const RequestVote& request) const {
    return (options.check_quorum || options.reads == Reads::lease) && !request.transfer &&
           is_leader_active(state, options, now);
  }
  /// Thesis §6.2: a leader that no quorum has answered for an election timeout may have been replaced.
  [[nodiscard]] virtual bool is_quorum_check_due(const State& state, const Options& options, Monotonic now) const {
    return options.check_quorum && now - *state.heard >= options.election_timeout.max;
  }
  /// The leader is part of its own quorum.
  [[nodiscard]] virtual bool has_active_quorum(const Voters& voters, ServerSet answered, std::uint32_t leader) const {
    answered.add(leader);
    return is_quorum(voters, answered);
  }
};

}  // namespace orrery::raft
