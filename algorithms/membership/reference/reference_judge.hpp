// Checks every step of SWIM members and heartbeat nodes against their reference models. A model receives only what the
// runtime passed to the node. The node's effects, facts and observable state are only compared with it.
#pragma once

#include <memory>
#include <span>

#include "algorithms/membership/protocol/heartbeat_options.hpp"
#include "algorithms/membership/protocol/swim_options.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::membership {

/// One for each reference::Rule, in order, followed by the reachability properties.
[[nodiscard]] std::span<const ClaimInfo> swim_rule_infos();
[[nodiscard]] std::unique_ptr<Judge> make_swim_reference_judge(std::shared_ptr<const SwimConfig> config);

/// The same for heartbeat_reference::Rule.
[[nodiscard]] std::span<const ClaimInfo> heartbeat_rule_infos();
[[nodiscard]] std::unique_ptr<Judge> make_heartbeat_reference_judge(std::shared_ptr<const HeartbeatConfig> config);

}  // namespace orrery::membership
