// What transactions promise, judged from what their clients asked and were told, by the judge of recorded histories.
// Whenever one ends the latest are judged; all of them whenever their number has grown by an eighth.
#pragma once

#include <memory>
#include <span>

#include "algorithms/process/claim.hpp"

namespace orrery::transactions {

[[nodiscard]] std::span<const ClaimInfo> claim_infos();
[[nodiscard]] std::unique_ptr<Judge> make_judge();

}  // namespace orrery::transactions
