<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
  <testsuite name="scenario.json#wrong" tests="114" failures="1" errors="0" skipped="101" package="raft" id="0" time="0.026" timestamp="2027-01-09T21:25:56" hostname="localhost">
    <properties>
      <property name="verdict" value="violated"/>
      <property name="evidence" value="9 faults fired, 28 operations succeeded, 153 checks after a fault"/>
      <property name="obligations" value="8 obligations met, 3 waived"/>
      <property name="build" value="orrery 0.1.0 (6dbf2c02a863, g++ 16.2.0)"/>
      <property name="seeds" value="1..6"/>
      <property name="seeds_run" value="6"/>
      <property name="mutants" value="raft.duplicate_apply"/>
    </properties>
    <testcase name="raft.acknowledges_what_it_has" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.answers_are_fresh" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.answers_match_requests" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.append_within_limits" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.applied_within_committed" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.candidate_term_not_in_log" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.client_asks_as_due" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.client_takes_its_answer" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.commands_end" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.commits_what_a_quorum_has" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.committed_is_durable" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.committed_log_append_only" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.config_safety" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.configuration_of_log" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.configuration_rolled_back" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.configuration_settles" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.conflict_backup_over_terms" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.crash_between_append_and_sync" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.cuts_only_conflicts" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.deposed_with_uncommitted" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.elected_by_quorum" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.election_safety" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.entry_overwritten" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.failed_never_applied" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.feeds_its_followers" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.grant_restarts_timer" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.hands_over_when_ready" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.higher_term_adopted" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.keeps_its_timers" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.keeps_to_leader" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.leader_append_only" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.leader_completeness" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.leader_elected" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.leader_has_its_term" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.leader_never_votes" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.leader_removed_itself" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.leads_by_quorum" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.leads_when_elected" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.lease_missed" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.lease_safety" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.log_inv" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.log_matching" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.logs_converge" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.lost_disk_has_no_vote" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.members_change_as_due" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.mono_log" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.mono_term" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.monotonic_applied_index" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.monotonic_commit_index" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.monotonic_match_index" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.monotonic_term" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.more_up_to_date_correct" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.never_commit_previous_terms" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.next_above_match" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.old_terms_answered" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.only_voters_stand" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.outcome_unknown" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.permitted_log_changes" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.persisted_before_promise" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.prevote_binds_nobody" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.prevote_is_honest" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.prevote_refused" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.prevotes_as_due" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.progress" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.promoted_then_crashed" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.quorum_log" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.quorum_lost" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.read_after_failover" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.reads_are_confirmed" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.replica_replaced" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.requests_are_served" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.retried_applied_once" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.retry_not_empty" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.retry_same_answer" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.sends_its_own_log" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.serial_applied_once" classname="scenario#wrong" time="0.000">
      <failure type="raft.serial_applied_once" message="seed 5: the number of distinct requests in the log up to index 4 is 2, but the server executed 3">raft.serial_applied_once-792ae3
  5 of 6 seeds, for example seed 5
  the number of distinct requests in the log up to index 4 is 2, but the server executed 3
  - candidate -&gt; leader: deliver RequestVoteReply
  - deliver AppendEntriesReply at leader
  orrery run raft.serial_applied_once-792ae3.json
</failure>
    </testcase>
    <testcase name="raft.serves_until_replaced" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.session_expired" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.snapshot_is_committed" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.snapshot_resumed" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.snapshot_while_joint" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.snapshots_its_state" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.snapshots_travel_whole" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.stands_when_due" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.starts_from_its_journal" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.state_machine_safety" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.state_transitions" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.steps_down_when_due" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.stores_what_it_is_sent" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.takes_requests" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.torn_tail_cut" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.transfer_aborted" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.transfer_while_cut_off" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.transferee_stands" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.two_leaders" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.vote_granted_and_lost" classname="scenario#wrong" time="0.000">
      <skipped message="never reached in 6 seeds"/>
    </testcase>
    <testcase name="raft.vote_not_withheld" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.vote_once" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.votes_as_due" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.waits_for_its_disk" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.waits_for_leader" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="raft.writes_term_and_vote" classname="scenario#wrong" time="0.000">
      <skipped message="never checked in 6 seeds"/>
    </testcase>
    <testcase name="fault crash" classname="scenario#wrong" time="0.000"/>
    <testcase name="fault twice" classname="scenario#wrong" time="0.000"/>
    <testcase name="operation append_to" classname="scenario#wrong" time="0.000"/>
    <testcase name="operation get" classname="scenario#wrong" time="0.000"/>
    <testcase name="operation put" classname="scenario#wrong" time="0.000"/>
    <testcase name="workload kv" classname="scenario#wrong" time="0.000"/>
    <testcase name="crash" classname="scenario#wrong" time="0.000"/>
    <testcase name="hang" classname="scenario#wrong" time="0.000"/>
    <testcase name="stuck" classname="scenario#wrong" time="0.000"/>
    <testcase name="expectation" classname="scenario#wrong" time="0.000"/>
    <testcase name="nondeterminism" classname="scenario#wrong" time="0.000"/>
    <testcase name="decided" classname="scenario#wrong" time="0.000"/>
    <system-out/>
    <system-err/>
  </testsuite>
</testsuites>
