// The presets, and the options that they need. tests/system/presets.py compares them with the real products.
#include <span>
#include <string>

#include <doctest/doctest.h>

#include "tests/algorithms/failover/stories.hpp"

namespace failover_presets_test {

using namespace orrery;

namespace {

/// `fault` and `more` are members of the fault and of the file.
sim::RunResult run_fault(const std::string& options, const std::string& fault, const std::string& more) {
  const std::string text = fmt::format(
      R"({{"name": "story", "duration": "120s", "network": {{"latency": "1ms"}}, "system": {{"kind": "failover", {}}},)"
      R"( "workload": [{{"kind": "kv", "clients": 1, "think": "100ms"}}], "faults": [{{"at": "20.5s", {}}}], {}}})",
      options, fault, more);
  const System* const system = &failover::system();
  return sim::run(scenario::load("story.json", text, std::span(&system, 1)).front(), 1);
}

/// Empty if the run passes with an outage in this range.
std::string outage_outside(const std::string& range, const std::string& options, const std::string& fault) {
  const sim::RunResult result =
      run_fault(options, fault, fmt::format(R"("expect": {{"stats": {{"service.outage.max": "{}"}}}})", range));
  if (result.violation) return result.violation->claim;
  return result.as_expected ? "" : failover::test::actual(result, "stat service.outage.max");
}

constexpr const char* crash_for_good = R"("crash": "n1", "permanent": true)";

}  // namespace

TEST_CASE("Sentinel fails over one ping, down-after-milliseconds and one INFO period after the last reply") {
  CHECK(outage_outside("31s..32s", R"("preset": "redis-sentinel-7")", crash_for_good) == "");
  CHECK(outage_outside("2s..3s", R"("preset": "redis-sentinel-7", "dead_after": "2s")", crash_for_good) == "");
}

TEST_CASE("Patroni's lease expires while the failure is detected, not afterward") {
  CHECK(outage_outside("31s..33s", R"("preset": "patroni-3")", crash_for_good) == "");
  CHECK(outage_outside("51s..53s", R"("preset": "patroni-3", "lease_wait": "full")", crash_for_good) == "");
}

TEST_CASE("a coordinator waits for what remains of a lease that outlasts the detection") {
  const std::string options = R"("preset": "patroni-3", "lease": "60s")";
  const std::string cut = R"("cut": "n1<->[m1,m2,m3]", "permanent": true)";
  CHECK(outage_outside("60s..61s", options, crash_for_good) == "");
  CHECK(run_fault(options, cut, R"("expect": {"stats": {"failover.failovers": 1}})").as_expected);

  const sim::RunResult mutated =
      run_fault(options, cut, R"("mutants": ["failover.lease_wait_short"], "check": ["!defaults", "reference"])");
  REQUIRE(mutated.violation);
  CHECK(mutated.violation->claim == "failover.fences_first");
}

TEST_CASE("a coordinator waits for a whole lease if its voters' reports are lost") {
  const std::string drop = std::string(crash_for_good) + R"(}, {"drop": "LeaseLeft *->*", "permanent": true)";
  CHECK(outage_outside("51s..53s", R"("preset": "patroni-3")", drop) == "");
}

TEST_CASE("a primary that restarts before it is replaced resumes") {
  const std::string restart = R"("crash": "n1", "for": "5s")";
  CHECK(outage_outside("4.9s..5.5s", R"("preset": "redis-sentinel-7")", restart) == "");
  CHECK(outage_outside("31s..33s", R"("preset": "redis-sentinel-7", "resume_on_restart": false)", restart) == "");

  const std::string prefers_n2 = R"("per_node": {"n2": {"priority": 1}}, "expect": {"state": {"n1.role": "primary"}})";
  CHECK(run_fault(R"("preset": "patroni-3")", restart, prefers_n2).as_expected);
}

TEST_CASE("without suspect_after, dead_after must be longer than a heartbeat") {
  CHECK_THROWS_WITH((void)run_fault(R"("preset": "patroni-3", "dead_after": "5s")", crash_for_good, R"("seed": 1)"),
                    doctest::Contains("dead_after"));
}

}  // namespace failover_presets_test
