// Elections (§5.2, §5.4.1). A term has at most one leader, because a server votes once per term, its vote is on disk
// before the reply is sent, and any two quorums share a voter. Each leader has every committed entry, because a voter
// refuses a candidate whose log is behind its own. Two options keep a server that rejoins from disrupting a working
// cluster: pre-vote (thesis §9.6) and check-quorum (thesis §4.2.3, §6.2).
#include <utility>

#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/protocol/rule_set.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {

void Server::draw_election_timeout(Context& context) {
  state.election_timeout = context.pick(election_timeout_site, options().election_timeout);
  // Lease reads assume that no election starts before the minimum timeout, so it is never shortened with them.
  if (options().reads != Reads::lease && buggify(context, Rare::early_election)) state.election_timeout /= 8;
}

void Server::reset_election_timer(Context& context) { context.set_timer(election_timer, state.election_timeout); }

/// Figure 2, followers and candidates: the election timeout has elapsed. A leadership transfer starts here too.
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

/// Thesis §9.6: ask whether an election could be won, without changing the term or the vote.
void Server::become_pre_candidate(Context& context) {
  rules_->election->begin_pre_vote(state);
  state.votes = {};
  state.votes.add(rank_);
  state.reads.clear();
  context.observe(BecamePreCandidate{state.term});
  draw_election_timeout(context);
  reset_election_timer(context);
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
  reset_election_timer(context);  // §5.2: if the vote is split, this starts the next election
  const Message request = Message::of(rules_->election->vote_request({*this, context}, transfer));
  context.sync();  // the own vote counts once it is on disk
  for (std::uint32_t rank = 0; rank < servers(); ++rank)
    if (rank != rank_ && state.membership->voters.all().has(rank)) context.send(config_->servers[rank], request);
  count_own_vote(context);
}

/// Like any other vote, it counts once it is on disk.
void Server::count_own_vote(Context& context) {
  if (state.role != Role::candidate || state.ballot_lsn > state.durable || state.votes.has(rank_)) return;
  state.votes.add(rank_);
  if (rules_->election->has_won(state.membership->voters, state.votes)) win_campaign(context);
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
  context.cancel_timer(election_timer);
  context.set_timer(heartbeat_timer, options().heartbeat);
  rules_->election->initialize_leader(state, *config_);
  append(context, Entry{state.term, EntryKind::noop, {}});
  context.sync();
  replicate_to_all(context);
}

/// Figure 2, all servers (§5.1): a higher term in a request or reply means that this server's term is over.
/// Handlers call this first, those of a leader's requests through follow(), and those of a follower's replies through
/// record_reply(). The exceptions are the terms that pre-votes only propose, and messages that are ignored as if lost:
/// a RequestVote for which ignores_candidate() holds, and a TimeoutNow of another term.
void Server::step_down_if_newer_term(Context& context, Term term) {
  if (term > state.term) step_down(context, term);
}

/// Becomes a follower in `term`. Only a new term frees the vote.
void Server::step_down(Context& context, Term term) {
  const Role before = state.role;
  if (before == Role::leader) rules_->clients->abandon_leader_duties({*this, context});
  state.role = Role::follower;
  state.leader = no_node;
  state.votes = {};
  state.match_index.clear();
  state.progress.clear();
  state.reads.clear();
  if (term != state.term) {
    state.term = term;
    state.voted_for = no_node;
    rules_->election->persist_term_and_vote(state, context);
  }
  if (before == Role::follower) return;
  if (before == Role::leader) context.cancel_timer(heartbeat_timer);
  context.observe(SteppedDown{term});
  if (!rules_->election->resets_timer_after(before, options())) return;
  draw_election_timeout(context);
  reset_election_timer(context);
}

/// Figure 2, RequestVote receiver. The request is:
/// - ignored, if it would depose an active leader that check-quorum or a lease protects, except in a transfer. That is
///   as safe as a lost message;
/// - granted, if its term is current, no other candidate has this server's vote, and its log is up to date;
/// - refused otherwise. The reply carries this server's term, so an outdated candidate steps down.
/// The reply waits for the disk, so a crash cannot make the server forget a vote that was counted.
void Server::on(Context& context, NodeId from, const RequestVote& request) {
  const ElectionRules& rules = *rules_->election;
  if (request.term > state.term && rules.ignores_candidate(state, options(), context.now(), request)) return;
  step_down_if_newer_term(context, request.term);
  const bool granted = rules.may_grant_vote(state, context.self(), request);
  if (granted) {
    if (state.role == Role::pre_candidate) step_down(context, state.term);
    if (state.voted_for != request.candidate) {
      state.voted_for = request.candidate;
      rules.persist_term_and_vote(state, context);
    }
    context.observe(VoteGranted{state.term, request.candidate});
    // §5.2: if refusals reset the timer too, a candidate that cannot win could hold back those that can.
    reset_election_timer(context);
  }
  context.send(from, RequestVoteReply{state.term, granted, state.replica});  // leaves once the vote is on disk
}

/// Figure 2, candidates. A higher term ends the campaign. A vote granted in this term is counted, and a quorum of them
/// wins. Any other reply is ignored: only a voter's promise for this term rules out a second leader.
void Server::on(Context& context, NodeId from, const RequestVoteReply& reply) {
  const ElectionRules& rules = *rules_->election;
  step_down_if_newer_term(context, reply.term);
  if (!rules.counts_vote(state, reply) || !configuration().votes(from, reply.replica)) return;
  rules.record_vote(state, *config_, from);
  if (rules.has_won(state.membership->voters, state.votes)) win_campaign(context);
}

/// Thesis §9.6. Granted if the proposed term is new, no other leader is active and the candidate's log is up to date;
/// refused otherwise. No state changes, so several can be granted: the real election still decides.
void Server::on(Context& context, NodeId from, const PreVote& request) {
  const ElectionRules& rules = *rules_->election;
  // A pre-candidate never raises its term by itself, so one that is behind may need this refusal to catch up.
  if (request.term <= state.term) return context.send_now(from, PreVoteReply{state.term, false, state.replica});
  const bool has_leader = rules.defends_leader(state, options(), context.now(), request.candidate);
  const bool granted = !has_leader && rules.is_pre_candidate_up_to_date(state.log, request);
  if (has_leader) context.observe(PreVoteRefused{request.candidate});
  // A pre-vote promises nothing, so the voter neither waits for its disk nor resets its timer.
  context.send_now(from, PreVoteReply{granted ? request.term : state.term, granted, state.replica});
}

/// A refusal with a higher term ends the campaign. A quorum of grants starts the real election. Others are ignored.
void Server::on(Context& context, NodeId from, const PreVoteReply& reply) {
  const ElectionRules& rules = *rules_->election;
  if (!reply.vote_granted) step_down_if_newer_term(context, reply.term);  // a grant only repeats the proposed term
  if (!rules.counts_pre_vote(state, reply) || !configuration().votes(from, reply.replica)) return;
  state.votes.add(config_->rank_of(from));
  if (is_quorum(state.membership->voters, state.votes)) win_campaign(context);
}

/// Thesis §3.10: an eligible follower of this term campaigns at once. That is safe because it still needs the votes.
void Server::on(Context& context, NodeId, const TimeoutNow& order) {
  if (order.term == state.term && state.role == Role::follower &&
      rules_->membership->is_eligible(state, context.self()))
    campaign(context, true);
}

/// Thesis §6.2: a leader that no quorum answers steps down, so that clients look elsewhere.
/// Returns false if the leader has stepped down.
bool Server::check_quorum(Context& context) {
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
