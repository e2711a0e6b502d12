// Runs and checks one seed of one scenario, which is the job of a campaign worker.
#pragma once

#include <cstdint>
#include <string>

#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "sim/search/strategy.hpp"
#include "tools/engine/executor/run_spec.hpp"
#include "tools/engine/executor/supervision.hpp"
#include "tools/engine/verdict/record.hpp"

namespace orrery::campaign {

/// The limits on the run of one seed.
struct SeedLimits {
  std::uint64_t events = 20'000'000;  ///< more events count as a hang
};

/// The plan for a seed within a campaign. What must happen in some run of the campaign is not required of each run, and
/// exercise questions cannot fail it. Throws scenario::BadScenario if the randomly chosen values contradict each other.
[[nodiscard]] sim::Plan campaign_plan(const scenario::Scenario& scenario, std::uint64_t seed);

/// The scenario whose run fails: the campaign's own, or the one that a search `found`, if that is not empty.
[[nodiscard]] scenario::Scenario failing_scenario(const scenario::Scenario& scenario, const std::string& found);

/// Runs a spec and checks it as `orrery run` does, except that an expected violation and expected reachability
/// properties need only occur in some seed of the campaign. A failing run is repeated to compute its failure signature.
/// `position` is the scenario's index, which is stored in the record.
[[nodiscard]] SeedRecord run_seed(const scenario::Scenario& scenario, std::uint64_t position,
                                  const tools::RunSpec& spec);

/// The signature of a violation that the second run did not repeat exactly. check_determinism() reports such a group.
inline constexpr const char* unrepeatable_signature = "the run differs when it is repeated";

/// The record of an attempt whose process died instead of answering.
[[nodiscard]] SeedRecord record_of_death(std::uint64_t position, const sim::Attempt& attempt,
                                         const tools::Death& death);

}  // namespace orrery::campaign
