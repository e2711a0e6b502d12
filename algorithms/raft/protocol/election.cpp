// Elections (§5.2, §5.4.1, thesis §9.6): at most one leader a term, because a voter votes once a term, its vote is on
// disk before anybody hears of it, and two quorums share a voter; and each leader has all that was committed, because a
// voter refuses a candidate whose log is behind its own. A server that asks first (pre-vote), and voters who keep to a
// leader that they hear (check-quorum), leave a working cluster in peace.
#include <utility>

#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/protocol/rule_set.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {

void Server::draw_election_timeout(Context& context) {
  state.election_timeout = context.pick(election_timeout_site, options().election_timeout);
  // A lease rests on nobody standing early.
  if (options().reads != Reads::lease && rare(context, Rare::early_election)) state.election_timeout /= 8;
}

void Server::wait_for_leader(Context& context) { context.set_timer(election_timer, state.election_timeout); }

void Server::update_election_timer(Context& context, ElectionEvent event) {
  switch (rules_->election->election_timer_after(event, state.role, options())) {
    case TimerAction::keep:
      return;
    case TimerAction::restart_with_new_timeout:
      draw_election_timeout(context);
      [[fallthrough]];
    case TimerAction::restart:
      return wait_for_leader(context);
    case TimerAction::stop:
      return context.cancel_timer(election_timer);
  }
}

/// Figure 2, followers and candidates: the election timeout has elapsed. Or the leader hands over.
void Server::campaign(Context& context, bool is_transfer) {
  const Campaign kind = rules_->election->campaign_for(options(), is_transfer);
  if (kind == Campaign::pre_vote)
    become_pre_candidate(context);
  else
    become_candidate(context, kind == Campaign::transfer);
}

void Server::win_campaign(Context& context) {
  if (state.role == Role::pre_candidate)
    become_candidate(context);
  else
    become_leader(context);
}

void Server::become_pre_candidate(Context& context) {
  rules_->election->begin_pre_vote(state);
  state.votes = {};
  state.votes.add(rank_);
  state.reads.clear();
  context.observe(BecamePreCandidate{state.term});
  draw_election_timeout(context);
  wait_for_leader(context);
  if (is_quorum(state.membership->voters, state.votes)) return win_campaign(context);
  const Message question =
      Message::of(PreVote{state.term + 1, context.self(), state.log.last_index(), state.log.last_term()});
  for (std::uint32_t rank = 0; rank < servers(); ++rank)
    if (rank != rank_ && state.membership->voters.all().has(rank)) context.send_now(config_->servers[rank], question);
}

/// Figure 2, candidates: increment the term, vote for itself, reset the timer and request votes.
void Server::become_candidate(Context& context, bool transfer) {
  state.role = Role::candidate;
  ++state.term;
  state.voted_for = context.self();
  state.leader = no_node;
  state.votes = {};
  state.reads.clear();
  rules_->election->persist_term_and_vote(state, context);
  context.observe(BecameCandidate{state.term});
  draw_election_timeout(context);
  update_election_timer(context, ElectionEvent::started_election);
  const Message request = Message::of(rules_->election->prepare_vote_request({*this, context}, transfer));
  for (std::uint32_t rank = 0; rank < servers(); ++rank)
    if (rank != rank_ && state.membership->voters.all().has(rank)) context.send(config_->servers[rank], request);
  count_own_vote(context);
}

/// Like any other vote, it counts once it is on disk.
void Server::count_own_vote(Context& context) {
  if (state.role != Role::candidate || state.ballot_lsn > state.durable || state.votes.has(rank_)) return;
  state.votes.add(rank_);
  if (is_quorum(state.membership->voters, state.votes)) win_campaign(context);
}

/// Figure 2, leaders. The first AppendEntries carries a no-op, which commits the entries of earlier terms (§8).
void Server::become_leader(Context& context) {
  state.role = Role::leader;
  state.leader = context.self();
  state.votes = {};
  state.round = 0;
  state.heard = context.now();
  state.term_begins = state.log.last_index() + 1;
  context.observe(BecameLeader{state.term});
  update_election_timer(context, ElectionEvent::won);
  context.set_timer(heartbeat_timer, options().heartbeat);
  rules_->election->initialize_leader(state, *config_);
  append(context, Entry{state.term, EntryKind::noop, {}});
  context.sync();
  replicate_to_all(context);
}

