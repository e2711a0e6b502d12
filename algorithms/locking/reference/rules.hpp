// The rules of the reference models, each an invariant on what a step of a server, the storage or a client may and must
// do. Also the reachability properties for the rare situations that exercise these rules.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "algorithms/locking/invariants/claim_choice.hpp"
#include "algorithms/process/claim.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::locking {

/// In the order of rule_infos().
enum class Rule : std::uint8_t {
  // Rules for servers.
  grants_what_is_free,
  frees_what_is_owned,
  expires_on_time,
  extends_what_is_held,
  answers_when_safe,
  restarts_from_disk,
  replicates_in_order,
  follows_newest_epoch,
  sessions_follow_log,
  keys_follow_log,
  wakes_who_waits,
  request_served,
  delay_ends_on_time,
  time_left_noted,
  // Rules for the storage.
  fences_older_tokens,
  writes_kept,
  // Rules for clients.
  answer_fits_question,
  asks_again,
  taken_by_quorum,
  follows_recipe,
  failed_attempt_undone,
  renews_what_it_holds,
  belief_ends_on_time,
  release_seen_through,
  writes_under_own_lock,
  // Reachability properties.
  stale_answer,
  late_renewal,
  woken_unheard,
};

[[nodiscard]] std::span<const ClaimInfo> rule_infos();

using Rules = ClaimChoice<Rule>;

/// Adds the rules to each property group of the system, and puts the per-step rules in their own group, `reference`.
void add_rules(System& system, std::span<const Rule> rules);

}  // namespace orrery::locking
