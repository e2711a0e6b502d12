// Heartbeats, as short runs: what a clock that is set back does to lives, and from when on a silence must be found.
#include <fstream>
#include <iterator>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/membership/protocol/heartbeat_options.hpp"
#include "tests/algorithms/membership/stories.hpp"

namespace membership_heartbeats_test {

using namespace orrery;
using namespace orrery::membership::test;

namespace {

sim::Plan heartbeat_story(const std::string& system, const std::string& more) {
  const std::string text =
      R"({"name": "story", "luck": "quiet", "duration": "300s", "calm": "0s", "network": {"latency": "1ms"},
      "check": ["heartbeats"], "system": {"kind": "heartbeats", "nodes": 3, )" +
      system + "}, " + more + "}";
  return scenario::load("story.json", text, catalog()).front();
}

}  // namespace

TEST_CASE("each node sends each other a heartbeat in each interval") {
  const auto result = sim::run(heartbeat_story(R"("detector": "timeout", "interval": "1s")", R"("faults": [])"), 1);
  CHECK(result.statistics.at("messages.delivered") == 300 * 3 * 2);
}

TEST_CASE("who is heard again is counted among the trusted again") {
  const auto result = sim::run(heartbeat_story(R"("detector": "timeout", "interval": "1s")",
                                               R"("faults": [{"at": "50s", "crash": "n2", "for": "60s"}],
                                                  "expect": {"state": {"n1.suspects": 0, "n1.trusted": 2}})"),
                               1);
  CHECK(result.as_expected);
}

TEST_CASE("a new life is heard though the wall clock was set back") {
  const auto result = sim::run(heartbeat_story(R"("detector": "timeout")",
                                               R"("faults": [{"at": "5s", "clock_jump": "n2", "by": "-1h"},
                                                             {"at": "6s", "crash": "n2", "for": "30s"}])"),
                               1);
  CHECK(end_of_members(result) == "pass");
  CHECK(reached(result, "heartbeats.trusted_again"));
  CHECK(checks_of(result, "heartbeats.completeness") == 2);
}

TEST_CASE("whether a silence was long enough depends on the detector") {
  // Silence is borne for 3 s, and for 12 ln 10 * 5 s = 138 s; but it takes 10 s for who was never heard, and a
  // heartbeat may be 15 s on its way.
  const auto judged = [](const std::string& system, const std::string& down) {
    const auto result =
        sim::run(heartbeat_story(system, R"("faults": [{"at": "50s", "crash": "n2", "for": ")" + down + R"("}])"), 1);
    CHECK(end_of_members(result) == "pass");
    return checks_of(result, "heartbeats.completeness") == 2;
  };
  const std::string timeout = R"("detector": "timeout", "timeout": "3s")";
  CHECK(!judged(timeout, "24s"));
  CHECK(judged(timeout, "26s"));
  CHECK(!judged(timeout + R"(, "first_wait": "60s")", "70s"));
  CHECK(judged(timeout + R"(, "first_wait": "60s")", "76s"));
  const std::string cassandra = R"("detector": "phi-cassandra", "threshold": 12, "longest_interval": "5s")";
  CHECK(!judged(cassandra, "150s"));
  CHECK(judged(cassandra, "160s"));
  const std::string akka = R"("detector": "phi-akka", "threshold": 5, "acceptable_pause": "1s")";
  CHECK(!judged(akka, "100s"));
  CHECK(judged(akka, "180s"));
}

TEST_CASE("Cassandra does not grow patient by an outage; the plain detector does, as its longest interval lets it") {
  std::ifstream in("tests/data/products/cassandra-outage.json");
  const std::string text{std::istreambuf_iterator<char>(in), {}};
  const auto plans = scenario::load("cassandra-outage.json", text, catalog());
  REQUIRE(plans.size() == 2);
  for (const sim::Plan& plan : plans) {
    CAPTURE(plan.variant);
    CHECK(sim::run(plan, 1).as_expected);
  }
}

}  // namespace membership_heartbeats_test
