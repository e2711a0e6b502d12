// The list of claims, and the order in which an event is judged: first who leads, then what was promised, then the log,
// then what is committed; so the first claim that falls is the one nearest to the cause.
#include "algorithms/raft/claims.hpp"

#include <algorithm>
#include <array>
#include <chrono>

#include "algorithms/process/precedence.hpp"
#include "algorithms/raft/invariants/judge.hpp"

namespace orrery::raft {

std::span<const ClaimInfo> claim_infos() {
  using enum ClaimKind;
  using std::chrono::seconds;
  static constexpr std::array infos{
      titled("Election Safety: at most one leader per term",
             ClaimInfo{"raft.election_safety",
                       always,
                       "Election Safety: at most one leader can be elected in a given term (Raft paper §5.2).",
                       {}}),
      titled("Leaders are elected by a quorum",
             {"raft.elected_by_quorum",
              always,
              "A leader has received votes in its term from a quorum of the voting members (Raft paper §5.2, §6).",
              {},
              {},
              true}),
      titled(
          "A server that lost its disk cannot vote",
          {"raft.lost_disk_has_no_vote",
           step,
           "A server that lost its disk, and with it its persistent state, never votes under its old replica identity.",
           {},
           {},
           true}),
      titled("Leaders have all committed entries", {"raft.leader_completeness",
                                                    always,
                                                    "Leader Completeness: an entry that was committed in a term is in "
                                                    "the log of the leader of every higher term (Raft paper §5.4).",
                                                    {}}),
      titled("No log has an entry of a newly elected leader's term",
             ClaimInfo{"raft.candidate_term_not_in_log",
                       always,
                       "When a leader is elected, no log contains an entry of its term yet (CandidateTermNotInLogInv "
                       "in the TLA+ specification of Microsoft's CCF).",
                       {}}),
      titled("Roles change only as Raft allows",
             {"raft.state_transitions",
              step,
              "The only role changes are follower to candidate, candidate to leader, and candidate or leader to "
              "follower (Ongaro's thesis, figure 3.3).",
              {}}),
      ClaimInfo{
          "raft.monotonic_term", step, "A server's current term never decreases while it runs (Raft paper §5.1).", {}},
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
      titled("A server votes for at most one candidate per term",
             ClaimInfo{"raft.vote_once",
                       step,
                       "A server votes for at most one candidate per term, even across crashes (Raft paper §5.2).",
                       {}}),
      ClaimInfo{
          "raft.leader_never_votes", step, "Only a follower grants a vote (from the SandTable model checker).", {}},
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
      titled("State is persisted before replying",
             {"raft.persisted_before_promise",
              step,
              "A server sends a vote or an acknowledgment only after that vote or those entries are on stable storage "
              "(Ongaro's thesis, figure 3.1).",
              {}}),
      titled("Leader Append-Only: a leader only appends to its log",
             ClaimInfo{"raft.leader_append_only",
                       step,
                       "Leader Append-Only: a leader never overwrites or deletes entries in its log (Raft paper §5.3).",
                       {}}),
      titled("Only leaders cause log changes",
             {"raft.permitted_log_changes",
              step,
              "A log changes only on a leader, or on a follower that is handling a message from its leader "
              "(PermittedLogChangesProp in the TLA+ specification of Microsoft's CCF).",
              {}}),
      titled("Log Matching: logs that share an entry are identical up to it",
             ClaimInfo{"raft.log_matching",
                       always,
                       "Log Matching: if two logs contain an entry with the same index and term, they are identical up "
                       "to that index (Raft paper §5.3).",
                       {}}),
      titled("A leader has all entries of its term",
             {"raft.leader_has_its_term",
              always,
              "While a server is leader, no other log has more entries of that leader's term than the leader's own log "
              "(ElectionSafetyInv in etcd's TLA+ specification).",
              {}}),
      titled("AppendEntries respects its size limits",
             {"raft.append_within_limits",
              step,
              "An AppendEntries stays within the limits on entries and bytes, unless it contains a single entry.",
              {}}),
      titled("Log terms never decrease or exceed the current term",
             ClaimInfo{"raft.mono_log",
                       always,
                       "Terms never decrease along a log, and none is higher than the server's current term (from the "
                       "TLA+ specification of Microsoft's CCF).",
                       {}}),
      titled("A leader directly commits only entries of its current term",
             ClaimInfo{"raft.never_commit_previous_terms",
                       step,
                       "A leader advances its commit index only to an entry of its current term (Raft paper §5.4.2; "
                       "the TLA+ specification of Microsoft's CCF).",
                       {}}),
      ClaimInfo{"raft.monotonic_commit_index", step, "A server's commit index never decreases while it runs.", {}},
      titled("A server applies only committed entries that are in its log",
             ClaimInfo{"raft.applied_within_committed",
                       always,
                       "The last applied index is at most the commit index, which is at most the last log index.",
                       {}}),
      ClaimInfo{"raft.committed_log_append_only",
                step,
                "Entries that a server knows to be committed stay in its log (from the TLA+ specification of "
                "Microsoft's CCF).",
                {}},
      ClaimInfo{
          "raft.log_inv",
          always,
          "The committed prefixes of any two servers' logs do not conflict (LogInv in etcd's TLA+ specification).",
          {}},
      titled("State Machine Safety: servers apply the same entry at each index",
             ClaimInfo{
                 "raft.state_machine_safety",
                 always,
                 "State Machine Safety: no two servers apply different entries at the same index (Raft paper §5.4.3).",
                 {}}),
      ClaimInfo{
          "raft.quorum_log",
          always,
          "Every quorum includes a server that has all committed entries (QuorumLogInv in etcd's TLA+ specification).",
          {}},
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
      titled("match_index never decreases within a term",
             ClaimInfo{"raft.monotonic_match_index",
                       step,
                       "A leader's match_index for a follower never decreases within a term (from the TLA+ "
                       "specification of Microsoft's CCF).",
                       {}}),
      titled("next_index is greater than match_index",
             ClaimInfo{"raft.next_above_match",
                       always,
                       "A leader's next_index for a follower is greater than its match_index (from the SandTable model "
                       "checker, and MatchIndexLowerBoundSentIndexInv in the TLA+ specification of Microsoft's CCF).",
                       {}}),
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
      titled("Membership changes happen one at a time",
             {"raft.config_safety",
              step,
              "A leader starts a membership change only after the previous change and an entry of its current term are "
              "committed (Ongaro's thesis §4.1; Ongaro, raft-dev 2015).",
              {},
              "workload=membership"}),
      ClaimInfo{"raft.configuration_of_log",
                always,
                "A server uses the latest configuration in its log (LogConfigurationConsistentInv in the TLA+ "
                "specification of Microsoft's CCF).",
                {},
                "workload=membership"},
      titled("Only voters start elections",
             ClaimInfo{"raft.only_voters_stand",
                       step,
                       "A server starts an election only if it is a voter in a configuration that may be in effect.",
                       {}}),
      titled("A server serves until its removal commits",
             {"raft.serves_until_replaced",
              step,
              "A server that is being removed keeps starting elections and acting as leader until its removal is "
              "committed (Ongaro's thesis §4.2.2).",
              {},
              "workload=membership"}),
      titled("A snapshot covers only committed entries",
             ClaimInfo{"raft.snapshot_is_committed",
                       always,
                       "A snapshot covers only committed entries, and its configuration is committed too (Ongaro's "
                       "thesis §5.1).",
                       {},
                       "snapshot_every"}),
      ClaimInfo{
          "raft.monotonic_applied_index", step, "A server's last applied index never decreases while it runs.", {}},
      titled("No new leader is elected during a lease",
             {"raft.lease_safety",
              always,
              "When a leader serves a read under its lease, no later leader has been elected (Ongaro's thesis §6.4.1).",
              {},
              "reads=lease"}),
      titled("A majority eventually follows one leader",
             ClaimInfo{"raft.leader_elected", eventually,
                       "A majority of the servers is up and follows one leader in their current term.", seconds(5)}),
      titled("Every live server commits entries",
             {"raft.progress", eventually,
              "Every live server has committed an entry of the latest leader's term, or a server that is needed for "
              "this is still catching up from that leader.",
              seconds(5)}),
      titled("All logs converge to the leader's",
             {"raft.logs_converge", eventually,
              "Every live server's log is a prefix of the latest leader's log: no divergent entries remain "
              "(LogMatchingProp in the TLA+ specification of Microsoft's CCF).",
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

std::unique_ptr<Judge> make_judge(std::shared_ptr<const Config> config) {
  return std::make_unique<RaftJudge>(std::move(config), Referee());
}

RaftJudge::RaftJudge(std::shared_ptr<const Config> config, Referee referee)
    : config_(std::move(config)),
      claims_(referee.follows() ? claims_and_rules() : claim_infos()),
      referee_(std::move(referee)) {
  Ghost& ghost = ghost_.write();
  ghost.configurations.write().push_back({{}, founding_configuration(config_->founders())});
  ghost.in_logs.write().push_back({ghost.configurations->front(), 0});
}

bool RaftJudge::concerns(const Step& step) const {
  if (step.after.get<Face>() != nullptr) [[likely]]
    return true;
  if (step.kind == EventKind::arrival || referee_.follows() || opens_session(step)) return true;
  return std::any_of(step.effects.begin(), step.effects.end(),
                     [](const Effect& effect) { return std::holds_alternative<Finish>(effect); });
}

void RaftJudge::judge(const Step& step, Verdicts& verdicts) {
  const bool was_broken = verdicts.broken().has_value();
  const Face* after = step.after.get<Face>();
  const Server* server = step.process.as<Server>();
  if (after == nullptr || server == nullptr)
    judge_client(step, verdicts);
  else
    judge_server(step, *server, after, verdicts);
  if (!referee_.follows()) return;
  if (verdicts.broken() && !was_broken) [[unlikely]]
    return look_for_cause(step, server, verdicts);
  referee_.judge(step, server, verdicts);
}

void RaftJudge::look_for_cause(const Step& step, const Server* server, Verdicts& verdicts) {
  Verdicts rules({verdicts.marks().begin(), verdicts.marks().end()});
  referee_.judge(step, server, rules);
  const auto& first = verdicts.broken();
  const auto& later = rules.broken();
  if (first && later && takes_precedence(claims_[later->claim], claims_[first->claim]))
    verdicts = std::move(rules);
  else
    std::ranges::copy(rules.marks(), verdicts.marks().begin());
}

void RaftJudge::size_ghost(Ghost& ghost, std::uint32_t nodes) const {
  ghost.nodes.resize(nodes);
  ghost.match_index.resize(std::size_t{servers()} * servers());
  if (config_->options.check_quorum) ghost.heard.resize(ghost.match_index.size());
}

void RaftJudge::judge_server(const Step& step, const Server& server, const Face* after, Verdicts& verdicts) {
  Ghost& ghost = ghost_.write();
  if (ghost.nodes.empty()) [[unlikely]]
    size_ghost(ghost, step.world.node_count());
  NodeGhost& node = ghost.nodes[step.node.value];
  // A follower's sync usually changes nothing that the invariants read.
  if (step.kind == EventKind::durable && !step.face_changed && step.effects.empty() && after->role != Role::leader &&
      node.started)
    return;
  const bool boots = step.kind == EventKind::start || !node.started;
  const Face* before = boots ? nullptr : step.before.get<Face>();
  const Moment moment{step, verdicts, server, before, *after, ghost, node};

  // What an event left as it was keeps what it promised, and is not judged again.
  const bool changed = step.face_changed || before == nullptr;
  const auto differs = [&](const auto&... members) {
    return changed && (before == nullptr || ((before->*members != after->*members) || ...));
  };
  const bool moved = differs(&Face::role, &Face::term, &Face::leader);
  const Term commit_term = node.commit_term;
  const Term last_term = node.last_term;
  const bool learned = node.learned;
  bool rewritten = false;
  if (before == nullptr) judge_boot(moment);
  if (moved || differs(&Face::voted_for)) judge_role(moment);
  judge_message(moment);
  const bool saved = judge_effects(moment);
  if (step.kind == EventKind::timer) judge_timeout(moment);
  if (changed && (before == nullptr || node.last_index != after->last_index || node.hash != after->log.hash))
    rewritten = judge_log(moment);
  if (moved || differs(&Face::commit_index, &Face::applied_index, &Face::last_index)) judge_commit(moment);
  if (saved) judge_snapshots(moment);
  if (differs(&Face::applied_index)) judge_applied(moment);
  if (moved) judge_standing(moment);
  if (after->role == Role::leader) judge_followers(moment);

  const bool progressed = node.commit_term != commit_term || node.last_term != last_term || node.learned != learned;
  if (moved || differs(&Face::config) || progressed || rewritten || step.kind == EventKind::fault)
    judge_recovery(step, verdicts, ghost);
}

}  // namespace orrery::raft
