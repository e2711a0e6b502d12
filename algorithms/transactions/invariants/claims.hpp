// The isolation invariants, checked on the clients' history by the same checker that handles recorded histories. The
// most recent transactions are checked whenever one ends, and all of them whenever their number has grown by an eighth.
#pragma once

#include <memory>
#include <span>

#include "algorithms/process/claim.hpp"

namespace orrery::transactions {

[[nodiscard]] std::span<const ClaimInfo> claim_infos();
[[nodiscard]] std::unique_ptr<Judge> make_judge();

}  // namespace orrery::transactions
