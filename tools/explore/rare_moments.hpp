// Rare moments: where a run first reaches a *sometimes* claim. What seldom happens is seldom tried in all its orders.
#pragma once

#include <string>
#include <vector>

#include "sim/run/run.hpp"

namespace orrery::tools {

struct RareMoment {
  Duration at{};
  std::string claim;
};

struct RareMoments {
  std::vector<RareMoment> moments;  ///< in the order of time, before the run fails if it does
  sim::RunResult run;
};

/// Of the run of the plan's seed.
[[nodiscard]] RareMoments rare_moments_of(const sim::Plan& plan);

}  // namespace orrery::tools
