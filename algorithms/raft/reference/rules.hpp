// The rules of the reference model (reference.hpp) as invariants, one for each thing that a step may or must do. A rule
// is violated at the step that deviates, whether or not the deviation would have caused harm.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "algorithms/process/claim.hpp"

namespace orrery::raft {

/// In the order of rule_infos().
enum class Rule : std::uint8_t {
  starts_from_its_journal,
  writes_term_and_vote,
  waits_for_its_disk,
  keeps_its_timers,
  stands_when_due,
  prevotes_as_due,
  votes_as_due,
  leads_when_elected,
  steps_down_when_due,
  cuts_only_conflicts,
  stores_what_it_is_sent,
  acknowledges_what_it_has,
  sends_its_own_log,
  feeds_its_followers,
  commits_what_a_quorum_has,
  snapshots_its_state,
  snapshots_travel_whole,
  requests_are_served,
  answers_match_requests,
  reads_are_confirmed,
  members_change_as_due,
  hands_over_when_ready,
  client_asks_as_due,
  client_takes_its_answer,
};
inline constexpr std::size_t rule_count = static_cast<std::size_t>(Rule::client_takes_its_answer) + 1;

[[nodiscard]] std::span<const ClaimInfo> rule_infos();

/// The reference model's verdict on an effect, or on a missing effect.
struct Ruling {
  Rule rule{};
  const char* objection = nullptr;  ///< null: allowed. Otherwise static text that follows the node's name
};
[[nodiscard]] constexpr Ruling allowed_if(bool allowed, Rule rule, const char* objection) {
  return {rule, allowed ? nullptr : objection};
}

}  // namespace orrery::raft
