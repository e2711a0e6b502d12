// What any number of runs have measured of one statistic. Pools add up in any order, so one run, the `runs` of a
// scenario, a campaign and its merged shards all get their figures from here.
//
// A time that had not ended is a sample with its lower bound, so each figure is a lower bound too. The pool also knows
// how high each could still get.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>

#include "sim/measure/distribution.hpp"
#include "sim/measure/statistics.hpp"

namespace orrery::sim {

/// A sum in two parts, because the nanoseconds of a long campaign do not fit into 64 bits.
struct SampleSum {
  std::int64_t millions = 0;
  std::int64_t rest = 0;  ///< may exceed a million
};

/// The run with the highest `rank`, and of several the one with the lowest seed.
struct RankedRun {
  std::int64_t rank = std::numeric_limits<std::int64_t>::min();
  std::optional<std::uint64_t> seed{};  ///< nothing: there is no run, or its seed alone does not repeat it

  void join(const RankedRun& other);
};

struct Pool {
  Unit unit = Unit::count;
  std::uint64_t runs = 0;  ///< that have a sample
  Distribution samples{};
  Distribution unfinished{};       ///< those of the samples that are lower bounds
  Distribution upper_bounds{};     ///< one for each sample
  std::uint64_t open = 0;          ///< how many were in progress at the end, whether or not they are samples
  std::uint64_t not_begun = 0;     ///< likewise, how many were still queued
  SampleSum sum{};                 ///< never rounded
  std::uint64_t weight = 0;        ///< what the mean divides it by: the samples, or for a fraction its requests
  std::int64_t longest_ended = 0;  ///< of those that the unfinished samples can be compared with
  RankedRun most_open{};           ///< by its longest open time, or by how much its fraction could grow
  RankedRun highest{};             ///< by its own figure, if the pool is that of a limit
  RankedRun lowest{};              ///< likewise, negated
  bool is_rounded = false;

  void join(const Pool& other);

  /// Nothing if there is no sample, except for Summary::count.
  [[nodiscard]] std::optional<std::int64_t> figure(Summary summary) const;
  /// Whether something unfinished is overdue, so that the figures may be too low.
  [[nodiscard]] bool may_grow() const;
  /// The figure if everything unfinished turns out at its worst. May be `unbounded`. REQUIRES: may_grow().
  [[nodiscard]] std::int64_t upper_bound(Summary summary) const;
};

/// Of one run: what came at `after` or later.
[[nodiscard]] Pool pool_of(const Measurement& measurement, Duration after);
/// Of one run that has only this number.
[[nodiscard]] Pool pool_of(std::int64_t sample, Unit unit);

}  // namespace orrery::sim
