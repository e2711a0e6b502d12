// The statistics behind every confidence figure, so that `fuzz` promises the number of seeds that `recheck` then runs.
#pragma once

#include <cstdint>

namespace orrery::tools {

/// A campaign saw the failure in `failed` of `seeds` seeds. Both are 0 if that is unknown.
struct FailureRate {
  std::uint64_t failed = 0;
  std::uint64_t seeds = 0;
  bool checked_in_passes = false;  ///< other seeds evaluated the property too; some assertions print only when false
};

/// The rate, or none if it says nothing: a few seeds that all fail, and are not the first ones, were probably chosen
/// because they fail. `seed` is one of them.
[[nodiscard]] FailureRate trusted_rate(FailureRate rate, std::uint64_t seed);

/// How many seeds must pass. If the bug failed as often as before, then the failures that were seen could have been
/// anywhere among the old and the new seeds. This is the number at which it becomes too unlikely that all of them were
/// among the old ones (Fisher's exact test). Without a rate, it rules out a failure in 1% of the seeds. It is at least
/// 30, because an edit can make a frequent failure much rarer.
[[nodiscard]] std::uint64_t seeds_to_confirm_fix(FailureRate rate, std::uint64_t confidence_percent);

/// For a bug that showed in none of these seeds: the highest failure rate that it can have, with 95% confidence.
[[nodiscard]] double rate_ruled_out(std::uint64_t passing_seeds);

}  // namespace orrery::tools
