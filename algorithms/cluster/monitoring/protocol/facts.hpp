// What nodes measured, and what monitors made of it.
#pragma once

#include <cstdint>

#include "algorithms/cluster/monitoring/protocol/types.hpp"
#include "algorithms/process/message.hpp"

namespace orrery::monitoring {

/// A node has measured itself.
struct Sampled {
  NodeId node{};
  Ratio cpu{};
  Ratio memory{};
  Ratio disk{};
  std::uint64_t queue = 0;
  ORRERY_DESCRIBE(Sampled, node, cpu, memory, disk, queue);
};
/// A monitor has taken a report: its averages now.
struct Smoothed {
  NodeId node{};
  std::uint64_t boot = 0;
  std::uint64_t sequence = 0;
  Sample average;
  ORRERY_DESCRIBE(Smoothed, node, boot, sequence, average);
};
struct StateChanged {
  NodeId node{};
  NodeState state{};
  bool first = false;  ///< nothing was known of it before
  Metric cause{};      ///< what holds it in this state; healthy: what held it in the one before
  ORRERY_DESCRIBE(StateChanged, node, state, first, cause);
};
struct AlarmOpened {
  NodeId node{};
  Metric metric{};
  ORRERY_DESCRIBE(AlarmOpened, node, metric);
};
struct AlarmClosed {
  NodeId node{};
  Metric metric{};
  Duration took{};  ///< it was open
  ORRERY_DESCRIBE(AlarmClosed, node, metric, took);
};
/// It flaps: it is left out whatever its state.
struct Suppressed {
  NodeId node{};
  std::uint64_t penalty = 0;
  ORRERY_DESCRIBE(Suppressed, node, penalty);
};
struct Reused {
  NodeId node{};
  std::uint64_t penalty = 0;
  Duration took{};  ///< it was suppressed
  ORRERY_DESCRIBE(Reused, node, penalty, took);
};
/// Its last report is too old to say anything.
struct Stale {
  NodeId node{};
  Duration age{};
  ORRERY_DESCRIBE(Stale, node, age);
};
/// A node starts again, with nothing that it held.
struct Restarted {
  bool ordered = false;    ///< by its monitor; else its memory was at its limit
  std::uint64_t lost = 0;  ///< requests that it held
  ORRERY_DESCRIBE(Restarted, ordered, lost);
};

}  // namespace orrery::monitoring
