// The mutants of failover: seeded bugs of the kinds that failover software has.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::failover {

/// In the order of mutant_specs().
enum class Mutant : std::uint8_t {
  promotes_before_fencing,
  epoch_reused,
  votes_twice,
  vote_forgotten,
  oldest_replica,
  old_epoch_taken,
  lease_wait_short,
  acknowledges_unshipped,
  in_sync_shrunk_alone,
  quorum_ignored,
  block_ignored,
  stale_route_kept,
  suffix_kept,
  fence_result_ignored,
  failback_unready,
  lease_ignored,
  epoch_forgotten,
  loss_untold,
  stands_once,
  lease_renewed_until_applied,
  fencing_taken_for_done,
  repeats_answered_by_all,
  confirms_before_disk,
  empty_disk_trusted,
  lost_vote_cast_again,
  acknowledges_before_disk,
  suspects_for_dead,
  first_fit_taken,
  hand_over_never_ends,
  hand_over_repeated,
  epoch_left_open,
  promoted_twice,
  newer_epoch_ignored,
  votes_before_disk,
  late_ship_cuts,
  whole_too_soon,
  beat_tells_unsynced,
  one_round_shipped,
  loss_unnoticed,
  old_copy_answered,
  repeat_logged_again,
  cut_not_undone,
  in_sync_emptied,
  consents_below_promise,
  works_for_older,
  refusal_counted,
  silent_copy_dropped,
  own_vote_uncounted,
  port_forgotten,
  fence_reported_at_once,
  any_answer_taken,
  retry_renumbered,
  redirection_ignored,
  voter_impatient,
  boot_time_trusted,
  transfer_retried_forever,
  idle_replica_dropped,
  ships_on_every_reply,
};

[[nodiscard]] std::vector<MutantSpec> mutant_specs();
[[nodiscard]] std::shared_ptr<const Rules> rules_with(std::uint64_t mutants);
/// A node, monitor or controller, with the configuration's mutants. Null if `node` is none of these.
[[nodiscard]] std::unique_ptr<Process> make_process(const std::shared_ptr<const Config>& config, NodeId node);

}  // namespace orrery::failover
