// What a cluster behind balancers promises. The judge reads the facts that balancers observe, the messages that come
// and go, and how operations ended; from these it keeps its own books, and holds the balancers' words against them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>

#include "algorithms/cluster/balancing/protocol/options.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::balancing {

/// In the order of claim_infos().
enum class Claim : std::uint8_t {
  healthy_first,
  panic_fails_open,
  active_counts,
  requests_conserved,
  wrr_exact,
  load_bounded,
  slow_start,
  ejected_share_capped,
  ejection_caused,
  ejection_timed,
  circuit_holds,
  retries_in_budget,
  left_alone,
  answer_passed_on,
  recovers,
  ejection,
  panic,
  circuit_open,
  retry_refused,
  came_back,
  queue_full,
  leaver_drained,
  commands_end,
  retries_allowed,
};
inline constexpr std::size_t claim_count = static_cast<std::size_t>(Claim::retries_allowed) + 1;

[[nodiscard]] std::span<const ClaimInfo> claim_infos();

/// Judges all of them.
[[nodiscard]] std::unique_ptr<Judge> make_judge(std::shared_ptr<const Config> config);

}  // namespace orrery::balancing
