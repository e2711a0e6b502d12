// What Raft promises: the properties of the thesis (figure 3.2), the invariants of the TLA+ specifications of etcd and
// CCF and of SandTable, and our own about promises, sessions, clients, members, snapshots and reads.
//
// Each is judged in time independent of the log's length: logs are compared by the hash of a prefix, each entry of each
// log is looked at once, and only a conflict costs a binary search. The ghost state (ghost.hpp) is a value that forks
// with the world.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "algorithms/raft/options.hpp"

namespace orrery::raft {

/// In the order of claim_infos().
enum class Claim : std::uint8_t {
  election_safety,
  elected_by_quorum,
  lost_disk_has_no_vote,
  leader_completeness,
  candidate_term_not_in_log,
  state_transitions,
  monotonic_term,
  higher_term_adopted,
  mono_term,
  vote_once,
  leader_never_votes,
  grant_restarts_timer,
  waits_for_leader,
  persisted_before_promise,
  leader_append_only,
  permitted_log_changes,
  log_matching,
  leader_has_its_term,
  append_within_limits,
  mono_log,
  never_commit_previous_terms,
  monotonic_commit_index,
  applied_within_committed,
  committed_log_append_only,
  log_inv,
  state_machine_safety,
  quorum_log,
  committed_is_durable,
  more_up_to_date_correct,
  monotonic_match_index,
  next_above_match,
  retry_not_empty,
  serial_applied_once,
  failed_never_applied,
  answers_are_fresh,
  retry_same_answer,
  takes_requests,
  vote_not_withheld,
  old_terms_answered,
  prevote_is_honest,
  prevote_binds_nobody,
  keeps_to_leader,
  leads_by_quorum,
  transferee_stands,
  config_safety,
  configuration_of_log,
  only_voters_stand,
  serves_until_replaced,
  snapshot_is_committed,
  monotonic_applied_index,
  lease_safety,
  leader_elected,
  progress,
  logs_converge,
  configuration_settles,
  two_leaders,
  deposed_with_uncommitted,
  entry_overwritten,
  conflict_backup_over_terms,
  torn_tail_cut,
  retried_applied_once,
  crash_between_append_and_sync,
  vote_granted_and_lost,
  outcome_unknown,
  prevote_refused,
  quorum_lost,
  transfer_aborted,
  transfer_while_cut_off,
  leader_removed_itself,
  configuration_rolled_back,
  promoted_then_crashed,
  replica_replaced,
  snapshot_resumed,
  snapshot_while_joint,
  read_after_failover,
  lease_missed,
  session_expired,
  commands_end,
  vote_up_to_date,  // see first_cause_claim
  keeps_matching_entries,
  match_index_acknowledged,
  resends_for_a_reason,
  appends_for_a_reason,
  retry_is_answered,
  reads_follow_a_quorum,
  restart_keeps_state,
  state_machines_agree,
};
inline constexpr std::size_t claim_count = static_cast<std::size_t>(Claim::state_machines_agree) + 1;
/// The invariants from here on are violated by the step that has the bug, long before a client could notice. They find
/// without the reference model what does harm only if other events coincide.
inline constexpr std::size_t first_cause_claim = static_cast<std::size_t>(Claim::vote_up_to_date);

[[nodiscard]] std::span<const ClaimInfo> claim_infos();

/// Judges all of them. REQUIRES: the servers run with `config`'s servers and founders.
[[nodiscard]] std::unique_ptr<Judge> make_judge(std::shared_ptr<const Config> config);

}  // namespace orrery::raft
