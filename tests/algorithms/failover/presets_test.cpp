// The presets, and the options that they need. tests/system/presets.py compares them with the real products.
#include <cstdint>
#include <span>
#include <string>

#include <doctest/doctest.h>

#include "tests/algorithms/failover/stories.hpp"
#include "tests/support/swarm.hpp"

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
constexpr const char* sentinel_5s = R"("preset": "redis-sentinel-7", "dead_after": "6s")";

/// A permanent crash of the primary, and another fault.
std::string crash_and(const std::string& fault) { return fmt::format("{}}}, {{{}", crash_for_good, fault); }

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
  const std::string drop = crash_and(R"("drop": "LeaseLeft *->*", "permanent": true)");
  CHECK(outage_outside("51s..53s", R"("preset": "patroni-3")", drop) == "");
}

TEST_CASE("a primary that restarts before it is replaced resumes") {
  const std::string restart = R"("crash": "n1", "for": "5s")";
  CHECK(outage_outside("4.9s..5.5s", R"("preset": "redis-sentinel-7")", restart) == "");
  CHECK(outage_outside("31s..33s", R"("preset": "redis-sentinel-7", "resume_on_restart": false)", restart) == "");

  const std::string prefers_n2 = R"("per_node": {"n2": {"priority": 1}}, "expect": {"state": {"n1.role": "primary"}})";
  CHECK(run_fault(R"("preset": "patroni-3")", restart, prefers_n2).as_expected);
}

TEST_CASE("a kill starts Sentinel's timeout at once, and spares Patroni its wait for the REST API") {
  const std::string kill = R"("crash": "n1", "lose": "nothing", "permanent": true)";
  CHECK(outage_outside("6.5s..7s", sentinel_5s, crash_for_good) == "");
  CHECK(outage_outside("6s..6.5s", sentinel_5s, kill) == "");
  CHECK(outage_outside("29s..30.5s", R"("preset": "patroni-3")", kill) == "");
}

TEST_CASE("after a split vote, a Sentinel waits for twice failover-timeout") {
  const sim::Plan plan = swarm::load("tests/data/failover/sentinel-split-vote.json").plan;
  for (const std::uint64_t seed : {1U, 2U, 3U}) CHECK(sim::run(plan, seed).as_expected);
}

TEST_CASE("a primary that returns after a failed election serves at once") {
  const std::string faults = R"("crash": "n1", "for": "30s"}, {"drop": "AskVote", "until": "45s")";
  CHECK(outage_outside("30s..30.5s", sentinel_5s, faults) == "");
}

TEST_CASE("a Sentinel asks again for a vote that was lost") {
  CHECK(outage_outside("8s..10s", sentinel_5s, crash_and(R"("drop": "CoordinatorVote", "until": "27.5s")")) == "");
}

TEST_CASE("a Sentinel does not wait after a completed failover, or after its own restart") {
  const std::string coordinator_too =
      R"("when": "fact Elected", "after": "5s", "crash": "trigger", "permanent": true},)"
      R"( {"at": "40.5s", "crash": "primary", "for": "30s")";
  CHECK(outage_outside("6s..8s", sentinel_5s, crash_and(coordinator_too)) == "");
  const std::string restarted = R"("at": "35s", "crash": "monitors", "for": "1s"},)"
                                R"( {"at": "40.5s", "crash": "primary", "for": "30s")";
  CHECK(outage_outside("6s..8s", sentinel_5s, crash_and(restarted)) == "");
}

TEST_CASE("a pause of more than 2 s, or a jump of the clock, puts a Sentinel into TILT mode for 30 s") {
  CHECK(outage_outside("6s..8s", sentinel_5s, crash_and(R"("at": "19s", "pause": "[m2,m3]", "for": "1500ms")")) == "");
  CHECK(outage_outside("31s..32s", sentinel_5s, crash_and(R"("at": "17s", "pause": "[m2,m3]", "for": "3500ms")")) ==
        "");
  CHECK(outage_outside("30s..32s", sentinel_5s, crash_and(R"("at": "20s", "clock_jump": "[m2,m3]", "by": "-5s")")) ==
        "");
}

TEST_CASE("Patroni retries a renewal, so its primary survives a short outage of etcd and returns after a long one") {
  const std::string options = R"("preset": "patroni-3", "heartbeat": "7s", "lease": "13s")";
  CHECK(outage_outside("< 50ms", options, R"("crash": "monitors", "for": "3s")") == "");
  CHECK(outage_outside("16s..17.5s", options, R"("crash": "monitors", "for": "23s")") == "");
}

TEST_CASE("the reference model and the invariants allow what the presets do") {
  const scenario::Scenario presets = swarm::load("tests/algorithms/failover/preset-swarm.json");
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    CHECK_FALSE(sim::run(scenario::plan_of(presets, seed), seed).violation);
  }
}

TEST_CASE("failovers are promotions, and detection is counted from the fault") {
  for (const std::string name : {"no-candidate", "patroni-detection"}) {
    CAPTURE(name);
    const sim::Plan plan = swarm::load("tests/data/failover/" + name + ".json").plan;
    CHECK(sim::run(plan, plan.seed).as_expected);
  }
}

TEST_CASE("a primary that restarts before the timeout is neither detected nor a false alarm") {
  const sim::RunResult result = run_fault(sentinel_5s, R"("crash": "n1", "for": "2s")", R"("seed": 1)");
  CHECK(result.measurements.at("failover.false_alarms").occurrences.empty());
  const auto& detections = result.measurements.at("failover.detection").occurrences;
  REQUIRE(detections.size() == 1);
  CHECK(detections.front().state == sim::SampleState::abandoned);
}

TEST_CASE("without suspect_after, dead_after must be longer than a heartbeat") {
  CHECK_THROWS_WITH((void)run_fault(R"("preset": "patroni-3", "dead_after": "5s")", crash_for_good, R"("seed": 1)"),
                    doctest::Contains("dead_after"));
}

TEST_CASE("monitors whose clocks jump may consider a primary down that was not silent for long") {
  const std::string jumps = R"("clock_jump": "all", "by": "5s", "clock": "monotonic")";
  const sim::RunResult result =
      run_fault(R"("nodes": 3)", fmt::format(R"({0}}}, {{"from": "21s", "every": "100ms", "times": 50, {0})", jumps),
                R"("check": ["!defaults", "failover.quorum"])");
  CHECK_FALSE(result.violation);
}

}  // namespace failover_presets_test
