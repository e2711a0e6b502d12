// What a monitor promises. The judge reads the reports that reach a monitor and what the monitor says of them; it keeps
// its own extremes, latches and penalties from these, and shares no rule with the monitor.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>

#include "algorithms/cluster/monitoring/protocol/options.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::monitoring {

/// In the order of claim_infos().
enum class Claim : std::uint8_t {
  hold_time,
  hysteresis,
  stale_never_healthy,
  smoothed_within,
  newest_report,
  alarm_once,
  damped,
  monitor_sees,
  seen_degraded,
  seen_pressure,
  seen_unreachable,
  seen_recovered,
  suppression,
  reuse,
  report_overtaken,
};
inline constexpr std::size_t claim_count = static_cast<std::size_t>(Claim::report_overtaken) + 1;

[[nodiscard]] std::span<const ClaimInfo> claim_infos();

/// Judges all of them.
[[nodiscard]] std::unique_ptr<Judge> make_judge(std::shared_ptr<const Config> config);

}  // namespace orrery::monitoring
