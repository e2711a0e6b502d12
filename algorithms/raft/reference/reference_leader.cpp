// The leader in Raft's reference model: what it learns about its followers, and what it may and must send them.
#include "algorithms/raft/reference/reference_leader.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/raft/log.hpp"

namespace orrery::raft::reference {

namespace {

/// The highest value that a quorum has reached, or `floor`. Replies from a replica other than the member do not count.
template <class Number>
Number reached(const Server& server, Number Peer::*what, Number floor) {
  const auto of = [&](const Member& member) {
    const Peer& peer = server.office.peers[member.server.value];
    return peer.replica == member.replica || member.server == server.self ? peer.*what : Number{};
  };
  if (!server.quorum([&](const Member& each) { return of(each) > floor; })) return floor;
  for (const Member& member : server.members()) {
    const Number value = of(member);
    if (value > floor && server.quorum([&](const Member& each) { return of(each) >= value; })) floor = value;
  }
  return floor;
}

/// §5.4.2: only an entry of its own term is committed by counting its copies.
void count_copies(Server& server) {
  if (server.committable == server.last_index()) return;
  const LogIndex index = reached(server, &Peer::match, server.committable);
  if (index < server.office.begins) return;
  server.committable = index;
  if (!server.counts_late) server.commit = index;
}

/// Returns null if the reply is not for this leader.
template <class Reply>
Peer* record_reply(Server& server, NodeId from, const Reply& reply, Occasion& occasion, Duty& duty) {
  if (reply.term > server.term) become_follower(server, reply.term, duty);
  if (server.role != Role::leader || reply.term < server.term || server.member(from) == nullptr) return nullptr;
  Peer& peer = server.office.peers[from.value];
  if (reply.replica != peer.replica) {
    peer = {reply.replica};
    server.office.stable = {never};
  }
  peer.answered = true;
  occasion.peer = from;
  if (reply.round > peer.round) {
    peer.round = reply.round;
    const bool under_way = server.office.confirmed < server.office.round;
    if (under_way && (!server.reads.empty() || !server.office.rounds.empty()))
      occasion.ends_round = confirm(server, occasion.now) >= server.office.round;
  }
  return &peer;
}

/// Whether the server may send a leader's message to `to`.
inline bool leads(const Server& server, NodeId to, Term term, NodeId leader) {
  return server.role == Role::leader && term == server.term && leader == server.self && to != server.self &&
         server.member(to) != nullptr;
}

inline Peer& speak_to(Server& server, NodeId to, std::uint64_t round, Duration now) {
  Office& office = server.office;
  if (round > office.round && server.options().reads == Reads::lease) office.rounds.push_back({round, now});
  office.round = round;
  Peer& peer = office.peers[to.value];
  peer.waits = peer.idle = false;
  return peer;
}

}  // namespace

std::uint64_t confirm(Server& server, Duration now) {
  Office& office = server.office;
  const std::uint64_t round = reached(server, &Peer::round, std::uint64_t{0});
  office.confirmed = round;
  for (Read& read : server.reads)
    if (read.round <= round) read.round = 0;
  while (!office.rounds.empty() && office.rounds.front().number <= round) {
    office.confirmed_at = office.rounds.front().began;
    office.rounds.erase(office.rounds.begin());
  }
  if (round == never) office.confirmed_at = now;  // it is a quorum by itself
  return round;
}

bool is_settled(const Server& server, LogIndex commit) {
  return commit >= server.office.begins && commit >= server.configurations->back().index;
}

void on(Server& server, NodeId from, const AppendEntriesReply& reply, Occasion& occasion, Duty& duty) {
  Peer* const peer = record_reply(server, from, reply, occasion, duty);
  if (peer == nullptr) return;
  occasion.acknowledges = true;
  if (server.office.transfers && server.office.heirs.front() == from) server.office.transfers = false;
  if (peer->snapshot > LogIndex{}) return;
  const bool to_last = reply.prev_log_index == peer->sent_after;
  if (reply.success) {
    peer->match = std::max(peer->match, std::min(reply.match_index, server.last_index()));
    peer->idle = peer->idle || (to_last && reply.match_index >= peer->sent_upto);
    return count_copies(server);
  }
  peer->idle = false;
  peer->sent_after = {never};
  const bool lacks = reply.conflict_term == Term{};
  if (lacks && reply.conflict_index > reply.prev_log_index)
    peer->parts_at = {never};  // its snapshot reaches further
  else if (to_last && reply.prev_log_index > peer->match)
    peer->parts_at = lacks ? reply.conflict_index : reply.prev_log_index;
}

void on(Server& server, NodeId from, const InstallSnapshotReply& reply, Occasion& occasion, Duty& duty) {
  Peer* const peer = record_reply(server, from, reply, occasion, duty);
  if (peer == nullptr || reply.last_index != peer->snapshot) return;
  const bool has_news = std::exchange(peer->received, reply.received) != reply.received;
  peer->waits = has_news && !reply.installed;
  if (!reply.installed) return;
  peer->match = std::max(peer->match, std::exchange(peer->snapshot, {}));
  peer->idle = true;
  count_copies(server);
}

void on_durable(Server& server, Lsn upto) {
  LogIndex& own = server.office.peers[server.self.value].match;
  own = std::max(own, server.base);
  while (own < server.last_index() && server.at(own + 1).lsn <= upto) ++own;
  count_copies(server);
}

void on_heartbeat(Server& server, bool on_time, Occasion& occasion) {
  Office& office = server.office;
  occasion.heartbeat = true;
  office.transfers = false;
  if (on_time && --office.transfer_beats <= 0) office.heirs.clear();
  for (const Member& each : server.members())
    office.peers[each.server.value].waits = each.server != server.self && !server.skips;
}

Ruling may_send(const Server& server, NodeId to, const AppendEntries& request) {
  constexpr Rule rule = Rule::sends_its_own_log;
  if (!leads(server, to, request.term, request.leader))
    return {rule, "sends a leader's message although it is not the recipient's leader"};
  if (request.round < server.office.round)
    return {rule, "sends a heartbeat with a lower round number than one that it has already sent"};
  LogIndex index = request.prev_log_index;
  if (!server.has(index, request.prev_log_term))
    return {rule, "sends an AppendEntries whose previous index and term do not match its own log"};
  for (const Entry& entry : request.entries)
    if (++index > server.last_index() || server.at(index).entry != entry)
      return {rule, "sends an entry that is not at that index in its log"};
  return {rule};
}

Ruling may_tell_commit(Server& server, LogIndex commit) {
  constexpr Rule rule = Rule::commits_what_a_quorum_has;
  if (commit < server.commit)
    return {rule, "sends a commit index that is lower than the index that it knows to be committed"};
  if (commit > server.committable)
    return {rule, "commits past the last entry of its term that it knows to be durable on a quorum"};
  server.commit = commit;
  return {rule};
}

Ruling may_feed(Server& server, NodeId to, const AppendEntries& request, Duration now) {
  constexpr Rule rule = Rule::feeds_its_followers;
  Peer& peer = speak_to(server, to, request.round, now);
  const LogIndex prev = request.prev_log_index;
  const bool goes_ahead = peer.sent_after < prev && prev == peer.sent_upto && prev > peer.match;
  peer.sent_after = prev;
  peer.sent_upto = prev + request.entries.size();
  if (peer.snapshot > LogIndex{})
    return {rule, "sends entries to a follower that is waiting for the rest of a snapshot"};
  if (goes_ahead && peer.sent_upto > std::max(prev, peer.match + server.options().max_entries_in_flight))
    return {rule, "has more unacknowledged entries in flight than allowed"};
  if (prev < peer.match) return {rule, "backtracks past entries that the follower has acknowledged"};
  return allowed_if(prev < std::exchange(peer.parts_at, {never}) || prev == peer.match, rule,
                    "does not backtrack to where the follower reported that the logs diverge");
}

Ruling may_send(Server& server, NodeId to, const InstallSnapshot& piece, Duration now) {
  constexpr Rule rule = Rule::snapshots_travel_whole;
  if (!leads(server, to, piece.term, piece.leader))
    return {rule, "sends a leader's message although it is not the recipient's leader"};
  const auto* own = server.snapshot.as<Snapshot>();
  if (own == nullptr || piece.last_index != own->last_index || piece.last_term != own->last_term)
    return {rule, "sends a snapshot with an index or term other than its own snapshot's"};
  if (piece.round < server.office.round)
    return {rule, "sends a heartbeat with a lower round number than one that it has already sent"};
  Peer& peer = speak_to(server, to, piece.round, now);
  if (peer.snapshot == LogIndex{} && peer.match >= server.base)
    return {rule, "sends a snapshot to a follower that does not need one"};
  if (std::exchange(peer.snapshot, piece.last_index) != piece.last_index) peer.received = 0;
  peer.sent_after = peer.parts_at = {never};
  return allowed_if(piece.offset == peer.received && piece.data.size() <= server.options().snapshot_chunk, rule,
                    "sends a chunk other than the one that the follower needs next");
}

Ruling may_send(Server& server, NodeId to, const TimeoutNow& order) {
  constexpr Rule rule = Rule::hands_over_when_ready;
  Office& office = server.office;
  if (server.role != Role::leader || order.term != server.term || std::ranges::count(office.heirs, to) == 0)
    return {rule, "sends TimeoutNow to a server that is not the target of a leadership transfer"};
  office.handed_over = true;
  office.peers[to.value].waits = office.peers[to.value].waits && !office.transfers;
  return allowed_if(office.peers[to.value].match == server.last_index(), rule,
                    "sends TimeoutNow to a server whose log has not caught up");
}

namespace {

/// How many of the entries up to `index` stay in the log after a snapshot.
std::uint64_t entries_kept(const Server& server, LogIndex index) {
  const Options& options = server.options();
  if (options.keep_bytes == 0) return options.keep_entries;
  std::uint64_t kept = 0;
  for (std::uint64_t bytes = 0; kept < options.keep_entries && index - kept > server.base; ++kept) {
    bytes += size_of(server.at(index - kept).entry);
    if (bytes > options.keep_bytes) break;
  }
  return kept;
}

}  // namespace

Ruling may_save(Server& server, const Message& snapshot, Lsn upto, const History& history) {
  constexpr Rule rule = Rule::snapshots_its_state;
  const Snapshot& state = *snapshot.as<Snapshot>();
  const LogIndex index = state.last_index;
  if (index <= server.base || index > std::min(server.committable, history.last_index()) ||
      !server.has(index, state.last_term))
    return {rule, "takes a snapshot whose last entry is not a committed entry of its log"};
  if (upto != server.at(index).lsn)
    return {rule, "replaces write-ahead log records with a snapshot that does not cover exactly those records"};
  compact(server, snapshot, entries_kept(server, index));
  if (state.configuration != server.configurations->front())
    return {rule, "takes a snapshot whose configuration is not the one as of its last entry"};
  if (state.machine.executed != history.at(index).executed)
    return {rule, "takes a snapshot whose state is not the one as of its last entry"};
  return allowed_if(state.machine.sessions.table->size() == history.at(index).sessions, rule,
                    "takes a snapshot whose sessions are not those as of its last entry");
}

Ruling may_step_down(Server& server, const Occasion& occasion, Duty& duty) {
  const Member* own = server.member(server.self);
  const bool removed = (own == nullptr || !(own->voter || own->outgoing)) && is_settled(server, server.committable);
  const bool deserted = occasion.heartbeat && server.options().check_quorum && !server.quorum([&](const Member& each) {
    return each.server == server.self || server.office.peers[each.server.value].answered;
  });
  if (removed && !deserted) server.commit = std::max(server.commit, server.configurations->back().index);
  become_follower(server, server.term, duty);
  return allowed_if(removed || deserted, Rule::steps_down_when_due,
                    "steps down although a quorum responds and its removal is not committed");
}

Ruling owes_followers(Server& server, const Occasion& occasion) {
  constexpr Rule rule = Rule::feeds_its_followers;
  const auto owes = [&](NodeId node) -> Ruling {
    const Peer& peer = server.office.peers[node.value];
    if (peer.waits && occasion.heartbeat) return {rule, "does not send a heartbeat to a member"};
    if (peer.waits && occasion.request != nullptr)
      return {Rule::hands_over_when_ready, "does not send TimeoutNow to the transfer target, whose log has caught up"};
    if (peer.waits) return {Rule::snapshots_travel_whole, "does not send the next chunk of a snapshot"};
    return allowed_if(!peer.idle || peer.match == server.last_index(), rule,
                      "sends nothing to a member that has replied to every request and still lacks entries");
  };
  if (occasion.heartbeat)
    for (Peer& peer : server.office.peers) peer.answered = false;
  if (occasion.peer != no_node && !occasion.appended) return owes(occasion.peer);
  for (const Member& each : server.members())
    if (const Ruling ruling = owes(each.server); ruling.objection != nullptr) return ruling;
  return {rule};
}

}  // namespace orrery::raft::reference
