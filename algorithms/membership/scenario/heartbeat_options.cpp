// The options as scenarios set them, and the checks of their values.
#include "algorithms/membership/protocol/heartbeat_options.hpp"

namespace orrery::membership {

namespace {

/// Cassandra 4.0: gms/FailureDetector.java takes no interval for a sample that is longer than its first value, two
/// intervals of gossip (Gossiper.intervalInMillis); `phi_convict_threshold` is 8 (config/Config.java).
void take_preset(HeartbeatOptions& options, HeartbeatPreset preset) {
  if (preset == HeartbeatPreset::none) return;
  options.detector = DetectorKind::phi_cassandra;
  options.interval = std::chrono::seconds(1);
  options.threshold = Ratio{8'000'000'000};
  options.longest_interval = std::chrono::seconds(2);
  options.window = 1000;
}

}  // namespace

std::span<const OptionSpec> heartbeat_option_specs() {
  using O = HeartbeatOptions;
  static const std::vector<OptionSpec> specs{
      preset_option("preset", &O::preset,
                    "use a product's defaults for options that are not set here. cassandra-4.0: the detector "
                    "phi-cassandra with a `longest_interval` of 2s, so that outages do not lengthen its timeout",
                    take_preset),
      option("detector", &O::detector,
             "the failure detector; options that are marked with the names of other detectors are ignored"),
      option("interval", &O::interval, "how often a node sends a heartbeat to every other node; at most 30 s"),
      option("timeout", &O::timeout,
             "for the detector `timeout`: a node is suspected after this long without a heartbeat"),
      option("margin", &O::margin,
             "for the detector chen: the safety margin by which a heartbeat may be later than expected"),
      option("threshold", &O::threshold,
             "for the detectors phi-akka and phi-cassandra: the suspicion level (phi) at which a node is suspected"),
      option("acceptable_pause", &O::acceptable_pause,
             "for the detector phi-akka: additional silence that is tolerated"),
      option("min_deviation", &O::min_deviation,
             "for the detector phi-akka: the minimum standard deviation of the intervals between heartbeats"),
      option("longest_interval", &O::longest_interval,
             "for the detector phi-cassandra: longer intervals between heartbeats are not kept as samples; at most 1 "
             "min. Cassandra uses 2s: see `preset`"),
      option("window", &O::window,
             "for the detectors chen, phi-akka and phi-cassandra: the number of recent heartbeats from which the next "
             "arrival is estimated",
             1, 2000),
      option("first_wait", &O::first_wait,
             "a node from which no heartbeat has ever arrived is suspected after this time"),
  };
  return specs;
}

namespace {

/// phi accrual: what both forms of it ask of a threshold.
void check_threshold(const HeartbeatOptions& options) {
  if (options.threshold.parts_per_billion <= 0) throw OptionError("threshold", "expected more than 0");
  if (options.threshold.parts_per_billion > 100'000'000'000)
    throw OptionError("threshold",
                      "expected at most 100: that already means a probability of 10^-100 that a suspicion is wrong");
}

}  // namespace

// Only what the chosen detector looks at is checked: a swarm may set all of them and pick the detector.
void check_options(const HeartbeatOptions& options) {
  if (options.interval <= Duration(0)) throw OptionError("interval", "expected more than 0");
  if (2 * options.interval > longest_sample)
    throw OptionError("interval", "expected at most 30 s: detectors cap intervals at one minute");
  if (options.first_wait <= Duration(0)) throw OptionError("first_wait", "expected more than 0");
  switch (options.detector) {
    case DetectorKind::timeout:
      if (options.timeout <= options.interval)
        throw OptionError("timeout",
                          "expected more than the interval: every node would be suspected between heartbeats");
      break;
    case DetectorKind::chen:
      if (options.margin <= Duration(0)) throw OptionError("margin", "expected more than 0");
      break;
    case DetectorKind::phi_akka:
      check_threshold(options);
      if (options.acceptable_pause < Duration(0)) throw OptionError("acceptable_pause", "expected 0 or more");
      if (options.min_deviation <= Duration(0)) throw OptionError("min_deviation", "expected more than 0");
      if (options.min_deviation > longest_sample) throw OptionError("min_deviation", "expected at most 1 min");
      break;
    case DetectorKind::phi_cassandra:
      check_threshold(options);
      if (options.longest_interval <= options.interval)
        throw OptionError("longest_interval",
                          "expected more than the heartbeat interval: otherwise every interval would be discarded, and "
                          "the detector would have no samples");
      if (options.longest_interval > longest_sample)
        throw OptionError("longest_interval", "expected at most 1 min: detectors cap intervals at one minute");
      break;
  }
}

}  // namespace orrery::membership
