// Penalties halve by a table of powers of two, in whole numbers.
#include "algorithms/cluster/monitoring/protocol/damping.hpp"

#include <algorithm>

#include "algorithms/process/ensure.hpp"
#include "algorithms/process/quantiles.hpp"

namespace orrery::monitoring {
namespace {

/// span / half_life in Q24, at most 63.
std::int64_t half_lives_q24(Duration span, Duration half_life) {
  ENSURE(span >= Duration(0) && half_life > Duration(0));
  for (; half_life.count() >= std::int64_t{1} << 38U; half_life /= 2) span /= 2;  // or the shift overflows
  const std::int64_t whole = std::min<std::int64_t>(span / half_life, 62);
  return (whole << 24U) + ((span % half_life).count() << 24U) / half_life.count();
}

}  // namespace

Penalty decayed(Penalty penalty, Duration elapsed, Duration half_life) {
  return times_power_of_two(penalty, -half_lives_q24(elapsed, half_life));
}

Penalty ceiling_of(const DampingOptions& options) {
  return times_power_of_two(options.reuse * whole_penalty, half_lives_q24(options.longest, options.half_life));
}

void Damping::decay(Monotonic now, const DampingOptions& options) {
  penalty = decayed(penalty, now - at, options.half_life);
  at = now;
}

bool Damping::flap(Monotonic now, const DampingOptions& options) {
  if (options.suppress == 0) return false;
  decay(now, options);
  penalty = std::min(penalty + options.penalty * whole_penalty, ceiling_of(options));
  if (suppressed || penalty <= options.suppress * whole_penalty) return false;
  suppressed = true;
  since = now;
  return true;
}

}  // namespace orrery::monitoring
