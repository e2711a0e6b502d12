// How long a change of the ring may take, and the property that every accepted operator command completes.
#pragma once

#include <memory>
#include <span>

#include "algorithms/process/claim.hpp"
#include "algorithms/store/protocol/options.hpp"

namespace orrery::store {

/// The waits until a failure is detected, its handoff has ended, and all nodes know the new ring.
[[nodiscard]] DeadlineTerms ring_change_terms(const Config& config, const ScenarioDelays& delays);

[[nodiscard]] std::span<const ClaimInfo> command_claim_infos();
[[nodiscard]] std::unique_ptr<Judge> make_command_checker(std::shared_ptr<const Config> config);

}  // namespace orrery::store
