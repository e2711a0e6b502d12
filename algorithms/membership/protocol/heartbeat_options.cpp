// The one place where the options select a failure detector.
#include "algorithms/membership/protocol/heartbeat_options.hpp"

namespace orrery::membership {

namespace {

double number_of(Ratio ratio) { return static_cast<double>(ratio.parts_per_billion) / 1e9; }

/// Calls `use` with the detector that the options choose.
template <class Use>
auto with_detector(const HeartbeatOptions& options, Use&& use) {
  switch (options.detector) {
    case DetectorKind::chen:
      return use(ChenDetector{options.interval, options.margin, options.window});
    case DetectorKind::phi_akka:
      return use(AkkaDetector{number_of(options.threshold), options.interval, options.min_deviation,
                              options.acceptable_pause, options.window});
    case DetectorKind::phi_cassandra:
      return use(
          CassandraDetector{number_of(options.threshold), options.interval, options.longest_interval, options.window});
    case DetectorKind::timeout:
      break;
  }
  return use(TimeoutDetector{options.timeout});
}

}  // namespace

void HeartbeatOptions::hear(Arrivals& arrivals, std::uint64_t sequence, Monotonic now) const {
  with_detector(*this, [&](const auto& chosen) { chosen.hear(arrivals, sequence, now); });
}

Monotonic HeartbeatOptions::suspects_from(const Arrivals& heard) const {
  return with_detector(*this, [&](const auto& chosen) { return chosen.suspects_from(heard); });
}

HeartbeatOptions HeartbeatConfig::options_for(NodeId observer, NodeId sender) const {
  HeartbeatOptions result = options[observer.value];
  result.interval = options[sender.value].interval;
  return result;
}

Duration patience_most(const HeartbeatOptions& options) {
  return with_detector(options, [](const auto& detector) { return detector.patience_most(); });
}

}  // namespace orrery::membership
