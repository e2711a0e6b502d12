// A vote counts once it is sent, so one that a crash lost before it was durable does not bind the voter.
#include "algorithms/raft/invariants/votes.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/raft/records.hpp"

namespace orrery::raft {

void VoteChecker::on_boot(const ServerEvent& event) {
  const Lsn durable = event.step.world.truly_durable(event.step.node);
  ReplicaId lost{};
  if (event.node.started) lost = durable == Lsn{} ? event.node.replica : nodes_[event.step.node].lost;
  nodes_.on_boot(event);
  Node& node = nodes_[event.step.node];
  node.lost = lost;
  // Sends wait for the disk: what was not durable when the server went down was never sent.
  if (node.promised_after > durable) node.promised_term = {};
  node.ballot_term = event.after.term;
  node.ballot_vote = event.after.voted_for;
  node.ballot_lsn = {};
}

void VoteChecker::on_ballot_written(const ServerEvent& event, const Ballot& ballot, Lsn lsn) {
  Node& node = nodes_[event.step.node];
  node.ballot_lsn = lsn;
  // Taking a snapshot rewrites the same ballot.
  if (ballot.term == node.ballot_term && ballot.voted_for == node.ballot_vote) return;
  const auto* request = event.received<RequestVote>();
  const bool asked = request != nullptr && request->term == ballot.term && request->candidate == ballot.voted_for;
  const bool campaigns = ballot.voted_for == event.step.node && event.after.role != Role::follower;
  if (asked || campaigns) given_.write().push_back({event.step.node, ballot.term, ballot.voted_for});
  node.ballot_term = ballot.term;
  node.ballot_vote = ballot.voted_for;
}

void VoteChecker::on_vote_sent(const ServerEvent& event, Term term, NodeId candidate, Lsn after) {
  Node& node = nodes_[event.step.node];
  event.check_citing(
      Claim::vote_once, node.promised_term != term || node.promised_to == candidate,
      [&] { return Causes{event.own(node.promised_event)}; }, "voted for {} and for {} in term {}", node.promised_to,
      candidate, term);
  const ReplicaId replica = event.server.state.replica;  // as it says in its messages
  event.check(Claim::lost_disk_has_no_vote, node.lost == ReplicaId{} || replica != node.lost,
              "the server votes for {} in term {} after losing its disk", candidate, term);
  const bool on_disk = node.ballot_lsn <= after || node.ballot_lsn <= event.step.world.truly_durable(event.step.node);
  event.check(Claim::persisted_before_promise, node.ballot_term == term && node.ballot_vote == candidate && on_disk,
              "the server sends a vote for {} in term {} before the vote is on disk", candidate, term);
  if (node.promised_term != term) node.promised_event = event.step.event;
  node.promised_term = term;
  node.promised_to = candidate;
  node.promised_after = after;
}

void VoteChecker::on_vote_received(const ServerEvent& event, const RequestVoteReply& reply) {
  // A delivered vote binds the voter, whatever its disk has kept.
  Node& voter = nodes_[event.step.from];
  if (reply.vote_granted && voter.promised_term == reply.term && voter.promised_to == event.step.node)
    voter.promised_after = {};
}

void VoteChecker::check_grant(const ServerEvent& event) {
  event.check(Claim::leader_never_votes, event.after.role == Role::follower,
              [&] { return fmt::format("the server grants a vote while it is {}", name_of(event.after.role)); });
  event.check(Claim::grant_restarts_timer, event.sets_election_timer(),
              "the server granted a vote without resetting its election timer");
  const auto* request = event.received<RequestVote>();
  if (request == nullptr) return;
  const Face& own = event.after;
  event.check(Claim::vote_up_to_date,
              std::pair(request->last_log_term, request->last_log_index) >= std::pair(own.last_term, own.last_index),
              "the server votes for {}, whose log ends at index {} in term {}, although its own ends at index {} in "
              "term {}",
              request->candidate, request->last_log_index, request->last_log_term, own.last_index, own.last_term);
}

void VoteChecker::check_candidacy(const ServerEvent& event, const RequestVote& request) {
  const Face& own = event.after;
  event.check(Claim::vote_up_to_date,
              std::pair(request.last_log_term, request.last_log_index) <= std::pair(own.last_term, own.last_index),
              "the server asks for votes with a log that ends at index {} in term {}, but its own ends at index {} in "
              "term {}",
              request.last_log_index, request.last_log_term, own.last_index, own.last_term);
}

void VoteChecker::check_denial(const ServerEvent& event, const RequestVoteReply& reply) const {
  const auto* request = event.received<RequestVote>();
  if (request == nullptr || request->term != reply.term) return;
  const Log& log = event.log();
  const bool behind =
      !is_up_to_date(request->last_log_term, request->last_log_index, log.last_term(), log.last_index());
  const auto went_to_other = [&](const GivenVote& vote) {
    return vote.by == event.step.node && vote.term == reply.term && vote.to != request->candidate;
  };
  // A server that knows the leader of that term may know that this candidate has lost.
  const bool over = event.after.term == reply.term && event.after.leader != no_node;
  event.check(Claim::vote_not_withheld, behind || over || std::any_of(given_->rbegin(), given_->rend(), went_to_other),
              "the server denies {} a vote in term {}, although it has no reason to", request->candidate, reply.term);
}

void VoteChecker::check_pre_vote(const ServerEvent& event, const PreVote& request) const {
  if (event.booted()) return;
  const Face& before = *event.before;
  event.check(
      Claim::prevote_binds_nobody,
      before.term == event.after.term && before.voted_for == event.after.voted_for && !event.sets_election_timer(),
      "a pre-vote request changed the server's term, its vote or its election timer");
  const auto* reply = event.reply<PreVoteReply>();
  const Log& log = event.log();
  const bool behind = !is_up_to_date(request.last_log_term, request.last_log_index, log.last_term(), log.last_index());
  const bool over = request.term <= before.term;
  // With leases, it may still be bound to a leader from before its last boot. The timeout is doubled because the
  // server's clock may differ from true time.
  const Duration patience = 2 * event.server.config().options.election_timeout.max;
  const bool led = before.leader != no_node && event.step.now - nodes_[event.step.node].heard_at <= patience;
  const bool has_leader = before.role == Role::leader || event.server.config().options.reads == Reads::lease ||
                          (led && before.leader != request.candidate);
  const bool honest = reply != nullptr && (reply->vote_granted ? !behind && !over : behind || over || has_leader);
  event.check(Claim::prevote_is_honest, honest, [&] {
    const std::string_view said = reply == nullptr ? "no answer" : reply->vote_granted ? "yes" : "no";
    return cited(event.step.world, "{} to {}'s pre-vote for term {}", said, request.candidate, request.term.value);
  });
}

bool VoteChecker::may_ignore(const ServerEvent& event, const RequestVote& request) {
  const Options& options = event.server.config().options;
  return (options.check_quorum || options.reads == Reads::lease) && !request.transfer;
}

void VoteChecker::check_ignored(const ServerEvent& event, const RequestVote& request) const {
  if (event.booted()) return;
  const Duration heard_at = nodes_[event.step.node].heard_at;
  // Its own clock may differ a little from the true time that is known here.
  const bool has_leader = event.before->leader != no_node ||  // a lease outlasts the follower's restart
                          (event.server.config().options.reads == Reads::lease && event.before->term > Term{});
  const bool led = event.before->role == Role::follower && has_leader && heard_at > Duration(0) &&
                   event.step.now - heard_at < event.server.config().options.election_timeout.min / 2;
  const bool hears = led || event.before->role == Role::leader;
  if (hears && request.term > event.before->term)
    event.check(Claim::keeps_to_leader, event.after.term < request.term,
                "the server is hearing from its leader but adopts term {} from {}", request.term, request.candidate);
}

void VoteChecker::recall(const GhostNotes& notes, const Ghost& ghost) const {
  for (const GivenVote& vote : *given_)
    if (vote.term >= ghost.nodes[vote.by.value].term) notes.add_for(vote.by, vote.to, GhostNotes::ballot, vote.term);
  for (std::uint32_t i = 0; i < ghost.nodes.size(); ++i) {
    const Node& node = nodes_[{i}];
    if (node.promised_term != Term{}) notes.add_for({i}, node.promised_to, GhostNotes::vote_sent, node.promised_term);
    if (node.lost != ReplicaId{}) notes.add_for({i}, no_node, GhostNotes::lost_disk, node.lost);
  }
}

}  // namespace orrery::raft
