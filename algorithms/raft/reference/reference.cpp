// The deterministic part of Raft's reference model: the log, elections and the follower's rules.
#include "algorithms/raft/reference/reference.hpp"

#include <algorithm>
#include <bit>
#include <utility>

namespace orrery::raft::reference {

// The log ------------------------------------------------------------------------------------------------------------

void append(Server& server, Entry entry, Lsn lsn) {
  if (const auto* configuration = entry.command.as<Configuration>())
    server.configurations.write().push_back({server.last_index() + 1, *configuration});
  server.log.push_back({std::move(entry), lsn});
}

void cut(Server& server, LogIndex from) {
  server.log.truncate(from - server.base - 1);
  while (server.configurations->size() > 1 && server.configurations->back().index >= from)
    server.configurations.write().pop_back();
}

void compact(Server& server, const Message& snapshot, std::uint64_t kept) {
  const Snapshot& state = *snapshot.as<Snapshot>();
  if (server.has(state.last_index, state.last_term)) {
    const LogIndex base = state.last_index - std::min(kept, state.last_index - server.base);
    server.base_term = server.term_at(base);
    server.log.drop_front(base - server.base);
    server.base = base;
    while (server.configurations->size() > 1 && (*server.configurations)[1].index <= state.last_index) {
      std::vector<ConfigurationAt>& configurations = server.configurations.write();
      configurations.erase(configurations.begin());
    }
  } else {
    server.log = {};
    server.base = state.last_index;
    server.base_term = state.last_term;
    server.configurations.write() = {state.configuration};
  }
  server.snapshot = snapshot;
  server.commit = std::max(server.commit, state.last_index);
  server.committable = std::max(server.committable, server.commit);
  server.arriving = {};
}

// Elections ----------------------------------------------------------------------------------------------------------

namespace {

/// A server that lost its disk is a different replica, and has no vote until a configuration gives it one.
bool votes_in(const std::vector<Member>& members, NodeId node, ReplicaId replica) {
  return std::ranges::any_of(members, [&](const Member& each) {
    return each.server == node && each.replica == replica && (each.voter || each.outgoing);
  });
}

/// §4.2.2: until the configuration that removes its vote is committed, the previous one may take effect again.
bool may_stand(const Server& server) {
  for (auto each = server.configurations->rbegin(); each != server.configurations->rend(); ++each) {
    if (votes_in(each->configuration.members, server.self, server.replica)) return true;
    if (each->index <= server.commit) break;
  }
  return false;
}

/// §5.4.1: the later last term wins, then the longer log.
bool is_ahead_of(const Server& server, Term last_term, LogIndex last_index) {
  return std::pair(server.term_at(server.last_index()), server.last_index()) > std::pair(last_term, last_index);
}

/// Counts a vote, and returns whether the votes now form a quorum.
bool wins_with(Server& server, NodeId voter) {
  server.votes.push_back(voter);
  return server.quorum([&](const Member& each) { return std::ranges::count(server.votes, each.server) > 0; });
}

void become(Server& server, Role role) {
  server.role = role;
  server.leader = role == Role::leader ? server.self : no_node;
  server.votes.clear();
  server.reads.clear();
  server.office = {};
}

void stand(Server& server, bool transfer, Duty& duty) {
  become(server, Role::candidate);
  ++server.term;
  server.vote = server.self;
  duty.restarts_timer = true;
  const LogIndex last = server.last_index();
  duty.canvass = Message::of(RequestVote{server.term, server.self, last, server.term_at(last), transfer});
}

/// §8: a leader begins with an entry of its own term, so that it learns what is committed.
void lead(Server& server, Duty& duty) {
  become(server, Role::leader);
  Office& office = server.office;
  office.begins = server.last_index() + 1;
  office.peers.resize(std::ranges::max(server.config->servers).value + 1);
  office.joining.resize(office.peers.size());
  for (const Member& each : server.members()) {
    office.peers[each.server.value].replica = each.replica;
    if (each.joining) office.joining[each.server.value].needs = office.begins;
  }
  office.peers[server.self.value].round = never;
  office.peers[server.self.value].match = server.last_index();  // earlier terms are not committed by counting
  duty.stores = std::min(duty.stores, office.begins);
  append(server, {server.term, EntryKind::noop, {}});
}

}  // namespace

void become_follower(Server& server, Term term, Duty& duty) {
  const bool stood = server.role == Role::pre_candidate || server.role == Role::candidate;
  if (server.role == Role::leader || (stood && !server.options().keep_timer)) duty.restarts_timer = true;
  become(server, Role::follower);
  if (term > server.term) server.vote = no_node;
  server.term = term;
}

void on_election_timeout(Server& server, Duty& duty) {
  duty.restarts_timer = true;
  server.leader = no_node;
  if (!may_stand(server)) return;
  become(server, Role::pre_candidate);
  if (!server.options().pre_vote || wins_with(server, server.self)) return stand(server, false, duty);
  const LogIndex last = server.last_index();
  duty.canvass = Message::of(PreVote{server.term + 1, server.self, last, server.term_at(last)});
}

/// Its own vote counts as any other does: when it is on disk.
void on_ballot_durable(Server& server, Duty& duty) {
  if (server.role == Role::candidate && wins_with(server, server.self)) lead(server, duty);
}

void on(Server& server, const PreVote& request, bool hears_leader, Duty& duty) {
  const bool content = hears_leader && server.leader != request.candidate;
  const bool granted =
      request.term > server.term && !content && !is_ahead_of(server, request.last_log_term, request.last_log_index);
  duty.answer = Message::of(PreVoteReply{granted ? request.term : server.term, granted, server.replica});
}

void on(Server& server, NodeId from, const PreVoteReply& reply, Duty& duty) {
  if (!reply.vote_granted && reply.term > server.term) return become_follower(server, reply.term, duty);
  const bool counts = server.role == Role::pre_candidate && reply.vote_granted && reply.term == server.term + 1 &&
                      votes_in(server.members(), from, reply.replica);
  if (counts && wins_with(server, from)) stand(server, false, duty);
}

void on(Server& server, const RequestVote& request, bool hears_leader, Duty& duty) {
  if (request.term > server.term) {
    const bool loyal = server.options().check_quorum || server.options().reads == Reads::lease;
    if (loyal && hears_leader && !request.transfer) return;
    become_follower(server, request.term, duty);
  }
  const bool granted = request.term == server.term && (server.vote == no_node || server.vote == request.candidate) &&
                       !is_ahead_of(server, request.last_log_term, request.last_log_index);
  if (granted) {
    if (server.role == Role::pre_candidate) become_follower(server, server.term, duty);
    server.vote = request.candidate;
    duty.restarts_timer = true;
  }
  duty.answer = Message::of(RequestVoteReply{server.term, granted, server.replica});
}

void on(Server& server, NodeId from, const RequestVoteReply& reply, Duty& duty) {
  if (reply.term > server.term) return become_follower(server, reply.term, duty);
  const bool counts = server.role == Role::candidate && reply.vote_granted && reply.term == server.term &&
                      votes_in(server.members(), from, reply.replica);
  if (counts && wins_with(server, from)) lead(server, duty);
}

void on(Server& server, const TimeoutNow& order, Duty& duty) {
  if (order.term == server.term && server.role == Role::follower && may_stand(server)) stand(server, true, duty);
}

void begin_anew(Server& server, Duty& duty) {
  ++server.term;
  server.vote = server.self;
  duty.stores = server.last_index() + 1;
  const Configuration alone{{{server.self, server.replica, true, false, false}}};
  append(server, {server.term, EntryKind::configuration, Message::of(alone)});
  lead(server, duty);
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): counted references

// Following ----------------------------------------------------------------------------------------------------------

namespace {

/// Accepts a leader whose term is not stale. Returns false if the message cannot be processed further now.
bool follow(Server& server, Term term, NodeId leader, Duty& duty) {
  if (term == server.term && server.role == Role::leader) return false;
  if (term > server.term || server.role != Role::follower) become_follower(server, term, duty);
  server.leader = leader;
  duty.restarts_timer = true;
  return !server.installing;
}

/// §5.3: the rejection gives the first index of the conflicting term, or else the end of the log.
void refuse(const Server& server, const AppendEntries& request, Duty& duty) {
  const LogIndex prev = request.prev_log_index;
  Term conflict{};
  LogIndex index = prev < server.base ? server.base + 1 : server.last_index() + 1;
  if (prev > server.base && prev <= server.last_index()) {
    conflict = server.term_at(prev);
    index = prev;
    for (std::uint64_t back = std::bit_floor(prev - server.base); back > 0; back /= 2)
      if (index - server.base > back && server.term_at(index - back) == conflict) index = index - back;
  }
  const std::uint64_t round = request.term == server.term ? request.round : 0;
  duty.answer = Message::of(AppendEntriesReply{server.term, false, prev, {}, conflict, index, round, server.replica});
}

}  // namespace

void on(Server& server, const AppendEntries& request, Duty& duty) {
  if (request.term < server.term) return refuse(server, request, duty);
  if (!follow(server, request.term, request.leader, duty)) return;
  if (!server.has(request.prev_log_index, request.prev_log_term)) return refuse(server, request, duty);
  LogIndex index = request.prev_log_index;
  for (const Entry& entry : request.entries) {
    if (server.has(++index, entry.term)) continue;
    if (index <= server.last_index()) {
      duty.cuts = index;
      cut(server, index);
    }
    duty.stores = std::min(duty.stores, index);
    append(server, entry);
  }
  server.commit = std::max(server.commit, std::min(request.leader_commit, index));
  server.committable = std::max(server.committable, server.commit);
  duty.answer = Message::of(
      AppendEntriesReply{server.term, true, request.prev_log_index, index, {}, {}, request.round, server.replica});
}

void on(Server& server, const InstallSnapshot& piece, Duty& duty) {
  const auto answer = [&](bool installed, std::uint64_t received, std::uint64_t round) {
    duty.answer =
        Message::of(InstallSnapshotReply{server.term, piece.last_index, installed, received, round, server.replica});
  };
  if (piece.term < server.term) return answer(false, 0, 0);
  if (!follow(server, piece.term, piece.leader, duty)) return;
  if (piece.last_index <= server.commit) return answer(true, 0, piece.round);
  if (std::exchange(server.arriving, piece.last_index) != piece.last_index) server.arrived = 0;
  const bool is_next = piece.offset == server.arrived;
  if (is_next) server.arrived += piece.data.size();
  if (!is_next || !piece.done) return answer(false, server.arrived, piece.round);
  duty.installs = &piece;
  server.installing = !server.has(piece.last_index, piece.last_term);
  answer(true, 0, piece.round);
}

}  // namespace orrery::raft::reference
