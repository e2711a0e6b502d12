// Elections (§5.2, §5.4.1, thesis §9.6): at most one leader a term, because a voter votes once a term, its vote is on
// disk before anybody hears of it, and two quorums share a voter; and each leader has all that was committed, because a
// voter refuses a candidate whose log is behind its own. A server that asks first (pre-vote), and voters who keep to a
// leader that they hear (check-quorum), leave a working cluster in peace.
#include <utility>

#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {

void Server::save_ballot(Context& context) {
  if (mutant(Mutant::vote_not_durable)) return;
  state.ballot_lsn = context.append(Message::of(Ballot{state.term, state.voted_for}));
}

void Server::draw_election_timeout(Context& context) {
  state.election_timeout = context.pick(election_timeout_site, options().election_timeout);
  // A lease rests on nobody standing early.
  if (options().reads != Reads::lease && rare(context, Rare::early_election)) state.election_timeout /= 8;
}

void Server::wait_for_leader(Context& context) { context.set_timer(election_timer, state.election_timeout); }

void Server::stand(Context& context) {
  const bool may = rule(may_stand(), Mutant::learner_campaigns, true);
  if (!may) return wait_for_leader(context);
  if (options().pre_vote)
    become_pre_candidate(context);
  else
    become_candidate(context);
}

void Server::become_pre_candidate(Context& context) {
  state.role = Role::pre_candidate;
  if (!mutant(Mutant::leader_id_kept)) state.leader = no_node;
  if (mutant(Mutant::prevote_clears_vote)) state.voted_for = no_node;
  state.votes = {};
  state.votes.add(rank_);
  state.reads.clear();
  context.observe(BecamePreCandidate{state.term});
  draw_election_timeout(context);
  wait_for_leader(context);
  if (is_quorum(state.membership->voters, state.votes)) return become_candidate(context);
  const Message question =
      Message::of(PreVote{state.term + 1, context.self(), state.log.last_index(), state.log.last_term()});
  for (std::uint32_t rank = 0; rank < servers(); ++rank)
    if (rank != rank_ && state.membership->voters.all().has(rank)) context.send_now(config_->servers[rank], question);
}

void Server::become_candidate(Context& context, bool transfer) {
  state.role = Role::candidate;
  ++state.term;
  state.voted_for = context.self();
  state.leader = no_node;
  state.votes = {};
  state.reads.clear();
  save_ballot(context);
  context.observe(BecameCandidate{state.term});
  draw_election_timeout(context);
  if (!mutant(Mutant::candidate_waits_forever)) wait_for_leader(context);
  if (mutant(Mutant::candidate_appends)) append(context, Entry{state.term, EntryKind::noop, {}});
  context.sync();
  const Term asked = rule(state.term, Mutant::candidate_asks_ahead, state.term + 1);
  const Message request =
      Message::of(RequestVote{asked, context.self(), state.log.last_index(), state.log.last_term(), transfer});
  for (std::uint32_t rank = 0; rank < servers(); ++rank)
    if (rank != rank_ && state.membership->voters.all().has(rank)) context.send(config_->servers[rank], request);
  count_own_vote(context);
}

void Server::count_own_vote(Context& context) {
  if (state.role != Role::candidate || state.ballot_lsn > state.durable || state.votes.has(rank_)) return;
  state.votes.add(rank_);
  if (is_quorum(state.membership->voters, state.votes)) become_leader(context);
}

void Server::become_leader(Context& context) {
  state.role = Role::leader;
  state.leader = context.self();
  state.votes = {};
  state.round = 0;
  state.heard = context.now();
  state.term_begins = state.log.last_index() + 1;
  context.observe(BecameLeader{state.term});
  if (!mutant(Mutant::leader_keeps_election_timer)) context.cancel_timer(election_timer);
  context.set_timer(heartbeat_timer, options().heartbeat);
  state.match_index.assign(servers(), LogIndex{});
  Progress begins;
  begins.next_index = state.log.last_index() + 1;
  begins.replica = founding_replica;
  state.progress.assign(servers(), begins);
  for (const Member& member : configuration().members)
    state.progress[config_->rank_of(member.server)].replica = member.replica;
  state.strangers = {};
  if (mutant(Mutant::snapshot_loses_data) && !state.snapshots->last.empty())
    state.machine = state.snapshots->last.as<Snapshot>()->machine;
  append(context, Entry{state.term, EntryKind::noop, {}});
  context.sync();
  replicate_to_all(context);
}

void Server::step_down(Context& context, Term term) {
  const Role before = state.role;
  if (before == Role::leader && mutant(Mutant::fail_reported_but_committed)) fail_in_flight(context);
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
    save_ballot(context);
  }
  if (before == Role::follower) return;
  if (before == Role::leader) context.cancel_timer(heartbeat_timer);
  context.observe(SteppedDown{term});
  if (before == Role::leader && mutant(Mutant::no_timer_after_leading)) return;
  if (before != Role::leader && options().keep_timer) return;
  draw_election_timeout(context);
  wait_for_leader(context);
}

bool Server::is_behind(Term last_term, LogIndex last_index) const {
  return !is_up_to_date(last_term, last_index, state.log.last_term(), state.log.last_index());
}

