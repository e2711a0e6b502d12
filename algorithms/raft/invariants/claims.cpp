// The names and descriptions of Raft's properties, in the order of the enum Claim.
#include "algorithms/raft/claims.hpp"

#include <array>
#include <chrono>

#include "algorithms/raft/invariants/judge.hpp"
#include "algorithms/spec/raft_properties.hpp"

namespace orrery::raft {
namespace {

constexpr ClaimInfo as_early(ClaimInfo info) {
  info.early = true;
  return info;
}

}  // namespace

std::span<const ClaimInfo> claim_infos() {
  using enum ClaimKind;
  using std::chrono::seconds;
  namespace shared = spec::raft_properties;
  static constexpr std::array infos{
      shared::election_safety,
      shared::elected_by_quorum,
      titled(
          "A server that lost its disk cannot vote",
          {"raft.lost_disk_has_no_vote",
           step,
           "A server that lost its disk, and with it its persistent state, never votes under its old replica identity.",
           {},
           {},
           true}),
      shared::leader_completeness,
      shared::candidate_term_not_in_log,
      titled("Roles change only as Raft allows",
             {"raft.state_transitions",
              step,
              "The only role changes are follower to candidate, candidate to leader, and candidate or leader to "
              "follower (Ongaro's thesis, figure 3.3).",
              {}}),
      shared::monotonic_term,
      titled("A server adopts any higher term that it receives",
             ClaimInfo{"raft.higher_term_adopted",
                       step,
                       "A server that receives a message with a higher term adopts that term (Raft paper §5.1).",
                       {}}),
      ClaimInfo{"raft.mono_term",
                step,
                "No message has a term higher than its sender's current term (MonoTermInv in the TLA+ specification of "
                "Microsoft's CCF).",
                {}},
      shared::vote_once,
      shared::leader_never_votes,
      ClaimInfo{"raft.grant_restarts_timer",
                step,
                "Granting a vote resets the election timer (Ongaro's thesis, figure 3.1).",
                {}},
      ClaimInfo{"raft.waits_for_leader",
                step,
                "A leader that steps down starts its election timer (Ongaro's thesis, figure 3.1).",
                {},
                {},
                true},
      shared::persisted_before_promise,
      shared::leader_append_only,
      titled("Only leaders cause log changes",
             {"raft.permitted_log_changes",
              step,
              "A log changes only on a leader, or on a follower that is handling a message from its leader "
              "(PermittedLogChangesProp in the TLA+ specification of Microsoft's CCF).",
              {}}),
      shared::log_matching,
      shared::leader_has_its_term,
      titled("AppendEntries respects its size limits",
             {"raft.append_within_limits",
              step,
              "An AppendEntries stays within the limits on entries and bytes, unless it contains a single entry.",
              {}}),
      shared::mono_log,
      shared::never_commit_previous_terms,
      shared::monotonic_commit_index,
      shared::applied_within_committed,
      shared::committed_log_append_only,
      ClaimInfo{
          "raft.log_inv",
          always,
          "The committed prefixes of any two servers' logs do not conflict (LogInv in etcd's TLA+ specification).",
          {}},
      shared::state_machine_safety,
      shared::quorum_log,
      titled("Committed entries are durable on a majority",
             ClaimInfo{"raft.committed_is_durable",
                       always,
                       "Every committed entry is on stable storage on a majority of the servers (CommittedIsDurableInv "
                       "in etcd's TLA+ specification).",
                       {}}),
      titled("Up-to-date logs have all committed entries",
             {"raft.more_up_to_date_correct",
              always,
              "A log whose last entry is at least as up-to-date as a committed entry contains all entries up to that "
              "committed one (MoreUpToDateCorrectInv in etcd's TLA+ specification).",
              {}}),
      shared::monotonic_match_index,
      shared::next_above_match,
      titled("A retried AppendEntries is not empty",
             ClaimInfo{"raft.retry_not_empty",
                       step,
                       "The AppendEntries that a leader retries after a rejection is not empty (from the SandTable "
                       "model checker).",
                       {}}),
      titled("Each client request is applied exactly once",
             ClaimInfo{"raft.serial_applied_once",
                       always,
                       "Each client request is applied to a server's state machine exactly once (Raft paper §8).",
                       {}}),
      ClaimInfo{
          "raft.failed_never_applied", always, "An operation that its client reported as failed is never applied.", {}},
      titled("No stale reads", {"raft.answers_are_fresh",
                                step,
                                "No stale reads: a response reflects every operation that was answered before its "
                                "request was invoked (Ongaro's thesis §6.4).",
                                {}}),
      titled("A retry gets the original response",
             {"raft.retry_same_answer",
              step,
              "Every response to a retried request is the same as the first response (Raft paper §8, thesis §6.3).",
              {},
              {},
              true}),
      titled("Leaders accept requests", {"raft.takes_requests",
                                         step,
                                         "A leader accepts every new request, except for up to one election timeout "
                                         "during a leadership transfer (Ongaro's thesis §3.10).",
                                         {},
                                         {},
                                         true}),
      titled("Votes are denied only for a reason",
             {"raft.vote_not_withheld",
              step,
              "A server denies a vote only if the candidate's log is less up-to-date or it has already voted (Raft "
              "paper §5.2, thesis §4.2.2).",
              {}}),
      titled(
          "Stale leaders are told the newer term",
          {"raft.old_terms_answered",
           step,
           "A request from the leader of an old term gets a reply with the newer term (Raft paper §5.1; thesis §6.2).",
           {}}),
      titled("Pre-votes are answered as votes would be",
             {"raft.prevote_is_honest",
              step,
              "Every pre-vote request is answered. It is granted if and only if a vote would be: the candidate's log "
              "is up-to-date and the voter is not hearing from another leader (Ongaro's thesis §9.6).",
              {},
              "pre_vote",
              true}),
      titled("A pre-vote changes no state", {"raft.prevote_binds_nobody",
                                             step,
                                             "Answering a pre-vote request does not change a server's term, vote or "
                                             "election timer (Ongaro's thesis §9.6).",
                                             {},
                                             "pre_vote"}),
      titled("Servers with a live leader ignore candidates",
             {"raft.keeps_to_leader",
              step,
              "With check_quorum, a leader, or a server that is hearing from its leader, does not adopt a candidate's "
              "term (Ongaro's thesis §4.2.3).",
              {},
              "check_quorum"}),
      titled("A leader without a quorum steps down", {"raft.leads_by_quorum",
                                                      step,
                                                      "With check_quorum, a leader that gets no replies from a quorum "
                                                      "steps down within two election timeouts (Ongaro's thesis §6.2).",
                                                      {},
                                                      "check_quorum",
                                                      true}),
      ClaimInfo{"raft.transferee_stands",
                step,
                "A server that receives TimeoutNow starts an election immediately (Ongaro's thesis §3.10).",
                {},
                "workload=membership"},
      shared::config_safety,
      ClaimInfo{"raft.configuration_of_log",
                always,
                "A server uses the latest configuration in its log (LogConfigurationConsistentInv in the TLA+ "
                "specification of Microsoft's CCF).",
                {},
                "workload=membership"},
      shared::only_voters_stand,
      titled("A server serves until its removal commits",
             {"raft.serves_until_replaced",
              step,
              "A server that is being removed keeps starting elections and acting as leader until its removal is "
              "committed (Ongaro's thesis §4.2.2).",
              {},
              "workload=membership"}),
      shared::snapshot_is_committed,
      shared::monotonic_applied_index,
      titled("No new leader is elected during a lease",
             {"raft.lease_safety",
              always,
              "When a leader serves a read under its lease, no later leader has been elected (Ongaro's thesis §6.4.1).",
              {},
              "reads=lease"}),
      shared::leader_elected,
      shared::progress,
      titled("All logs converge to the leader's",
             {"raft.logs_converge", eventually,
              "Every connected member catches up with the latest leader and stays caught up: it keeps no divergent "
              "entries, and gets each committed entry within an election timeout, or gains on the leader.",
              seconds(5)}),
      titled("Every membership change completes", {"raft.configuration_settles", eventually,
                                                   "Every membership change completes: the leader does not stay in a "
                                                   "joint configuration (Ongaro's thesis §4.3).",
                                                   seconds(5)}),
      sometimes_claim("raft.two_leaders", "Two servers are leaders at the same time, in different terms.",
                      "partition a leader from the other servers, so that they elect a new one before it steps down"),
      sometimes_claim(
          "raft.deposed_with_uncommitted", "A leader steps down with uncommitted entries.",
          "clients that write to a leader while it is partitioned from the majority, until a new leader is elected"),
      sometimes_claim(
          "raft.entry_overwritten", "A follower replaces entries that conflict with its leader's.",
          "a partitioned leader with unreplicated entries that rejoins after a new leader has appended more"),
      titled("A leader backtracks over more than one term",
             sometimes_claim(
                 "raft.conflict_backup_over_terms",
                 "A leader backtracks over more than one term to find where a follower's log matches its own.",
                 "several leaders in a row are partitioned from the others, each with entries that only it has")),
      sometimes_claim("raft.torn_tail_cut", "A server finds its last record torn and truncates it.",
                      "crash a server with `\"lose\": \"torn\"` while its disk is writing"),
      sometimes_claim("raft.retried_applied_once", "A duplicate of a request arrives after the request was applied.",
                      "replies to clients are lost or late: apply the fault `drop` or `delay` to Reply messages, or "
                      "use message `loss`"),
      sometimes_claim("raft.crash_between_append_and_sync",
                      "A crash loses records that were appended but not yet synced.",
                      "crash a server under load; a slow disk (a long `sync`) makes this more likely"),
      titled("A crash loses a vote that was not yet synced",
             sometimes_claim("raft.vote_granted_and_lost",
                             "A server grants a vote and crashes before the vote is on disk.",
                             "crash a follower while it syncs its vote; frequent elections and a slow disk (a long "
                             "`sync`) make this more likely")),
      sometimes_claim("raft.outcome_unknown", "A client gives up on an operation and never learns its outcome.",
                      "a client that is partitioned, or finds no leader, for longer than its `timeout`"),
      sometimes_claim("raft.prevote_refused", "A server denies a pre-vote because it is hearing from its leader.",
                      "one server partitioned from a leader that can still reach the others", "pre_vote"),
      sometimes_claim("raft.quorum_lost", "A leader steps down because it gets no replies from a quorum.",
                      "a leader partitioned from the majority for longer than an election timeout", "check_quorum"),
      titled("A leadership transfer is aborted",
             sometimes_claim(
                 "raft.transfer_aborted", "A leadership transfer is aborted because its target does not take over.",
                 "the operation `transfer` to a server that is down or partitioned", "workload=membership")),
      titled("Leadership transfer starts during a partition",
             sometimes_claim("raft.transfer_while_cut_off",
                             "A leader starts a leadership transfer while it is not hearing from a member that is up.",
                             "the operation `transfer` while the leader is partitioned from another member",
                             "workload=membership")),
      sometimes_claim("raft.leader_removed_itself", "A leader steps down because it was removed from the cluster.",
                      "the operation `remove_server` for the leader", "workload=membership"),
      sometimes_claim("raft.configuration_rolled_back", "A configuration that was in effect is truncated from a log.",
                      "a membership change that reaches only a minority before a new leader is elected",
                      "workload=membership"),
      sometimes_claim("raft.promoted_then_crashed", "A learner is promoted to voter and then crashes.",
                      "the operation `add_learner` or `add_server`, and `crash` of the new server",
                      "workload=membership"),
      titled("A voter that lost its disk rejoins as a new replica",
             sometimes_claim("raft.replica_replaced",
                             "A voter loses its disk and becomes a voter again under a new replica identity.",
                             "use the fault `replace`, or `disk_wipe` and a crash, followed by the membership changes "
                             "that add the server back",
                             "workload=membership")),
      titled("A snapshot is installed despite a lost chunk",
             sometimes_claim("raft.snapshot_resumed",
                             "A snapshot is installed although one of its chunks was lost in transit.",
                             "set a small `snapshot_chunk`, and lose messages while a server that was down catches up",
                             "snapshot_every")),
      sometimes_claim("raft.snapshot_while_joint", "A server installs a snapshot during joint consensus.",
                      "membership changes while a server that was down for a long time receives a snapshot",
                      "workload=membership"),
      titled("A new leader serves a read without a log entry",
             sometimes_claim("raft.read_after_failover",
                             "A leader other than the first serves a read without appending a log entry for it.",
                             "reads after a leader change", "reads=read_index")),
      sometimes_claim("raft.lease_missed", "A leader receives a read after its lease has expired.",
                      "reads from a leader that is partitioned or paused for longer than its lease", "reads=lease"),
      sometimes_claim("raft.session_expired", "A client sends a request in an expired session.",
                      "use more clients than the option `sessions_max` allows, so that the session of an idle client "
                      "is evicted before its next request",
                      "sessions_max"),
      titled("Every accepted operator command ends",
             {"raft.commands_end",
              step,
              "A leader finishes or abandons each membership change and leadership transfer within a bounded number of "
              "rounds in which a quorum and the joining servers acknowledge its log (Ongaro's thesis §3.10, §4.2).",
              {},
              "workload=membership",
              true}),
      as_early(shared::vote_up_to_date),
      rule_claim("raft.keeps_matching_entries", "Followers keep entries that match the leader's",
                 "A follower whose log is a prefix of its leader's deletes no entry, not even for a delayed request or "
                 "a snapshot (Raft paper §5.3, §7)."),
      rule_claim("raft.match_index_acknowledged", "Leaders count only acknowledged entries",
                 "A leader's match_index for a follower is at most what that follower has acknowledged in this term, "
                 "and starts over when the follower has lost its disk (Raft paper §5.3; thesis §3.8)."),
      rule_claim(
          "raft.resends_for_a_reason", "Entries are resent only for a reason",
          "A leader sends each entry to a follower once. It goes back only after a rejection, a snapshot or a "
          "heartbeat interval, and then at most twice (Ongaro's thesis §10.2.2). It repeats a snapshot chunk only "
          "as a heartbeat."),
      rule_claim("raft.appends_for_a_reason", "Leaders append only for a reason",
                 "A leader does not append a retry of a request that it has appended and not yet applied. Without a "
                 "request, it appends only its no-op and the few entries that finish a membership change."),
      rule_claim("raft.retry_is_answered", "A retry of an applied request is answered",
                 "A leader that has applied a client's latest request answers a retry of it (Raft paper §8)."),
      rule_claim("raft.reads_follow_a_quorum", "Reads wait for a quorum",
                 "A read that bypasses the log is answered only if a quorum has heard from a leader since the read "
                 "was invoked or, with a lease, within an election timeout and before any TimeoutNow (Ongaro's thesis "
                 "§6.4).",
                 "reads=read_index|lease"),
      rule_claim("raft.restart_keeps_state", "A restart keeps term, vote and log",
                 "A server whose disk has kept all of its writes restarts with the same term, vote and log. A torn "
                 "last record does not keep it from starting (Ongaro's thesis §3.8)."),
      as_early(shared::state_machines_agree),
  };
  static_assert(infos.size() == claim_count);
  return infos;
}

std::span<const ClaimInfo> claims_and_rules() {
  static const std::vector<ClaimInfo> infos = [] {
    std::vector<ClaimInfo> all(claim_infos().begin(), claim_infos().end());
    all.insert(all.end(), rule_infos().begin(), rule_infos().end());
    return all;
  }();
  return infos;
}

}  // namespace orrery::raft
