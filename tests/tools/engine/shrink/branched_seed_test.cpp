// The branching search on built-in systems, whose fault rules follow from their scenario.
#include "tools/engine/shrink/branched_seed.hpp"

#include <chrono>
#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "sim/run/run.hpp"
#include "tests/support/pins.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/engine/shrink/search_inputs.hpp"

namespace orrery::tools::branched_seed_test {
namespace {

using std::chrono::milliseconds;

std::string raft_with(const std::string& members) {
  return R"({"name": "Raft", "duration": "2s", "system": {"kind": "raft", "nodes": 3},
             "workload": [{"kind": "kv", "clients": 2, "rate": "10/s"}], )" +
         members + "}";
}

scenario::Scenario scenario_from(const std::string& text) {
  return scenario::load_scenarios("raft.json", text, catalog()).front();
}

FaultRules rules_with(const std::string& members) {
  return fault_rules_of(scenario_from(raft_with(members)).plan).value();
}

TEST_CASE("the rules of a built-in system allow only the kinds of fault in its scenario") {
  const FaultRules calm = rules_with(R"("network": {"latency": "2ms..6ms", "ordered": true})");
  CHECK_FALSE((calm.crashes || calm.delays || calm.can_lose()));
  CHECK(calm.ordered);
  CHECK(calm.latency.min == milliseconds(2));
  CHECK(calm.latency.max == milliseconds(6));
  CHECK(rules_with(R"("network": {"loss": 0.1})").loss);
  CHECK(rules_with(R"json("network": {"latency": "exp(5ms)"})json").delays);
  CHECK(rules_with(R"("faults": [{"at": "1s", "isolate": "leader", "for": "100ms"}])").partitions);
  CHECK(rules_with(R"("faults": [{"at": "1s", "crash": "1 of servers", "for": "100ms"}])").crashes);
  CHECK_FALSE(rules_with(R"("faults": [{"at": "1s", "crash": "1 of clients", "for": "100ms"}])").crashes);
  CHECK_FALSE(rules_with(R"("faults": [{"at": "1s", "crash": "1 of servers", "lose": "nothing"}])").crashes);
}

TEST_CASE("a scenario without faults has nothing to branch on") {
  const Folder folder;
  const Ran ran = orrery({"fuzz", folder.write("calm.json", raft_with(R"("seed": 1)")), "--branch", "1"});
  CHECK(ran.status == 2);
  CHECK(ran.err.find("has nothing to search") != std::string::npos);
}

TEST_CASE("the branching search finds a bug that needs an operation, and writes steps that repeat it") {
  const scenario::Scenario scenario = scenario_from(raft_with(R"("mutants": ["raft.fail_reported_but_committed"],
      "check": ["raft", "linearizable", {"id": "splits", "sometimes": "fault split started"}],
      "network": {"loss": 0.01}, "faults": [{"id": "split", "at": "1s", "partition": "halves", "for": "100ms"}])"));
  REQUIRE(can_branch(scenario));
  BranchedSeed found;
  REQUIRE(pins::find_seed("the branching search finds raft.fail_reported_but_committed", 20, [&](std::uint64_t seed) {
    found = branch_from_seed(scenario, seed);
    return !found.evidence.empty();
  }));
  CHECK(found.file.find(R"("client": "c)") != std::string::npos);
  const sim::RunResult result = sim::run(scenario_from(found.file).plan, 1);
  REQUIRE_MESSAGE(result.violation, result.failure);
  CHECK(found.evidence.starts_with(result.violation->claim));
}

TEST_CASE("correct Raft passes the branching search" * tier::slow()) {
  const Ran ran = orrery({"fuzz", "scenarios/raft/chaos.json", "--branch", "1", "--seeds", "4", "--jobs", "1", "--set",
                          R"(check+=["!unchecked.fault", "!unchecked.property"])"});  // four seeds miss the rare faults
  CHECK_MESSAGE(ran.status == 0, ran.out, ran.err);
}

}  // namespace
}  // namespace orrery::tools::branched_seed_test
