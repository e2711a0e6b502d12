// What failover promises: one writer, fenced before the next is promoted; nothing lost that sync replication has
// acknowledged, and nothing lost unsaid in any case; and a primary again once enough is well.
#pragma once

#include <cstdint>
#include <memory>
#include <span>

#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::failover {

/// In the order of claim_infos().
enum class Claim : std::uint8_t {
  one_writer,
  one_primary_per_epoch,
  epochs_grow,
  one_vote,
  quorum,
  fenced_writes_nothing,
  fenced_before_promotion,
  best_replica,
  prefix,
  old_epoch_refused,
  no_acknowledged_write_lost,
  loses_only_the_unshipped,
  failback_loses_nothing,
  brief_hand_over,
  one_per_block_period,
  primary_again,
  writes_again,
  primary_heeded,
  failover,
  false_alarm,
  fence_failed,
  old_primary_back,
  suffix_discarded,
  acknowledged_write_lost,
  lease_lapsed,
  in_sync_changed,
  failed_back,
  transferred,
  recovery_blocked,
  transfer_ends,
  stays_in_sync,
};
inline constexpr std::size_t claim_count = static_cast<std::size_t>(Claim::stays_in_sync) + 1;

[[nodiscard]] std::span<const ClaimInfo> claim_infos();
/// Judges all of them; what a setting leaves nothing of (fencing `none`) is not judged.
[[nodiscard]] std::unique_ptr<Judge> make_judge(std::shared_ptr<const Config> config);

}  // namespace orrery::failover
