// The rules of the reference model as users see them: name, title, description and source.
#include "algorithms/raft/reference/rules.hpp"

#include <array>
#include <string_view>

namespace orrery::raft {

std::span<const ClaimInfo> rule_infos() {
  static constexpr std::array infos{
      rule_claim("raft.starts_from_its_journal", "A server starts from an intact disk",
                 "A server starts with the state in its snapshot, halts only if its disk is damaged, and takes a new "
                 "replica identity if and only if its disk is empty."),
      rule_claim("raft.writes_term_and_vote", "Term and vote are written when they change",
                 "After each step, the last term and vote in the write-ahead log are those that Raft's rules require "
                 "(Ongaro's thesis, figure 3.1)."),
      rule_claim("raft.waits_for_its_disk", "Replies wait for the disk",
                 "Vote requests, and replies to candidates and leaders, are sent only after all earlier writes are on "
                 "disk. Candidates and leaders sync what they write (Ongaro's thesis §3.8)."),
      rule_claim("raft.keeps_its_timers", "Timers are reset only for a reason",
                 "The election timer is reset when a server starts, times out, starts an election, grants a vote, "
                 "steps down or hears from its leader, and at no other time. A leader runs only the heartbeat timer "
                 "(Ongaro's thesis, figure 3.1)."),
      rule_claim("raft.stands_when_due", "Elections start exactly when they should",
                 "A voter starts an election, and requests votes from all voters, exactly when it times out, has a "
                 "quorum of pre-votes for its next term, or receives TimeoutNow from the leader of its term (Raft "
                 "paper §5.2; thesis §3.10, §9.6)."),
      rule_claim("raft.prevotes_as_due", "Pre-votes are granted exactly when Raft allows",
                 "A pre-vote is granted if and only if it is for a later term, the candidate's log is up-to-date, and "
                 "the voter is not hearing from another leader (Ongaro's thesis §9.6).",
                 "pre_vote"),
      rule_claim("raft.votes_as_due", "Votes are granted exactly when Raft allows",
                 "A server grants its vote to the first candidate of the current term whose log is at least as "
                 "up-to-date as its own, and to no other (Raft paper §5.2, §5.4.1)."),
      rule_claim("raft.leads_when_elected", "An elected candidate becomes leader",
                 "A candidate becomes leader, and appends a no-op, exactly when a quorum has voted for it in its term "
                 "(Raft paper §5.2, §8)."),
      rule_claim("raft.steps_down_when_due", "Leaders step down only for a reason",
                 "Within its term, a leader steps down only if a quorum does not respond or when its removal is "
                 "committed (Ongaro's thesis §4.2.2, §6.2)."),
      rule_claim("raft.cuts_only_conflicts", "Only conflicting entries are truncated",
                 "A log is truncated exactly at the first entry that conflicts with one of the leader's entries (Raft "
                 "paper §5.3)."),
      rule_claim("raft.stores_what_it_is_sent", "Followers store what they are sent",
                 "A follower appends exactly those entries from its leader that extend its log and are not already in "
                 "it (Raft paper §5.3)."),
      rule_claim("raft.acknowledges_what_it_has", "Followers reply accurately",
                 "The reply to an AppendEntries identifies the request, and reports how far the logs match or where "
                 "they diverge (Raft paper §5.3)."),
      rule_claim("raft.sends_its_own_log", "Leaders send their own log",
                 "An AppendEntries carries a contiguous part of the leader's log, has the leader's term, and goes to a "
                 "member (Raft paper §5.3)."),
      rule_claim("raft.feeds_its_followers", "Leaders keep their followers up to date",
                 "Every member is sent every heartbeat, a member that has replied to every request is sent the entries "
                 "it lacks, and the leader backtracks after a rejection (Raft paper §5.2, §5.3)."),
      rule_claim(
          "raft.commits_what_a_quorum_has", "Leaders commit what a quorum has",
          "A leader's commit index is the last entry of its term that is durable on a quorum. Until there is "
          "such an entry, it keeps its previous commit index. It counts only what followers have acknowledged in its "
          "term. A follower commits what its leader has committed, as far as their logs are known to match (Raft paper "
          "§5.3, §5.4.2)."),
      rule_claim("raft.snapshots_its_state", "A snapshot matches its last included entry",
                 "A snapshot has the term, configuration and sessions as of a committed entry, and the server's own "
                 "current term and vote. It replaces the records up to that entry (Ongaro's thesis §5.1).",
                 "snapshot_every"),
      rule_claim("raft.snapshots_travel_whole", "Snapshots are transferred intact",
                 "Snapshot chunks are sent, accepted and acknowledged in order, and the snapshot that is installed is "
                 "the one that was sent (Ongaro's thesis figure 5.3).",
                 "snapshot_every"),
      rule_claim("raft.requests_are_served", "Requests are served",
                 "A leader appends a request unchanged and replies once it is committed. Other servers redirect to the "
                 "leader. Only a request that can never take effect is rejected (Raft paper §8)."),
      rule_claim("raft.answers_match_requests", "Replies match their requests",
                 "A reply is the result of that same request in the committed log, executed once in its session "
                 "(Ongaro's thesis §6.3)."),
      rule_claim("raft.reads_are_confirmed", "A read waits until leadership is confirmed after it arrived",
                 "A read that bypasses the log is answered once its read index is applied, and either a quorum has "
                 "confirmed the leader since the read arrived or a lease is valid (Ongaro's thesis §6.4).",
                 "reads=read_index|lease"),
      rule_claim("raft.members_change_as_due", "Membership changes follow the rules",
                 "A new configuration is one that an operator requested, the end of a joint configuration, or the next "
                 "step for a server that is joining or has lost its disk (Ongaro's thesis §4.2.1, §4.3).",
                 "workload=membership"),
      rule_claim("raft.hands_over_when_ready", "Leadership goes to a caught-up server",
                 "A leader sends TimeoutNow only to the chosen voter, once that voter has its whole log, and accepts "
                 "no requests in the meantime (Ongaro's thesis §3.10).",
                 "workload=membership"),
      rule_claim("raft.client_asks_as_due", "Clients number, retry and redirect requests correctly",
                 "A client numbers its requests within its own session, retries them unchanged, follows leader hints, "
                 "and tries another server if it gets no reply (Ongaro's thesis §6.1 to §6.3)."),
      rule_claim("raft.client_takes_its_answer", "Clients accept only their own replies",
                 "An operation completes with the outcome in a reply that has its own session and serial number, or "
                 "else as unknown (Ongaro's thesis §6.3)."),
  };
  static_assert(infos.size() == rule_count);
  return infos;
}

}  // namespace orrery::raft
