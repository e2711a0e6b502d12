// The mutants of the built-in Raft, seen only through records: they violate each rule, and each one is either found or
// listed with the reason why records cannot show it.
#include <algorithm>
#include <map>
#include <string>
#include <string_view>

#include <doctest/doctest.h>

#include "algorithms/raft/mutants.hpp"
#include "tests/algorithms/spec/builtin_raft_records.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::spec::builtin::builtin_raft_mutants_test {
namespace {

/// By mutant: why no record shows its bug.
const std::map<std::string_view, std::string_view>& mutants_hidden_from_records() {
  constexpr std::string_view timer = "records show no timers";
  constexpr std::string_view stepping_down = "Raft lets a leader step down, or stay without a quorum, at any time";
  constexpr std::string_view extra_election = "it only causes needless elections, which are safe";
  constexpr std::string_view slower_election = "it only delays an election, because another one succeeds";
  constexpr std::string_view transfer = "records show no leadership transfer";
  constexpr std::string_view reading = "records show no reads";
  constexpr std::string_view client = "records show no client's request or reply";
  constexpr std::string_view message = "records show no messages, and the follower still catches up";
  constexpr std::string_view promotion = "records do not say when a learner should become a voter";
  constexpr std::string_view configuration = "records do not say which entry a configuration comes from";
  static const std::map<std::string_view, std::string_view> reasons{
      {"raft.no_timer_reset_on_grant", timer},
      {"raft.refusal_restarts_timer", timer},
      {"raft.check_quorum_ignored", stepping_down},
      {"raft.quorum_without_itself", stepping_down},
      {"raft.leader_removes_itself_early", stepping_down},
      {"raft.removed_server_disrupts", extra_election},
      {"raft.prevote_no_log_check", extra_election},
      {"raft.stale_prevote_count", extra_election},
      {"raft.prevote_despite_leader", extra_election},
      {"raft.learners_get_no_heartbeat", extra_election},
      {"raft.prevote_resets_contact", slower_election},
      {"raft.prevote_low_term_ignored", slower_election},
      {"raft.prevote_rejects_old_leader", slower_election},
      {"raft.prevote_term_not_learnt", slower_election},
      {"raft.learner_refuses_vote", slower_election},
      {"raft.premature_retirement", slower_election},
      {"raft.transfer_blocked", transfer},
      {"raft.transfer_to_who_lags", transfer},
      {"raft.transfer_never_ends", transfer},
      {"raft.retry_extends_transfer", transfer},
      {"raft.read_without_quorum", reading},
      {"raft.readindex_before_noop", reading},
      {"raft.lease_from_receive", reading},
      {"raft.read_index_for_all", reading},
      {"raft.next_round_forgotten", reading},
      {"raft.fail_reported_but_committed", client},
      {"raft.old_request_answered", client},
      {"raft.retry_not_answered", client},
      {"raft.client_ignores_serial", client},
      {"raft.client_renumbers_retry", client},
      {"raft.retry_storm", client},
      {"raft.resend_storm", message},
      {"raft.heartbeat_storm", message},
      {"raft.sizes_forgotten", message},
      {"raft.empty_retry", message},
      {"raft.promoted_at_once", promotion},
      {"raft.catch_up_never_ends", promotion},
      {"raft.config_not_rolled_back", configuration},
      {"raft.uncommitted_config_in_snapshot", configuration},
      {"raft.joint_never_left", "libraries that leave a joint configuration only on request stay in it too"},
      {"raft.duplicate_apply", "every server applies the request twice, so their digests agree"},
      {"raft.async_ack_aba", "records do not say which entries are on disk; only a rare crash would lose one"},
      {"raft.torn_tail_halts", "the server halts, which looks like a crash"},
      {"raft.piece_taken_twice", "the server cannot decode the snapshot, and fails before its next record"},
  };
  return reasons;
}

}  // namespace

