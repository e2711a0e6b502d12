// Active health checks, judged: a backend goes down after so many failed checks in a row and comes up again after so
// many good ones. Two thresholds instead of one keep it from flapping.
#pragma once

#include <chrono>
#include <cstdint>

#include "algorithms/cluster/balancing/protocol/rules.hpp"
#include "algorithms/process/fields.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::balancing {

struct HealthOptions {
  bool checks = true;  ///< there are any
  Duration interval = std::chrono::seconds(1);
  Duration timeout = std::chrono::milliseconds(500);  ///< read it with time_limit()
  std::uint32_t unhealthy = 3;
  std::uint32_t healthy = 2;
  bool through_queue = false;  ///< a check waits its turn at the backend, and takes as long as a request
  bool wait_after_timeout = false;
  bool spread = false;  ///< backends are checked one after another, evenly over the interval
  bool first_decides = false;

  [[nodiscard]] Duration time_limit() const { return timeout == Duration::zero() ? interval : timeout; }
  /// The failed checks that a backend counts as having when its balancer boots.
  [[nodiscard]] std::uint32_t initial_failures() const { return first_decides ? unhealthy - 1 : 0; }
};

struct Health {
  bool up = true;
  std::uint32_t streak = 0;  ///< checks in a row that speak against `up`
  ORRERY_DESCRIBE_AS("BackendHealth", Health, up, streak);

  /// The outcome of one check. Returns whether `up` has changed.
  bool note(bool good, const HealthOptions& options, const Rules& rules = {}) {
    if (good == up) {
      streak = 0;
      return false;
    }
    if (++streak < rules.checks_to_change(up, options)) return false;
    up = good;
    streak = 0;
    return true;
  }
};

/// The weight of a backend that came back `since` ago: from `least` of its own weight up in proportion to time, whole
/// after `window`. REQUIRES: since >= 0; window up to 2^40 ns (18 minutes).
[[nodiscard]] constexpr std::uint32_t slow_start_weight(std::uint32_t weight, Duration since, Duration window,
                                                        Ratio least) {
  if (since >= window) return weight;
  const auto part = static_cast<std::uint64_t>(weight) * static_cast<std::uint64_t>(since.count()) /
                    static_cast<std::uint64_t>(window.count());
  const auto floor = static_cast<std::uint64_t>(weight) * static_cast<std::uint64_t>(least.parts_per_billion) /
                     std::uint64_t{1'000'000'000};
  const std::uint64_t greater = part > floor ? part : floor;
  return greater == 0 ? 1 : static_cast<std::uint32_t>(greater);
}

}  // namespace orrery::balancing
