// Composes Raft's checkers, one for each family of properties, and its reference model into one Judge.
#pragma once

#include <memory>
#include <span>

#include "algorithms/process/claim.hpp"
#include "algorithms/raft/claims.hpp"
#include "algorithms/raft/reference/referee.hpp"

namespace orrery::raft {

/// claim_infos(), then rule_infos().
[[nodiscard]] std::span<const ClaimInfo> claims_and_rules();

/// Checks each step against the invariants, then against the reference model. If both fail, see precedence.hpp.
/// REQUIRES: the servers run with `config`'s servers and founders.
[[nodiscard]] std::unique_ptr<Judge> make_judge(std::shared_ptr<const Config> config, Referee referee);

}  // namespace orrery::raft
