// Names and descriptions of the failover properties, which claims.cpp checks.
#include <array>
#include <chrono>

#include "algorithms/failover/invariants/claims.hpp"

namespace orrery::failover {

std::span<const ClaimInfo> claim_infos() {
  using enum ClaimKind;
  static constexpr std::array infos{
      titled("One writer at a time",
             {"failover.one_writer",
              step,
              "After a node takes over in a higher epoch, no other node acknowledges writes (no split brain), and that "
              "node acknowledges a write from an earlier epoch only if the write is still in its log.",
              {}}),
      ClaimInfo{"failover.one_primary_per_epoch", step, "At most one node becomes primary in each epoch.", {}},
      titled("Each new primary has a higher epoch",
             {"failover.epochs_grow",
              step,
              "A node becomes primary only in a higher epoch than all earlier primaries, unless it is fenced, so that "
              "its responses cannot reach clients.",
              {}}),
      titled("One vote per monitor and epoch",
             {"failover.one_vote",
              step,
              "A monitor votes for at most one coordinator in each epoch, even across restarts.",
              {}}),
      titled("No failover without a quorum",
             {"failover.quorum",
              step,
              "No coordinator is elected until a quorum of monitors has considered the primary down.",
              {}}),
      titled("A fenced node acknowledges nothing",
             {"failover.fenced_writes_nothing",
              step,
              "After a node is reported as fenced, it acknowledges no write in an older epoch.",
              {}}),
      titled("The old primary is fenced before another takes over",
             {"failover.fenced_before_promotion",
              step,
              "With fencing enabled, the old primary is fenced or has handed over before another node takes over.",
              {}}),
      titled("The best replica is chosen",
             {"failover.best_replica",
              step,
              "The new primary is the replica with the lowest nonzero `priority`; ties go to the longest log, then to "
              "the lowest ID. With synchronous replication, it must be in sync. The coordinator may also keep the "
              "current primary.",
              {}}),
      titled("Replica logs match the primary's log",
             {"failover.prefix",
              step,
              "A log that ends with an entry of a given index and epoch is identical, up to that entry, to the log of "
              "the primary that accepted the entry.",
              {}}),
      titled("Entries from the primary of an older epoch are rejected",
             ClaimInfo{"failover.old_epoch_refused",
                       step,
                       "A node never appends entries shipped by the primary of an older epoch.",
                       {}}),
      titled("No acknowledged write is lost",
             {"failover.no_acknowledged_write_lost",
              step,
              "With synchronous replication, a new primary has every acknowledged write.",
              {},
              "replication=sync"}),
      titled("Nodes keep what they have acknowledged",
             {"failover.loses_only_the_unshipped",
              step,
              "A node acknowledges only entries that are on its disk, and still has them when it becomes primary. If a "
              "node has to remove acknowledged writes from its log, it reports all of them as lost.",
              {}}),
      titled("A planned handover loses no entries",
             ClaimInfo{"failover.failback_loses_nothing",
                       step,
                       "After a planned handover, the new primary has every entry that the old primary had.",
                       {},
                       "failback=auto"}),
      titled("Handovers are brief",
             {"failover.brief_hand_over",
              step,
              "A primary that is asked to hand over either does so or accepts writes again within the time that a "
              "failover may take. After a failed handover, it is not asked again for ten times that long.",
              {},
              "failback=auto"}),
      titled("Failovers are a minimum time apart",
             {"failover.one_per_block_period",
              step,
              "At least `recovery_block` passes between two choices of a new primary, unless one of them only gives "
              "the role back to the shard's original primary (failback).",
              {},
              "recovery_block"}),
      titled("Every shard eventually has a primary",
             ClaimInfo{"failover.primary_again", eventually,
                       "Every shard eventually has a primary that may accept writes.", std::chrono::seconds(10)}),
      ClaimInfo{"failover.writes_again", eventually, "Client operations succeed as they did before the faults.",
                std::chrono::seconds(10)},
      titled("Monitors follow the serving primary",
             {"failover.primary_heeded",
              eventually,
              "While a primary is serving, enough monitors eventually accept its epoch. Otherwise, monitors that have "
              "promised a newer epoch would reject every configuration change that the primary proposes.",
              std::chrono::seconds(10),
              {},
              true}),
      sometimes_claim("failover.failover", "Another node takes over as primary.",
                      "a primary that is down, paused or partitioned for longer than `dead_after`"),
      sometimes_claim("failover.false_alarm", "A quorum considers a node down although it is up.",
                      "a primary is up but silent for longer than `dead_after`: block its links to the monitors with "
                      "the fault `cut`, or use `pause`"),
      sometimes_claim("failover.fence_failed", "An attempt to fence a node fails.",
                      "a controller that is down, partitioned or slower than `fence_timeout` during a failover",
                      "fencing=controller"),
      sometimes_claim("failover.old_primary_back", "A former primary follows a newer epoch.",
                      "a primary that is unreachable until another node has taken over, and then returns"),
      sometimes_claim(
          "failover.suffix_discarded", "A node truncates log entries that no other node had.",
          "a primary that is partitioned from its replicas while clients write to it, and is then replaced"),
      sometimes_claim(
          "failover.acknowledged_write_lost", "With asynchronous replication, an acknowledged write is lost.",
          "a primary crashes during writes while its replicas lag behind; a long `ship_every` makes this more likely",
          "replication=async"),
      sometimes_claim("failover.lease_lapsed", "A primary stops serving because its lease expires.",
                      "a primary that is partitioned from a majority of the monitors for longer than `lease`",
                      "fencing=lease"),
      sometimes_claim("failover.in_sync_changed", "The set of in-sync replicas changes.",
                      "a replica that is down or partitioned for longer than `drop_after`", "replication=sync"),
      sometimes_claim("failover.failed_back", "A shard's original primary becomes primary again.",
                      "a shard's original primary is replaced and then stays healthy for longer than `failback_delay`",
                      "failback=auto"),
      sometimes_claim("failover.transferred", "A node is made primary because an operator asked for it.",
                      "the operation `transfer` to a node that is up and in sync", "workload=operators"),
      sometimes_claim("failover.recovery_blocked", "A failover is delayed because the previous one was too recent.",
                      "one shard loses two primaries within the time `recovery_block`", "recovery_block"),
      titled("Every transfer ends",
             {"failover.transfer_ends", eventually, "An operator's `transfer` eventually succeeds, fails or times out.",
              std::chrono::seconds(10), "workload=operators"}),
      titled("A healthy replica stays in the in-sync set",
             {"failover.stays_in_sync",
              step,
              "A primary proposes to remove a replica from the in-sync set only if the replica has left an entry "
              "unacknowledged for `drop_after`.",
              {},
              "replication=sync"}),
  };
  static_assert(infos.size() == claim_count);
  return infos;
}

}  // namespace orrery::failover
