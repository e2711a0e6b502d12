// The run without faults that begins a campaign. If it fails, the test or its setup is at fault more often than
// not, and every seed would only report the same with faults in the way.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/engine/fuzz/campaign.hpp"

namespace orrery::tools {

/// The value of `--set` that turns a scenario into its baseline.
inline constexpr const char* without_faults_setting = "faults=[]";

struct Baseline {
  std::optional<scenario::Scenario> failing{};  ///< the first that fails without its faults
  bool ran_out_of_time = false;
};

/// Runs one seed of each scenario without its faults, for no longer than the campaign may take.
[[nodiscard]] Baseline run_baseline(const std::vector<scenario::Scenario>& scenarios, std::uint64_t seed,
                                    const campaign::CampaignLimits& limits);

}  // namespace orrery::tools
