// How long SWIM may take to converge, and the property that every join completes. A leave needs no property of its own:
// `swim.completeness` requires all members to learn of it.
#pragma once

#include <memory>
#include <span>

#include "algorithms/membership/protocol/swim_options.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::membership {

/// The waits until all members have the correct membership list.
[[nodiscard]] DeadlineTerms convergence_terms(const SwimConfig& config, const ScenarioDelays& delays);

[[nodiscard]] std::span<const ClaimInfo> join_claim_infos();
[[nodiscard]] std::unique_ptr<Judge> make_join_checker(std::shared_ptr<const SwimConfig> config);

}  // namespace orrery::membership
