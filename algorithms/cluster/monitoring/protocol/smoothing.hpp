// Smoothing: an exponentially weighted moving average, so that one odd sample changes no state. In whole numbers,
// rounded towards the value before: it never leaves the range of its samples.
#pragma once

#include <cstdint>

#include "algorithms/process/fields.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::monitoring {

/// The average is this far from the last to the next sample. In millionths, so that no product overflows for ratios
/// up to 10^6. REQUIRES: 0 < weight <= 1.
[[nodiscard]] constexpr Ratio smoothed(Ratio average, Ratio sample, Ratio weight) {
  const std::int64_t difference = (sample.parts_per_billion - average.parts_per_billion) / 1000;
  if (weight.parts_per_billion == 1'000'000'000) return sample;
  return {average.parts_per_billion + difference * (weight.parts_per_billion / 1000) / 1'000'000 * 1000};
}

struct Average {
  bool begun = false;
  Ratio value{};
  Ratio step{};  ///< its last change, for a rule that follows trends
  ORRERY_DESCRIBE_AS("MetricAverage", Average, begun, value, step);
};

}  // namespace orrery::monitoring
