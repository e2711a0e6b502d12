// These figures are only reported, so floating point cannot reach a run from here.
#include "tools/engine/verdict/confidence.hpp"

#include <cmath>

namespace orrery::tools {

FailureRate trusted_rate(FailureRate rate, std::uint64_t seed) {
  constexpr std::uint64_t chosen_seeds_max = 20;
  const bool may_be_chosen = rate.failed == rate.seeds && rate.seeds < chosen_seeds_max && seed > rate.seeds;
  return may_be_chosen ? FailureRate() : rate;
}

std::uint64_t seeds_to_confirm_fix(FailureRate rate, std::uint64_t confidence_percent) {
  constexpr std::uint64_t seeds_min = 30;
  constexpr std::uint64_t seeds_max = 100'000'000;
  constexpr double assumed_rate = 0.01;
  constexpr double rounding = 1e-12;
  const double accepted = static_cast<double>(100 - confidence_percent) / 100 + rounding;
  std::uint64_t seeds = 0;
  for (double by_chance = 1; seeds < seeds_min || (by_chance > accepted && seeds < seeds_max);) {
    ++seeds;
    by_chance *= 1 - (rate.failed == 0 ? assumed_rate
                                       : static_cast<double>(rate.failed) / static_cast<double>(rate.seeds + seeds));
  }
  return seeds;
}

double rate_ruled_out(std::uint64_t passing_seeds) {
  return passing_seeds == 0 ? 1.0 : 1.0 - std::pow(0.05, 1.0 / static_cast<double>(passing_seeds));
}

}  // namespace orrery::tools
