// Properties of sessions in a replicated lock service. They are checked from the messages between clients and servers
// and their timing, not from the session state that a client or a leader keeps.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>

#include "algorithms/locking/protocol/service/lock_options.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::locking {

/// In the order of session_claim_infos().
enum class SessionClaim : std::uint8_t { session_kept, session_ends, told_again, waits_alive };
inline constexpr std::size_t session_claim_count = static_cast<std::size_t>(SessionClaim::waits_alive) + 1;

[[nodiscard]] std::span<const ClaimInfo> session_claim_infos();
/// How long the session of a dead client can last after the faults.
[[nodiscard]] DeadlineTerms session_expiry_terms(const NodeConfigs<LockConfig>& configs, const ScenarioDelays& delays);
[[nodiscard]] std::unique_ptr<Judge> make_session_judge(std::shared_ptr<const NodeConfigs<LockConfig>> configs);

}  // namespace orrery::locking
