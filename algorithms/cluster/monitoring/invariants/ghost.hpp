// The ghost state of monitoring's claims: for each monitor and node what must be so, from the reports that came. Times
// are true time; a monitor's own clock may be a fiftieth off.
#pragma once

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "algorithms/cluster/monitoring/protocol/newest.hpp"
#include "algorithms/cluster/monitoring/protocol/types.hpp"

namespace orrery::monitoring {

/// The latest and the earliest that a clock which is a little off may measure this span.
[[nodiscard]] constexpr Duration at_latest(Duration span) { return span + span / 50 + std::chrono::milliseconds(10); }
[[nodiscard]] constexpr Duration at_earliest(Duration span) { return span - span / 50 - std::chrono::milliseconds(10); }

struct SeenMetric {
  Ratio least{};  ///< of the samples since the node's boot
  Ratio most{};
  double average = 0;                  ///< of the samples, as the weight has it; in parts per billion
  bool high = false;                   ///< its average reached the enter threshold, and has not been below leave since
  bool maybe_soft = false;             ///< likewise: it was above soft for about the grace period
  bool surely_soft = false;            ///< and for more than that by any clock
  std::optional<Duration> soft_since;  ///< without a break
  std::uint32_t streak = 0;            ///< samples in a row that are well above enter
};

/// The numbered messages that a node has accepted from one sender.
struct SeenSequence {
  std::vector<std::uint64_t> boots;  ///< of the sender, the current one last
  std::uint64_t number = 0;          ///< 0: none
  Monotonic at{};                    ///< by the receiver's clock

  /// Returns whether the message is newer. Boots have no order, so after a silence any other boot counts as newer.
  bool accept(std::uint64_t boot, std::uint64_t its_number, Monotonic now, Duration longest_silence) {
    const std::size_t kept = now - at > longest_silence ? 1 : Newest::remembered + 1;
    while (boots.size() > kept) boots.erase(boots.begin());
    if (std::ranges::count(boots, boot) == 0)
      boots.push_back(boot);
    else if (boot != boots.back() || its_number <= number)
      return false;
    number = its_number;
    at = now;
    return true;
  }
};

struct SeenNode {
  SeenSequence reports;
  std::uint64_t boot = 0;
  std::uint64_t sequence = 0;  ///< 0: it has not reported
  Duration heard{};
  std::array<SeenMetric, measured.size()> metrics{};
  bool known = false;
  NodeState state = NodeState::unreachable;
  Duration changed{};
  std::array<std::optional<Duration>, enum_names<Metric>.size()> alarms{};  ///< open since
  double penalty = 0;
  Duration penalty_at{};
  bool suppressed = false;
};

struct Ghost {
  std::vector<std::vector<SeenNode>> seen;  ///< by monitor, by slot
  bool begun = false;
};

}  // namespace orrery::monitoring
