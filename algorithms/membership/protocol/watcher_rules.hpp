// The decisions that a heartbeat failure detector's correctness depends on, each with its reason. Rules are virtual
// only so that a test can replace one with a bug.
#pragma once

#include <algorithm>
#include <cstdint>
#include <tuple>

#include "algorithms/membership/protocol/watcher.hpp"

namespace orrery::membership {

class WatcherRules {
 public:
  virtual ~WatcherRules() = default;

  /// A heartbeat waits until its generation number is on disk. Otherwise a restart could reuse that number.
  [[nodiscard]] virtual Lsn record_to_await(const Context& context) const { return context.appended(); }
  /// Chen's detector expects a fixed schedule, so delays must not accumulate.
  [[nodiscard]] virtual Duration time_to_next_beat(const WatcherState& state, Duration interval, Monotonic now) const {
    return std::max(Duration(0), state.first + interval * static_cast<std::int64_t>(state.sequence) - now);
  }
  /// A duplicate or an overtaken heartbeat does not show that its sender is still alive.
  [[nodiscard]] virtual bool is_fresh(const Peer& peer, const Heartbeat& heartbeat) const {
    return std::tie(heartbeat.generation, heartbeat.sequence) > std::tie(peer.generation, peer.arrivals.sequence);
  }
  /// Only the detector adds samples, because it leaves out outages. Returns whether the silence became a sample, which
  /// it never does with Chen's detector: that one samples delays.
  virtual bool record_arrival(const HeartbeatOptions& options, Peer& peer, std::uint64_t sequence,
                              Monotonic now) const {
    const std::int64_t before = peer.arrivals.window.sum;
    options.hear(peer.arrivals, sequence, now);
    return options.detector != DetectorKind::chen && peer.arrivals.window.sum != before;
  }
  /// Any suspicion may be wrong, so a fresh heartbeat ends it.
  [[nodiscard]] virtual bool ends_suspicion(const Peer& sender) const { return sender.suspected; }
  /// Every peer that is not suspected yet is monitored. max(): there is none.
  [[nodiscard]] virtual Monotonic next_timeout(const WatcherState& state) const {
    Monotonic next = Monotonic::max();
    for (const Peer& peer : state.peers)
      if (!peer.suspected) next = std::min(next, peer.suspect_from);
    return next;
  }
};

}  // namespace orrery::membership
