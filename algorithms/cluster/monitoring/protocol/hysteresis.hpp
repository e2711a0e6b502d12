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
};

/// The state of a node, and since when it has had it.
struct Condition {
  bool known = false;  ///< something was ever said about the node
  NodeState state = NodeState::unreachable;
  Monotonic since{};
  ORRERY_DESCRIBE_AS("NodeCondition", Condition, known, state, since);
};

}  // namespace orrery::monitoring
