// Runs whose "duration" is an object: they are shortened, end once they have recovered, and wait out bad luck.
#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::scenario::variable_length_test {
namespace {

using namespace std::chrono_literals;

Scenario scenario_with(const std::string& patch) {
  nlohmann::json file = nlohmann::json::parse(R"({
    "name": "variable", "duration": {"max": "30s", "faults": "2s", "after_recovery": "500ms"}, "recovery": "10s",
    "system": {"kind": "raft", "nodes": 3},
    "workload": [{"id": "kv", "kind": "kv", "clients": 1, "rate": "20/s", "until": "25s"}],
    "faults": [{"id": "down", "at": "10s..15s", "crash": "leader"}]})");
  file.merge_patch(nlohmann::json::parse(patch));
  return load_scenarios("variable.json", file.dump(), catalog(), swarm::text_of, {}).at(0);
}

Duration length_of_pass(const std::string& patch) {
  const Scenario scenario = scenario_with(patch);
  const sim::RunResult result = sim::run(scenario.plan, 1);
  CHECK(result.as_expected);
  return result.simulated;
}

}  // namespace

TEST_CASE("a short run has the faults of the long one, and all of its recovery period") {
  const Scenario scenario = scenario_with("{}");
  CHECK(scenario.plan.duration == 12s);
  CHECK(scenario.plan.calm == 10s);
  CHECK(scenario.plan.faults.at(0).at == Spread::uniform(1s, 1500ms));
  CHECK(scenario.plan.streams.at(0).until == 7s);
  const Scenario random = scenario_with(R"json({"faults": [{"every": "exp(3s)", "crash": "n1", "for": "1s"}]})json");
  CHECK(random.plan.faults.at(0).every == Spread::exponential(1s));
  const sim::Plan saved = load("saved.json", canonical_text(resolved(scenario)), catalog()).at(0);
  CHECK(sim::run(saved, 1).digest == sim::run(scenario.plan, 1).digest);
}

TEST_CASE("a run ends once it has recovered, unless its duration is fixed") {
  const Duration length = length_of_pass("{}");
  CHECK(length >= 2500ms);
  CHECK(length < 4s);
  CHECK(length_of_pass(R"({"faults": null})") >= 2500ms);
  CHECK(length_of_pass(R"({"duration": "30s"})") == 30s);
  CHECK(length_of_pass(R"({"duration": {"faults": "20s"}})") == 30s);
}

TEST_CASE("a run does not end while something is still to be checked") {
  CHECK(length_of_pass(R"({"check": ["!defaults", {"id": "a", "eventually": "kv.ops.ok >= 120", "within": "9s"}]})") >
        6s);
  CHECK(length_of_pass(R"({"check": ["!defaults", {"id": "a", "settles": "count(leader) == 1", "within": "6s"}]})") >
        8s);
  CHECK(length_of_pass(R"({"workload": [{"id": "a", "clients": "c", "ops": [{"at": "27s", "op": "get x"}]}]})") > 9s);
  CHECK(length_of_pass(R"({"workload": [{"id": "a", "clients": "c",
      "ops": [{"when": "healed", "after": "3s", "op": "get x"}]}]})") > 5s);
  CHECK(length_of_pass(R"({"expect": {"stats": {"kv.ops.ok": "> 400"}}})") >= 30s);
  CHECK(length_of_pass(R"({"workload": [{"id": "a", "clients": "c",
      "ops": [{"after": "22s", "op": "put x 1", "expect": "ok"}]}]})") == 30s);
}

TEST_CASE("a time limit beyond the recovery period is waited for, or else reported") {
  const std::string stuck =
      R"({"check": ["!defaults", {"id": "a", "eventually": "count(leader) == 3", "within": "10.5s"}])";
  CHECK(sim::run(scenario_with(stuck + "}").plan, 1).outcome == sim::RunOutcome::violation);
  const sim::RunResult fixed = sim::run(scenario_with(stuck + R"(, "duration": "30s"})").plan, 1);
  REQUIRE_FALSE(fixed.remarks.doubts.empty());
  CHECK(fixed.remarks.doubts.front().reason.starts_with("a was still false"));
}

