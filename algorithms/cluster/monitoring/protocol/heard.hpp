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
  bool note(const Standing& standing, Monotonic now) {
    if (!newest.note(standing.boot, standing.number)) return false;
    at = now;
    const bool changes = out != standing.out;
    out = standing.out;
    return changes;
  }
  /// A word that is older than `most` goes. Returns whether `out` changes.
  bool expire(Monotonic now, Duration most) {
    if (!out || now - at <= most) return false;
    out = false;
    return true;
  }
};

}  // namespace orrery::monitoring
