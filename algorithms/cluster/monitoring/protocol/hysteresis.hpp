// Hysteresis: what begins at one threshold ends only below a lower one, so that a value that hovers at a threshold
// changes no state. Two ways in: the enter threshold at once, the soft one after a grace period (the kubelet's hard and
// soft eviction thresholds). And hold times: a state, once taken, lasts (its eviction-pressure-transition-period).
#pragma once

#include <cstdint>

#include "algorithms/cluster/monitoring/protocol/types.hpp"

namespace orrery::monitoring {

/// leave < soft <= enter.
struct Thresholds {
  Ratio soft{};
  Ratio enter{};
  Ratio leave{};
};

enum class Level : std::uint8_t { normal, soft, hard };

/// One metric of one node.
struct Gauge {
  Level level = Level::normal;
  bool above = false;  ///< the soft threshold, without a break since `since`
  Monotonic since{};
  ORRERY_DESCRIBE_AS("MetricGauge", Gauge, level, above, since);

  void note(Ratio value, Monotonic now, const Thresholds& at, Duration grace) {
    if (value >= at.soft && !above) since = now;
    above = value >= at.soft;
    if (value < at.leave)
      level = Level::normal;
    else if (value >= at.enter)
      level = Level::hard;
    else if (level == Level::normal && above && now - since >= grace)
      level = Level::soft;
  }
};

/// The state of a node, with its hold time: any state lasts at least `hold`, but a node whose reports cease is
/// unreachable at once.
struct Condition {
  bool known = false;  ///< something was ever said about the node
  NodeState state = NodeState::unreachable;
  Monotonic since{};
  ORRERY_DESCRIBE_AS("NodeCondition", Condition, known, state, since);

  /// Returns whether the state changes, or is known for the first time.
  bool propose(NodeState target, Monotonic now, Duration hold) {
    if (known && target == state) return false;
    if (known && target != NodeState::unreachable && now - since < hold) return false;
    known = true;
    state = target;
    since = now;
    return true;
  }
};

}  // namespace orrery::monitoring
