// `fuzz --explore`: model-checks each passing seed from the points where it first reaches a reachability property. A
// violation found there counts as a failure of that seed.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/engine/fuzz/campaign.hpp"

namespace orrery::tools {

/// Makes the campaign explore this many states from each starting point. Throws BadInput if that is not possible.
void look_from_rare_moments(std::uint64_t states, const std::vector<scenario::Scenario>& scenarios,
                            campaign::CampaignLimits& limits);

}  // namespace orrery::tools
