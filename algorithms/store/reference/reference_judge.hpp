// The checker that compares every step of the store's nodes with the reference model. The model gets the same inputs as
// the node, so it knows a replica's contents only from messages and disks. The node's effects and observable state are
// then compared with the model's.
#pragma once

#include <memory>
#include <span>

#include "algorithms/process/claim.hpp"
#include "algorithms/store/protocol/options.hpp"

namespace orrery::store {

/// One for each reference::Rule, in order, followed by the reachability properties.
[[nodiscard]] std::span<const ClaimInfo> rule_infos();

/// `clients`: in index order, which determines each client's router.
[[nodiscard]] std::unique_ptr<Judge> make_reference_judge(std::shared_ptr<const Config> config,
                                                          std::span<const NodeId> clients);

}  // namespace orrery::store
