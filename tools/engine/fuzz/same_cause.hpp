// One bug often violates several properties, and which is violated first depends on the seed. Failures of two
// properties are taken to have the same cause if one soon follows the other more often than chance would explain.
#pragma once

#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/engine/fuzz/campaign.hpp"
#include "tools/engine/verdict/report.hpp"

namespace orrery::campaign {

/// The probability that an event of probability `p` occurs at least `least` times in `tries` trials.
[[nodiscard]] double chance_of_at_least(unsigned least, unsigned tries, double p);

/// Merges the groups whose failures have the same cause. The most frequent group keeps its id and its example seed. To
/// decide, some runs of each group are repeated in separate processes with the violated property turned off.
void join_same_cause(const std::vector<scenario::Scenario>& scenarios, const CampaignLimits& limits, Report& report);

}  // namespace orrery::campaign