/// Figure 2, all servers: adopt the term and become a follower. A new term frees the vote.
void Server::step_down(Context& context, Term term) {
  const Role before = state.role;
  if (before == Role::leader)
    for (const kv::Asker& client : rules_->clients->failed_by_stepping_down(state))
      answer(context, client, kv::Status::rejected);
  state.role = Role::follower;
  state.leader = no_node;
  state.votes = {};
  state.match_index.clear();
  state.progress.clear();
  state.reads.clear();
  if (before == Role::leader) state.duties = {};
  if (term != state.term) {
    state.term = term;
    state.voted_for = no_node;
    rules_->election->persist_term_and_vote(state, context);
  }
  if (before == Role::follower) return;
  if (before == Role::leader) context.cancel_timer(heartbeat_timer);
  context.observe(SteppedDown{term});
  update_election_timer(context, before == Role::leader ? ElectionEvent::stopped_leading : ElectionEvent::lost);
}

void Server::on(Context& context, NodeId from, const RequestVote& request) {
  const ElectionRules& rules = *rules_->election;
  if (request.term > state.term) {
    if (rules.ignores_candidate(state, options(), context.now(), request)) return;
    step_down(context, request.term);
  }
  const bool granted = rules.may_grant_vote(state, context.self(), request);
  if (granted) {
    if (state.role == Role::pre_candidate) step_down(context, state.term);
    if (state.voted_for != request.candidate) {
      state.voted_for = request.candidate;
      rules.persist_term_and_vote(state, context);
    }
    context.observe(VoteGranted{state.term, request.candidate});
  }
  update_election_timer(context, granted ? ElectionEvent::granted_vote : ElectionEvent::refused_vote);
  context.send(from, RequestVoteReply{state.term, granted, state.replica});  // leaves once the vote is on disk
}

void Server::on(Context& context, NodeId from, const RequestVoteReply& reply) {
  const ElectionRules& rules = *rules_->election;
  if (rules.is_outdated_by_reply(state, reply.term)) return step_down(context, reply.term);
  if (!rules.counts_vote(state, reply) || !configuration().votes(from, reply.replica)) return;
  rules.record_vote(state, *config_, from);
  if (rules.has_won(state.membership->voters, state.votes)) win_campaign(context);
}

void Server::on(Context& context, NodeId from, const PreVote& request) {
  const ElectionRules& rules = *rules_->election;
  if (request.term <= state.term) return rules.refuse_stale_pre_vote(state, context, from);
  const bool has_leader = rules.defends_leader(state, options(), context.now(), request.candidate);
  const bool granted = !has_leader && rules.is_pre_candidate_up_to_date(state.log, request);
  if (has_leader) context.observe(PreVoteRefused{request.candidate});
  if (granted) update_election_timer(context, ElectionEvent::granted_pre_vote);
  context.send_now(from, PreVoteReply{granted ? request.term : state.term, granted, state.replica});
}

void Server::on(Context& context, NodeId from, const PreVoteReply& reply) {
  const ElectionRules& rules = *rules_->election;
  if (rules.is_outdated_by_refusal(state, reply)) return step_down(context, reply.term);
  if (!rules.counts_pre_vote(state, reply) || !configuration().votes(from, reply.replica)) return;
  state.votes.add(config_->rank_of(from));
  if (is_quorum(state.membership->voters, state.votes)) win_campaign(context);
}

void Server::on(Context& context, NodeId, const TimeoutNow& order) {
  if (order.term == state.term && state.role == Role::follower &&
      rules_->membership->is_eligible(state, context.self()))
    campaign(context, true);
}

/// Returns false if the leader has stepped down.
bool Server::keeps_quorum(Context& context) {
  if (!rules_->election->is_quorum_check_due(state, options(), context.now())) return true;
  ServerSet answered;
  for (std::uint32_t rank = 0; rank < servers(); ++rank)
    if (std::exchange(state.progress[rank].active, false)) answered.add(rank);
  if (rules_->election->has_active_quorum(state.membership->voters, answered, rank_)) {
    state.heard = context.now();
    return true;
  }
  context.observe(QuorumLost{state.term});
  step_down(context, state.term);
  return false;
}

}  // namespace orrery::raft
