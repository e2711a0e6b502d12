// What is claimed of backends that measure themselves, and of balancers that listen to a monitor. The judge follows the
// faces of backends and the words that reach balancers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>

#include "algorithms/cluster/balancing/protocol/options.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::balancing {

/// In the order of metrics_claim_infos().
enum class MetricsClaim : std::uint8_t { metrics_true, word_heeded, drained, word_expired, restarted };
inline constexpr std::size_t metrics_claim_count = static_cast<std::size_t>(MetricsClaim::restarted) + 1;

[[nodiscard]] std::span<const ClaimInfo> metrics_claim_infos();

/// Judges all of them.
[[nodiscard]] std::unique_ptr<Judge> make_metrics_judge(std::shared_ptr<const Config> config);

}  // namespace orrery::balancing
