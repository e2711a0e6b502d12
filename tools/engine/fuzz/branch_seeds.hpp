// `fuzz --branch`: some passing seeds also run a branching search, whose failure counts as a failure of that seed.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/engine/fuzz/campaign.hpp"

namespace orrery::tools {

/// Makes the campaign search from each seed that is a multiple of `period`. Throws BadInput if that is not possible.
void branch_from_seeds(std::uint64_t period, const std::vector<scenario::Scenario>& scenarios,
                       campaign::CampaignLimits& limits);

}  // namespace orrery::tools
