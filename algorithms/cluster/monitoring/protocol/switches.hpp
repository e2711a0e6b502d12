// The switches that turn on seeded bugs in the handlers. mutants/mutants.cpp describes each bug.
#pragma once

#include <cstdint>

namespace orrery::monitoring {

/// In the order of mutant_specs().
enum class Mutant : std::uint8_t {
  hold_forgotten,
  one_threshold,
  silence_stays_healthy,
  alarm_each_sample,
  penalty_kept,
  penalty_forgotten,
  average_overshoots,
  old_report_counts,
  degraded_is_enough,
  instant_cpu,
  old_word_stands,
  half_the_weight,
};

}  // namespace orrery::monitoring
