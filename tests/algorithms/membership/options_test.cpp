// What options may be: each bound is named by the error that a scenario gets; what the chosen detector does not look at
// is not looked at.
#include <chrono>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/membership/protocol/heartbeat_options.hpp"
#include "algorithms/membership/protocol/swim_options.hpp"

namespace membership_options_test {

using namespace orrery;
using namespace orrery::membership;
using namespace std::chrono_literals;

namespace {

/// The option that the error names; empty: there is none.
template <class Options>
std::string refused(const Options& options) {
  try {
    check_options(options);
  } catch (const OptionError& error) {
    return error.option();
  }
  return {};
}

}  // namespace

TEST_CASE("heartbeats come every 30 s at least: detectors take no interval for longer than a minute") {
  HeartbeatOptions options;
  options.timeout = 10min;
  options.interval = 30s;
  CHECK(refused(options).empty());
  options.interval = 31s;
  CHECK(refused(options) == "interval");
}

TEST_CASE("only what the chosen detector looks at is checked") {
  HeartbeatOptions options;
  options.interval = 5s;  // more than the standard time-out
  CHECK(refused(options) == "timeout");
  options.detector = DetectorKind::chen;
  CHECK(refused(options).empty());
  options.margin = 0s;
  CHECK(refused(options) == "margin");
  options.detector = DetectorKind::phi_akka;
  CHECK(refused(options).empty());
  options.min_deviation = 0s;
  options.longest_interval = 4s;
  CHECK(refused(options) == "min_deviation");
  options.detector = DetectorKind::phi_cassandra;
  CHECK(refused(options) == "longest_interval");
  options.longest_interval = 61s;
  CHECK(refused(options) == "longest_interval");
  options.longest_interval = 6s;
  CHECK(refused(options).empty());
  options.threshold = {};
  CHECK(refused(options) == "threshold");
}

TEST_CASE("members must try again whom they have lost, and helpers must be in time") {
  SwimOptions options;
  CHECK(refused(options).empty());
  options.reconnect = 0s;
  CHECK(refused(options) == "reconnect");
  options.reconnect = 1s;
  options.ping_timeout = 600ms;
  CHECK(refused(options).empty());
  options.local_health = true;
  CHECK(refused(options).empty());  // as in memberlist's settings for a WAN
  options.ping_timeout = 1s;
  CHECK(refused(options) == "ping_timeout");
}

TEST_CASE("a preset takes Cassandra's own values, and what is given besides is kept") {
  const auto specs = heartbeat_option_specs();
  CHECK(read_options<HeartbeatOptions>(specs, {}).longest_interval == 20s);
  const auto cassandra = read_options<HeartbeatOptions>(
      specs, {{"preset", std::string("cassandra-4.0")}, {"interval", OptionValue(Duration(500ms))}});
  CHECK(cassandra.detector == DetectorKind::phi_cassandra);
  CHECK(cassandra.longest_interval == 2s);
  CHECK(cassandra.threshold == Ratio{8'000'000'000});
  CHECK(cassandra.interval == 500ms);
}

}  // namespace membership_options_test
