// The properties of Raft that both the built-in Raft's checker and the rules of state records check. Each is defined
// once, so that its name has one meaning. The built-in checker also sees messages, so it can check more of each.
#pragma once

#include <chrono>

#include "algorithms/process/claim.hpp"

namespace orrery::spec::raft_properties {

inline constexpr ClaimInfo election_safety =
    titled("Election Safety: at most one leader per term",
           {"raft.election_safety", ClaimKind::always,
            "Election Safety: at most one leader can be elected in a given term (Raft paper §5.2)."});
inline constexpr ClaimInfo elected_by_quorum =
    titled("Leaders are elected by a quorum",
           {"raft.elected_by_quorum",
            ClaimKind::always,
            "A leader has received votes in its term from a quorum of the voting members (Raft paper §5.2, §6).",
            {},
            {},
            true});
inline constexpr ClaimInfo leader_completeness =
    titled("Leaders have all committed entries", {"raft.leader_completeness", ClaimKind::always,
                                                  "Leader Completeness: an entry that was committed in a term is in "
                                                  "the log of the leader of every higher term (Raft paper §5.4)."});
inline constexpr ClaimInfo candidate_term_not_in_log =
    titled("No log has an entry of a newly elected leader's term",
           {"raft.candidate_term_not_in_log", ClaimKind::always,
            "When a leader is elected, no log contains an entry of its term yet (CandidateTermNotInLogInv in the TLA+ "
            "specification of Microsoft's CCF)."});
inline constexpr ClaimInfo monotonic_term =
    titled("A server's current term never decreases while it runs",
           {"raft.monotonic_term", ClaimKind::step,
            "A server's current term never decreases. A crash may lose a term only until the server has sent a message "
            "that depends on it (Raft paper §5.1)."});
inline constexpr ClaimInfo vote_once =
    titled("A server votes for at most one candidate per term",
           {"raft.vote_once", ClaimKind::step,
            "A server votes for at most one candidate per term, even across crashes (Raft paper §5.2)."});
inline constexpr ClaimInfo leader_never_votes{"raft.leader_never_votes", ClaimKind::step,
                                              "Only a follower grants a vote (from the SandTable model checker)."};
inline constexpr ClaimInfo vote_up_to_date =
    titled("A vote goes only to an up-to-date candidate",
           {"raft.vote_up_to_date", ClaimKind::step,
            "A server votes only for a candidate whose log is at least as up-to-date as its own (Raft paper §5.4.1)."});
inline constexpr ClaimInfo state_machines_agree =
    titled("State machines agree",
           {"raft.state_machines_agree", ClaimKind::always,
            "Servers that have applied the same number of entries have the same state, also after a snapshot."});
inline constexpr ClaimInfo persisted_before_promise = titled(
    "State is persisted before replying", {"raft.persisted_before_promise", ClaimKind::step,
                                           "A server sends a vote or an acknowledgment only after that vote or those "
                                           "entries are on stable storage (Ongaro's thesis, figure 3.1)."});
inline constexpr ClaimInfo leader_append_only =
    titled("Leader Append-Only: a leader only appends to its log",
           {"raft.leader_append_only", ClaimKind::step,
            "Leader Append-Only: a leader never overwrites or deletes entries in its log (Raft paper §5.3)."});
inline constexpr ClaimInfo log_matching = titled("Log Matching: logs that share an entry are identical up to it",
                                                 {"raft.log_matching", ClaimKind::always,
                                                  "Log Matching: if two logs contain an entry with the same index and "
                                                  "term, they are identical up to that index (Raft paper §5.3)."});
inline constexpr ClaimInfo leader_has_its_term = titled(
    "A leader has all entries of its term", {"raft.leader_has_its_term", ClaimKind::always,
                                             "No log has an entry of a leader's term that the leader has not appended "
                                             "itself (ElectionSafetyInv in etcd's TLA+ specification)."});
inline constexpr ClaimInfo mono_log = titled("Log terms never decrease or exceed the current term",
                                             {"raft.mono_log", ClaimKind::always,
                                              "Terms never decrease along a log, and none is higher than the server's "
                                              "current term (from the TLA+ specification of Microsoft's CCF)."});
inline constexpr ClaimInfo never_commit_previous_terms =
    titled("A leader directly commits only entries of its current term",
           {"raft.never_commit_previous_terms", ClaimKind::step,
            "A leader advances its commit index only to an entry of its current term (Raft paper §5.4.2; the TLA+ "
            "specification of Microsoft's CCF)."});
inline constexpr ClaimInfo monotonic_commit_index{"raft.monotonic_commit_index", ClaimKind::step,
                                                  "A server's commit index never decreases while it runs."};
inline constexpr ClaimInfo applied_within_committed =
    titled("A server applies only committed entries that are in its log",
           {"raft.applied_within_committed", ClaimKind::always,
            "The last applied index is at most the commit index, which is at most the last log index."});
inline constexpr ClaimInfo committed_log_append_only{
    "raft.committed_log_append_only", ClaimKind::step,
    "Entries that a server knows to be committed stay in its log (from the TLA+ specification of Microsoft's CCF)."};
inline constexpr ClaimInfo state_machine_safety =
    titled("State Machine Safety: servers apply the same entry at each index",
           {"raft.state_machine_safety", ClaimKind::always,
            "State Machine Safety: no two servers apply different entries at the same index (Raft paper §5.4.3)."});
inline constexpr ClaimInfo quorum_log{
    "raft.quorum_log", ClaimKind::always,
    "Every quorum includes a server that has all committed entries (QuorumLogInv in etcd's TLA+ specification)."};
inline constexpr ClaimInfo monotonic_match_index =
    titled("match_index never decreases within a term", {"raft.monotonic_match_index", ClaimKind::step,
                                                         "A leader's match_index for a follower never decreases within "
                                                         "a term (from the TLA+ specification of Microsoft's CCF)."});
inline constexpr ClaimInfo next_above_match =
    titled("next_index is greater than match_index",
           {"raft.next_above_match", ClaimKind::always,
            "A leader's next_index for a follower is greater than its match_index (from the SandTable model checker, "
            "and MatchIndexLowerBoundSentIndexInv in the TLA+ specification of Microsoft's CCF)."});
inline constexpr ClaimInfo config_safety = titled(
    "Membership changes happen one at a time",
    {"raft.config_safety",
     ClaimKind::step,
     "A leader starts a membership change only after the previous change and an entry of its current term are "
     "committed, and the quorums of successive configurations overlap (Ongaro's thesis §4.1; Ongaro, raft-dev 2015).",
     {},
     "workload=membership"});
inline constexpr ClaimInfo only_voters_stand =
    titled("Only voters start elections",
           {"raft.only_voters_stand", ClaimKind::step,
            "A server starts an election only if it is a voter in a configuration that may be in effect."});
inline constexpr ClaimInfo snapshot_is_committed =
    titled("A snapshot covers only committed entries",
           {"raft.snapshot_is_committed",
            ClaimKind::always,
            "A snapshot covers only committed entries, and its configuration is committed too (Ongaro's thesis §5.1).",
            {},
            "snapshot_every"});
inline constexpr ClaimInfo monotonic_applied_index{"raft.monotonic_applied_index", ClaimKind::step,
                                                   "A server's last applied index never decreases while it runs."};
inline constexpr ClaimInfo leader_elected =
    titled("A majority eventually follows one leader",
           {"raft.leader_elected", ClaimKind::eventually,
            "A majority of the servers is up and follows one leader in their current term.", std::chrono::seconds(5)});
inline constexpr ClaimInfo progress =
    titled("Every live server commits entries",
           {"raft.progress", ClaimKind::eventually,
            "Commits go on: once the latest leader has an entry of its term, the live servers commit it, or a server "
            "that is needed for this is still catching up from that leader.",
            std::chrono::seconds(5)});

}  // namespace orrery::spec::raft_properties
