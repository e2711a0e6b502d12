// The store's mutants: what goes wrong in systems that move data while it is used.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery::store {

/// In the order of mutant_specs().
enum class Mutant : std::uint8_t {
  handoff_overwrites_newer,
  owner_before_data,
  stale_router_accepted,
  epoch_not_durable,
  ack_before_durable,
  no_read_repair,
  wiped_keeps_identity,
  same_epoch_twice,
  streams_everything,
  pull_not_retried,
  replicas_on_one_host,
  forgets_at_once,
  put_begun_anew,
  answers_of_any_round,
  end_not_written,
  synced_when_told,
  any_part_counts,
  answer_counts_twice,
  any_serial_counts,
  replicas_asked_once,
  newest_majority_only,
  answer_not_kept,
  restart_suspects_all,
  order_not_written,
  put_to_next_router,
  timeout_is_failure,
  last_write_wins,
  weight_change_ignored,
  points_follow_disk,
  heartbeat_updates_all,
};

[[nodiscard]] std::vector<MutantSpec> mutant_specs();

struct Rules;
/// The rules, except for those that these mutants replace. Bit i stands for mutant i.
[[nodiscard]] std::shared_ptr<const Rules> rules_with(std::uint64_t mutants);

}  // namespace orrery::store
