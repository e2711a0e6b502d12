// SWIM's timeouts, which depend on the size of the cluster.
#include "algorithms/membership/protocol/swim_options.hpp"

#include <algorithm>

#include "algorithms/membership/protocol/timers.hpp"

namespace orrery::membership {

bool SwimConfig::is_founder(NodeId node) const {
  return std::find(founders.begin(), founders.end(), node) != founders.end();
}

Duration SwimOptions::suspicion_min_of(std::uint32_t members) const {
  if (suspicion > Duration(0)) return suspicion;
  return suspicion_min(suspicion_mult, members, period);
}

Duration SwimOptions::suspicion_max_of(std::uint32_t members) const {
  return suspicion_min_of(members) * (dynamic_suspicion ? suspicion_max_mult : 1U);
}

std::uint32_t SwimOptions::confirmations_expected(std::uint32_t members) const {
  const std::uint32_t expected = suspicion_mult > 2 ? suspicion_mult - 2 : 0;
  return members < expected + 2 ? 0 : expected;
}

}  // namespace orrery::membership
