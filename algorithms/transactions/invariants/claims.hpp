// The isolation invariants, checked on the clients' history by the same checker that handles recorded histories. The
// most recent transactions are checked whenever one ends, and all of them whenever their number has grown by an eighth.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "algorithms/transactions/protocol/options.hpp"

namespace orrery::transactions {

[[nodiscard]] std::span<const ClaimInfo> claim_infos();
[[nodiscard]] std::unique_ptr<Judge> make_judge();

/// The properties of this isolation level and of the weaker ones, and the reachability properties.
[[nodiscard]] std::vector<std::string> promised_by(Isolation level);

}  // namespace orrery::transactions
