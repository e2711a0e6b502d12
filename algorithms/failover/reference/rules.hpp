// The per-step rules: every step of a node, monitor, controller or client must be allowed by the reference model and do
// all that it requires. A rule is violated at the step that has the bug; the properties in claims.hpp are violated
// where the bug does harm.
#pragma once

#include <cstdint>
#include <memory>
#include <span>

#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::failover {

/// In the order of rule_infos().
enum class Rule : std::uint8_t {
  on_disk_first,
  timers_set,
  // nodes
  promoted_once,
  newest_epoch_followed,
  shipment_taken,
  whole_when_caught_up,
  heartbeat_true,
  serves_with_authority,
  log_shipped,
  answers_when_settled,
  answers_its_question,
  logged_once,
  result_from_log,
  in_sync_by_rule,
  hands_over_all,
  // monitors
  votes_by_promise,
  lease_by_promise,
  agrees_by_promise,
  vacancy_told,
  stands_with_cause,
  stands_when_due,
  waits_its_time,
  works_for_its_promise,
  majority_first,
  fences_first,
  successor_by_rule,
  failover_goes_on,
  primary_announced,
  // controllers
  port_kept,
  fence_reported,
  // clients
  ends_by_its_answer,
  asks_the_same,
  asks_the_newest_primary,
  // reachability properties
  promotion_repeated,
  coordinator_outvoted,
  late_answer,
  mail_for_last_life,
  primaries_fall,
  primary_alone_in_sync,
  served_without_one,
};
inline constexpr std::size_t rule_count = static_cast<std::size_t>(Rule::served_without_one) + 1;

[[nodiscard]] std::span<const ClaimInfo> rule_infos();
/// Checks all the rules, using only messages, timers and log records.
[[nodiscard]] std::unique_ptr<Judge> make_rule_judge(std::shared_ptr<const Config> config);

}  // namespace orrery::failover
