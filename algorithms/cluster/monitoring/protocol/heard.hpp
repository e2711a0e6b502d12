// What a balancer has heard from a monitor of one node. An old word is no word: when the monitor is dead, nobody stays
// out for what it once said, and the balancer is left to what it knows itself.
#pragma once

#include <cstdint>

#include "algorithms/cluster/monitoring/protocol/messages.hpp"
#include "algorithms/cluster/monitoring/protocol/newest.hpp"

namespace orrery::monitoring {

struct Heard {
  Newest newest;
  Monotonic at{};
  bool out = false;
  ORRERY_DESCRIBE_AS("HeardStanding", Heard, newest, at, out);

  /// Returns whether `out` changes.
  bool note(const Standing& standing, Monotonic now, Duration longest_silence) {
    if (now - at > longest_silence) newest.forget_other_boots();
    if (!newest.note(standing.boot, standing.number)) return false;
    at = now;
    const bool changes = out != standing.out;
    out = standing.out;
    return changes;
  }
};

}  // namespace orrery::monitoring
