// The options as scenarios set them, and the checks of their values.
#include "algorithms/membership/protocol/heartbeat_options.hpp"

namespace orrery::membership {

[[gnu::cold]] std::span<const OptionSpec> heartbeat_option_specs() {
  using namespace std::chrono_literals;
  using O = HeartbeatOptions;
  static const std::vector<OptionSpec> specs{
      // Source: gms/FailureDetector.java. Its interval, threshold and window are the defaults here.
      option("preset", &O::preset,
             "use a product's defaults for options that are not set here. cassandra-4.0: the detector "
             "phi-cassandra with a `longest_interval` of 2s, so that outages do not lengthen its timeout")
          .cluster_wide()
          .preset("cassandra-4.0", {{"detector", std::string("phi-cassandra")}, {"longest_interval", Duration(2s)}}),
      option("detector", &O::detector, "the failure detector").local_to("servers"),
      option("interval", &O::interval,
             "how often a node sends a heartbeat to every other node, whose detectors know this value; at most 30 s")
          .local_to("servers")
          .sensible(50ms, 30s)
          .at_least(multiple_of(1, "round_trip")),
      option("timeout", &O::timeout, "a node is suspected after this long without a heartbeat")
          .local_to("servers")
          .needing("detector=timeout")
          .sensible(percent_of(150, "interval"), multiple_of(20, "interval")),
      option("margin", &O::margin, "the safety margin by which a heartbeat may be later than expected")
          .local_to("servers")
          .needing("detector=chen")
          .sensible(percent_of(10, "interval"), multiple_of(10, "interval")),
      option("threshold", &O::threshold, "the suspicion level (phi) at which a node is suspected")
          .local_to("servers")
          .needing("detector=phi-akka|phi-cassandra")
          .sensible(per_mille(1000), per_mille(16'000)),
      option("acceptable_pause", &O::acceptable_pause, "additional silence that is tolerated")
          .local_to("servers")
          .needing("detector=phi-akka")
          .sensible(percent_of(50, "interval"), multiple_of(10, "interval"))
          .or_zero(),
      option("min_deviation", &O::min_deviation, "the minimum standard deviation of the intervals between heartbeats")
          .local_to("servers")
          .needing("detector=phi-akka")
          .sensible(percent_of(1, "interval"), multiple_of(1, "interval")),
      option("longest_interval", &O::longest_interval,
             "longer intervals between heartbeats are not kept as samples; at most 1 "
             "min. Cassandra uses 2s: see `preset`")
          .local_to("servers")
          .needing("detector=phi-cassandra")
          .sensible(percent_of(150, "interval"), multiple_of(20, "interval"))
          .at_most(60s),
      option("window", &O::window,
             "the number of recent heartbeats from which the next "
             "arrival is estimated",
             1, 2000)
          .local_to("servers")
          .needing("detector=chen|phi-akka|phi-cassandra")
          .sensible(1, 2000),
      option("first_wait", &O::first_wait,
             "a node from which no heartbeat has ever arrived is suspected after this time")
          .local_to("servers")
          .sensible(percent_of(100, "interval"), multiple_of(30, "interval")),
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