TEST_CASE("a short run need not contain every recurring fault") {
  CHECK(length_of_pass(R"({"faults": [{"every": "5s", "crash": "n1", "for": "1s"}]})") < 4s);
}

TEST_CASE("a grace period passes a late recovery with a warning, and still fails one that never comes") {
  const auto with_goal = [](const std::string& goal) {
    return scenario_with(
        R"({"duration": {"grace": "20s"}, "check": ["!defaults", {"id": "a", "within": "9s", "eventually": ")" + goal +
        "\"}]}");
  };
  const sim::RunResult early = sim::run(with_goal("since(down) > 3s").plan, 1);
  CHECK(early.remarks.warnings.empty());
  CHECK(sim::run(with_goal("since(down) > 10.1s").plan, 1).remarks.warnings.size() == 1);
  const sim::RunResult late = sim::run(with_goal("since(down) > 15s").plan, 1);
  CHECK(late.as_expected);
  CHECK(late.remarks.warnings.size() == 1);
  CHECK(late.simulated < 17s);
  const sim::RunResult never = sim::run(with_goal("count(leader) == 3").plan, 1);
  CHECK(never.outcome == sim::RunOutcome::violation);
  CHECK(never.simulated > 31s);
}

TEST_CASE("split votes that outlast a deadline are no violation within the grace period") {
  constexpr std::uint64_t seed = 20;
  const auto outcome = [](const std::string& change) {
    const std::string text = R"({"extends": "tests/data/scenarios/split-votes.json",
      "check+": [{"property": "raft", "within": "3s"}], )" +
                             change + "}";
    return sim::run(plan_of(load_scenarios("a.json", text, catalog(), swarm::text_of, {}).at(0), seed), seed).outcome;
  };
  CHECK(outcome(R"("duration": "60s")") == sim::RunOutcome::violation);
  CHECK(outcome(R"("duration": {"max": "60s", "grace": "20s"})") == sim::RunOutcome::pass);
}

TEST_CASE("the shipped swarms keep their questions, because their own seed is a long run") {
  for (const std::string name : {"chaos", "chaos-full", "chaos-unbounded"})
    CHECK(!swarm::load("scenarios/raft/" + name + ".json").plan.questions.empty());
}

TEST_CASE("a run goes on while further requests may clear a doubt about its recovery") {
  for (const std::string name : {"late-election", "unlucky-client"}) {
    const sim::Plan plan = swarm::load("tests/data/scenarios/recovery/" + name + ".json").plan;
    const sim::RunResult result = sim::run(plan, plan.seed);
    CHECK_MESSAGE(result.outcome == sim::RunOutcome::pass, name);
    CHECK_MESSAGE(result.remarks.doubts.empty(), name);
  }
}

TEST_CASE("a generated recovery period outlasts delays that add up" * tier::components()) {
  const std::string text = R"({"name": "delays", "generate": "all", "system": {"kind": "heartbeats"}})";
  const std::uint64_t seed = 26122314;
  const sim::Plan plan = plan_of(load_scenarios("a.json", text, catalog(), swarm::text_of, {}).at(0), seed);
  CHECK(sim::run(plan, seed).remarks.doubts.empty());
}

TEST_CASE("a wrong variable duration is rejected") {
  for (const std::string wrong : {R"("max": null)", R"("faults": "0s")", R"("faults": "1s..2s")", R"("max": "10s")",
                                  R"("grace": 3)", R"("grace": "99999h")", R"("fault": "1s")"}) {
    CAPTURE(wrong);
    CHECK_THROWS_AS(scenario_with(R"({"duration": {)" + wrong + "}}"), BadScenario);
  }
}

}  // namespace orrery::scenario::variable_length_test
