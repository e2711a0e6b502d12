// A rule has the name of the built-in Raft's property that says the same. A bare § cites the extended Raft paper.
#include "algorithms/spec/raft_rules.hpp"

#include <chrono>

namespace orrery::spec {

const Specification& raft_specification() {
  using enum ClaimKind;
  static const Specification specification(
      "raft",
      {rule("raft.election_safety", always, "term", "Election Safety: at most one leader per term",
            "at most one leader is elected in a given term (Raft paper §5.2)"),
       rule("raft.leader_append_only", step, "term entries", "Leader Append-Only: a leader only appends to its log",
            "a leader never overwrites or deletes entries in its log (Raft paper §5.3)"),
       rule("raft.log_matching", always, "entries", "Log Matching: logs that share an entry are identical up to it",
            "two logs that have an entry with the same index and term are identical up to it (Raft paper §5.3)"),
       rule("raft.leader_completeness", always, "term commit entries", "Leaders have all committed entries",
            "an entry that was committed in a term is in the log of every later leader (Raft paper §5.4)"),
       rule("raft.state_machine_safety", always, "commit entries",
            "State Machine Safety: servers commit the same entry at each index",
            "no two servers commit different entries at the same index (Raft paper §5.4.3)"),
       rule("raft.monotonic_term", step, "term", "A server's term never decreases",
            "a server's term never decreases, not even in a restart once it has sent a message in that term"),
       rule("raft.vote_once", step, "term vote", "A server votes for at most one candidate per term",
            "a vote stays for the whole term, and survives a restart once the server has sent a message after it"),
       rule("raft.leader_never_votes", always, "vote", "A leader votes for no other server",
            "a leader has voted for no other server in its term"),
       rule("raft.monotonic_commit_index", step, "commit", "A commit index never decreases",
            "a server's commit index never decreases while it runs"),
       rule("raft.monotonic_match_index", step, "term match", "A match index never decreases within a term",
            "a leader's match index for a follower never decreases within a term"),
       rule("raft.next_above_match", always, "match next", "A next index is greater than its match index",
            "a leader's next index for a follower is greater than its match index"),
       rule("raft.never_commit_previous_terms", step, "term commit entries",
            "A leader directly commits only entries of its current term",
            "a leader advances its commit index only to an entry of its own term (Raft paper §5.4.2)"),
       rule("raft.committed_log_append_only", step, "commit entries", "A server keeps its committed entries",
            "entries that a server knows to be committed stay in its log or its snapshot"),
       rule("raft.quorum_log", always, "commit entries", "Committed entries stay on a quorum",
            "a leader commits only entries that a quorum has, and from then on every quorum includes one copy"),
       rule("raft.snapshot_is_committed", always, "commit entries base base_term", "Snapshots agree with the log",
            "a snapshot ends with the entry that was committed at its index"),
       rule("raft.state_machines_agree", always, "applied digest", "State machines agree",
            "servers that have applied the same number of entries have the same state, also after a snapshot"),
       rule("raft.config_safety", step, "term voters", "Successive configurations overlap",
            "the quorums of a leader's successive configurations overlap (Ongaro's thesis, chapter 4)"),
       rule("raft.catches_up", eventually, "commit entries", "Every connected follower catches up",
            "every member that can reach the leader gets the committed entries, and does not fall behind again",
            std::chrono::seconds(5))});
  return specification;
}

}  // namespace orrery::spec
