// The switches that turn on seeded bugs in the handlers. mutants/mutants.cpp describes each bug.
#pragma once

#include <cstdint>

namespace orrery::placement {

/// In the order of mutant_specs().
enum class Mutant : std::uint8_t {
  modulo_instead_of_ring,
  wrap_off_by_one,
  replicas_on_one_host,
  ties_by_insertion,
  weights_truncated,
  points_left_behind,
  cap_from_old_count,
  points_in_a_row,
  newcomers_alike,
  command_numbers_reused,
  retry_applied_again,
  acknowledged_before_disk,
};

}  // namespace orrery::placement
