// SWIM's timeouts and retransmission counts, which depend on the size of the cluster.
#include "algorithms/membership/protocol/swim_options.hpp"

#include <algorithm>

#include "algorithms/membership/protocol/timers.hpp"

namespace orrery::membership {

bool SwimConfig::is_founder(NodeId node) const {
  return std::find(founders.begin(), founders.end(), node) != founders.end();
}

Duration SwimConfig::suspicion_min_of(std::uint32_t members) const {
  if (options.suspicion > Duration(0)) return options.suspicion;
  return suspicion_min(options.suspicion_mult, members, options.period);
}

Duration SwimConfig::suspicion_max_of(std::uint32_t members) const {
  return suspicion_min_of(members) * (options.dynamic_suspicion ? options.suspicion_max_mult : 1U);
}

std::uint32_t SwimConfig::confirmations_expected(std::uint32_t members) const {
  const std::uint32_t expected = options.suspicion_mult > 2 ? options.suspicion_mult - 2 : 0;
  return members < expected + 2 ? 0 : expected;
}

std::uint32_t SwimConfig::retellings_of(std::uint32_t members) const {
  if (mutants.on(SwimMutant::news_told_once)) return 1;
  if (options.retransmit_mult > 0) return std::max(memberlist_retransmits(options.retransmit_mult, members), 1U);
  return retellings(options.lambda, members);
}

}  // namespace orrery::membership