// §4.2.3: until the shortest election timeout after its last word, a leader that is heard is not to be disturbed.
bool Server::hears_leader(const Context& context) const {
  if (mutant(Mutant::leader_id_kept)) return state.leader != no_node;
  if (state.role == Role::leader) return true;  // until a quorum is silent
  // Without a leader it has heard one only in the boot before, whose lease may still run.
  const bool known = state.leader != no_node || options().reads == Reads::lease;
  return known && state.heard && context.now() - *state.heard < options().election_timeout.min;
}

bool Server::grants(const RequestVote& request) const {
  if (request.term < state.term) return false;
  bool free = state.voted_for == no_node || state.voted_for == request.candidate;
  bool behind = is_behind(request.last_log_term, request.last_log_index);
  if (mutant(Mutant::leader_grants) && state.role != Role::follower) free = true;
  if (mutant(Mutant::no_uptodate_check)) behind = false;
  if (mutant(Mutant::learner_refuses_vote) && !configuration().votes(config_->servers[rank_], state.replica))
    free = false;
  return free && !behind;
}

void Server::on(Context& context, NodeId from, const RequestVote& request) {
  if (request.term > state.term) {
    const bool stays =
        rule(sticks_to_leader() && hears_leader(context) && !request.transfer, Mutant::removed_server_disrupts, false);
    if (stays) return;
    step_down(context, request.term);
  }
  const bool granted = grants(request);
  if (granted) {
    if (state.role == Role::pre_candidate) step_down(context, state.term);
    if (state.voted_for != request.candidate) {
      state.voted_for = request.candidate;
      save_ballot(context);
    }
    context.observe(VoteGranted{state.term, request.candidate});
    if (!mutant(Mutant::no_timer_reset_on_grant)) wait_for_leader(context);
  } else if (mutant(Mutant::refusal_restarts_timer) && state.role != Role::leader) {
    wait_for_leader(context);
  }
  context.send(from, Message::of(RequestVoteReply{state.term, granted, state.replica}));
}

void Server::on(Context& context, NodeId from, const RequestVoteReply& reply) {
  if (reply.term > state.term) {
    if (!mutant(Mutant::reply_term_inverted)) step_down(context, reply.term);
    return;
  }
  const bool current = rule(reply.term == state.term, Mutant::stale_vote_count, true);
  if (state.role != Role::candidate || !current || !reply.vote_granted) return;
  if (!configuration().votes(from, reply.replica)) return;
  std::uint32_t rank = config_->rank_of(from);
  if (mutant(Mutant::duplicate_vote_count))  // as if votes were counted, not collected: a copy counts as another's
    while (state.votes.has(rank) && rank != rank_) rank = (rank + 1) % servers();
  state.votes.add(rank);
  Voters voters = state.membership->voters;
  if (mutant(Mutant::union_quorum)) voters = {voters.all(), {}};
  if (is_quorum(voters, state.votes)) become_leader(context);
}

void Server::on(Context& context, NodeId from, const PreVote& request) {
  if (request.term <= state.term && mutant(Mutant::prevote_low_term_ignored)) return;
  const bool former = rule(state.leader == request.candidate, Mutant::prevote_rejects_old_leader, false);
  const bool content =
      rule(hears_leader(context) && !former, Mutant::prevote_despite_leader, state.role == Role::leader);
  const bool behind =
      rule(is_behind(request.last_log_term, request.last_log_index), Mutant::prevote_no_log_check, false);
  const bool granted = request.term > state.term && !content && !behind;
  if (!granted && content && request.term > state.term) context.observe(PreVoteRefused{request.candidate});
  if (granted && mutant(Mutant::prevote_resets_contact)) wait_for_leader(context);
  context.send_now(from, Message::of(PreVoteReply{granted ? request.term : state.term, granted, state.replica}));
}

void Server::on(Context& context, NodeId from, const PreVoteReply& reply) {
  if (!reply.vote_granted && reply.term > state.term) {
    if (!mutant(Mutant::prevote_term_not_learnt)) step_down(context, reply.term);
    return;
  }
  if (!reply.vote_granted || !configuration().votes(from, reply.replica)) return;
  const bool current = rule(reply.term == state.term + 1, Mutant::stale_prevote_count, true);
  const bool asks = state.role == Role::pre_candidate && current;
  const bool mistaken =
      state.role == Role::candidate && reply.term == state.term && mutant(Mutant::prevote_reply_as_vote);
  if (!asks && !mistaken) return;
  state.votes.add(config_->rank_of(from));
  if (!is_quorum(state.membership->voters, state.votes)) return;
  if (mistaken)
    become_leader(context);
  else
    become_candidate(context);
}

void Server::on(Context& context, NodeId, const TimeoutNow& order) {
  if (order.term != state.term || state.role != Role::follower || !may_stand()) return;
  if (mutant(Mutant::transfer_blocked)) return stand(context);
  become_candidate(context, true);
}

/// §6.2: a leader whom no quorum has answered for an election timeout may have been replaced long ago.
bool Server::keeps_quorum(Context& context) {
  if (!options().check_quorum || context.now() - *state.heard < options().election_timeout.max) return true;
  if (mutant(Mutant::check_quorum_ignored)) return true;
  ServerSet active;
  if (!mutant(Mutant::quorum_without_itself)) active.add(rank_);
  for (std::uint32_t rank = 0; rank < servers(); ++rank) {
    if (std::exchange(state.progress[rank].active, false)) active.add(rank);
  }
  if (is_quorum(state.membership->voters, active)) {
    state.heard = context.now();
    return true;
  }
  context.observe(QuorumLost{state.term});
  step_down(context, state.term);
  return false;
}

}  // namespace orrery::raft
