// Invariants of a voter: it votes once per term, persists the vote first, and denies a vote or a pre-vote only for a
// reason (Raft paper §5.2; thesis §4.2.3, §9.6).
#pragma once

#include <vector>

#include "algorithms/process/shared.hpp"
#include "algorithms/raft/invariants/server_event.hpp"
#include "algorithms/raft/records.hpp"

namespace orrery::raft {

class VoteChecker {
 public:
  void on_boot(const ServerEvent& event);
  void on_ballot_written(const ServerEvent& event, const Ballot& ballot, Lsn lsn);
  /// `after` is the record that the message waits for. A RequestVote is the candidate's vote for itself.
  void on_vote_sent(const ServerEvent& event, Term term, NodeId candidate, Lsn after);
  void on_vote_received(const ServerEvent& event, const RequestVoteReply& reply);
  static void check_grant(const ServerEvent& event);
  /// A candidate that overstates its log gets votes that it must not have.
  static void check_candidacy(const ServerEvent& event, const RequestVote& request);
  void check_denial(const ServerEvent& event, const RequestVoteReply& reply) const;
  void check_pre_vote(const ServerEvent& event, const PreVote& request) const;
  /// Whether a server with a live leader is meant to ignore the request, instead of adopting its term.
  static bool may_ignore(const ServerEvent& event, const RequestVote& request);
  /// REQUIRES: may_ignore(event, request).
  void check_ignored(const ServerEvent& event, const RequestVote& request) const;
  void recall(const GhostNotes& notes, const Ghost& ghost) const;
  void on_leader_contact(const ServerEvent& event) { nodes_[event.step.node].heard_at = event.step.now; }

 private:
  struct Node {
    ReplicaId lost{};    ///< its identity when it lost its disk
    Term ballot_term{};  ///< its last Ballot record
    NodeId ballot_vote = no_node;
    Lsn ballot_lsn{};
    Term promised_term{};  ///< the last vote that it sent
    NodeId promised_to = no_node;
    Lsn promised_after{};  ///< the record that this vote waited for
    std::uint64_t promised_event = 0;
    Duration heard_at{};  ///< true time of the last message from its leader
  };
  struct GivenVote {
    NodeId by{};
    Term term{};
    NodeId to{};
  };

  PerReplica<Node> nodes_;
  Cow<std::vector<GivenVote>> given_;  // every vote that was written, synced or not, in order
};

}  // namespace orrery::raft