TEST_CASE("a mutant of the built-in Raft violates each rule of the specification" * tier::slow()) {
  NEEDS(need::no_sanitizer());
  const std::map<std::string_view, std::string> mutants{
      {"raft.monotonic_term", "raft.proposed_term_regress"},
      {"raft.vote_once", "raft.leader_grants"},
      {"raft.only_voters_stand", "raft.learner_campaigns"},
      {"raft.vote_up_to_date", "raft.no_uptodate_check"},
      {"raft.leader_never_votes", "raft.leader_grants"},
      {"raft.elected_by_quorum", "raft.stale_vote_count"},
      {"raft.election_safety", "raft.leader_grants"},
      {"raft.leader_completeness", "raft.no_uptodate_check"},
      {"raft.candidate_term_not_in_log", "raft.candidate_appends"},
      {"raft.leader_append_only", "raft.leader_replaces_retried"},
      {"raft.leader_has_its_term", "raft.prev0_append"},
      {"raft.log_matching", "raft.gap_in_batch"},
      {"raft.mono_log", "raft.conflict_in_place"},
      {"raft.cuts_only_conflicts", "raft.tail_cut_without_conflict"},
      {"raft.persisted_before_promise", "raft.ack_before_durable"},
      {"raft.match_index_replicated", "raft.ack_too_much"},
      {"raft.monotonic_match_index", "raft.match_index_regress"},
      {"raft.next_above_match", "raft.next_index_unclamped"},
      {"raft.never_commit_previous_terms", "raft.commit_old_term"},
      {"raft.quorum_log", "raft.ack_before_durable"},
      {"raft.monotonic_commit_index", "raft.commit_regress"},
      {"raft.committed_log_append_only", "raft.truncate_on_stale_ae"},
      {"raft.state_machine_safety", "raft.commit_past_verified"},
      {"raft.applied_within_committed", "raft.apply_before_commit"},
      {"raft.state_machines_agree", "raft.snapshot_without_sessions"},
      {"raft.snapshot_is_committed", "raft.no_uptodate_check"},
      {"raft.config_safety", "raft.two_pending"},
      {"raft.leader_elected", "raft.candidate_waits_forever"},
      {"raft.progress", "raft.commit_loop_breaks"},
      {"raft.catches_up", "raft.checkquorum_livelock"},
  };
  for (const ClaimInfo& rule : raft_specification().properties()) {
    // No mutant goes back to an index after its snapshot; see raft_steps_test.cpp.
    if (rule.name == "raft.monotonic_applied_index") continue;
    const std::string& mutant = mutants.at(rule.name);
    const std::string name = fmt::format("records of {} violate {}", mutant, rule.name);
    const scenario::Scenario swarm = swarm::load("scenarios/raft/chaos-full.json", {mutant});
    const auto violates = [&](std::uint64_t seed) {
      return raft_violation(swarm, seed, rule.name).starts_with(std::string(rule.name) + ":");
    };
    CHECK_MESSAGE(pins::find_seed(name, 600, violates), name);
  }
}

TEST_CASE("records show each mutant of the built-in Raft, or it is listed with the reason" * tier::nightly()) {
  NEEDS(need::no_sanitizer());
  std::size_t listed = 0;
  for (const MutantSpec& mutant : raft::mutant_specs()) {
    if (mutants_hidden_from_records().contains(mutant.name)) {
      ++listed;
      continue;
    }
    const std::string name = fmt::format("records of {} violate a rule", mutant.name);
    const scenario::Scenario swarm = swarm::load("scenarios/raft/chaos-full.json", {mutant.name});
    const auto violates = [&](std::uint64_t seed) { return raft_violation(swarm, seed).starts_with("raft."); };
    CHECK_MESSAGE(pins::find_seed(name, 600, violates), name);
  }
  CHECK(listed == mutants_hidden_from_records().size());
}

}  // namespace orrery::spec::builtin::builtin_raft_mutants_test
