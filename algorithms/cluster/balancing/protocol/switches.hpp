// The switches that turn on seeded bugs in the handlers. mutants/mutants.cpp describes each bug.
#pragma once

#include <cstdint>

namespace orrery::balancing {

/// In the order of mutant_specs().
enum class Mutant : std::uint8_t {
  wrr_total_kept,
  active_kept_on_error,
  ejects_everybody,
  ejected_still_picked,
  retries_unbounded,
  silence_is_health,
  late_check_counts,
  one_good_check,
  slow_start_ignored,
  panic_ignored,
  circuit_ignored,
  bound_ignored,
  answers_twice,
  refusal_leaks_server,
  errors_outlive_ejection,
  ejection_cut_short,
  identity_lost,
  refusal_is_final,
  answers_in_order,
  check_of_any_round,
  leaver_in_panic,
  leaver_cut_off,
};

}  // namespace orrery::balancing
