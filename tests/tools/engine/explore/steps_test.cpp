// Tests the scenario steps used to write counterexamples: `freeze`, `persist` and `picks`.
#include <string>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tests/tools/program.hpp"

namespace orrery::tools::steps_test {
namespace {

Ran run_steps(const std::string& steps, const std::string& surroundings = R"("pace": "steps")") {
  return orrery({"run", "-", "--json"},
                fmt::format(R"({{"name": "steps", {}, "system": {{"kind": "raft", "nodes": 3}}, "steps": [{}]}})",
                            surroundings, steps));
}

std::string outcome_of_steps(const Ran& ran) {
  return nlohmann::json::parse(ran.out).at("results").at(0).at("outcome").get<std::string>();
}

TEST_CASE("persist completes the oldest pending sync of a disk") {
  const std::string two_terms = R"({"fire": "election n1"}, {"fire": "election n1"}, {"persist": "n1"}, )";
  CHECK(run_steps(two_terms + R"({"deliver": "RequestVote n1->n2"}, {"assert": "n2.term == 1"})").status == 0);
  CHECK(run_steps(two_terms + R"({"persist": "n1"}, {"deliver": "RequestVote n1->n2"}, {"assert": "n2.term == 2"})")
            .status == 0);
  const Ran idle = run_steps(R"({"persist": "n2"})");
  CHECK(idle.status == 1);
  CHECK(idle.out.find("n2 has no sync pending") != std::string::npos);
}

TEST_CASE("`picks` determines how much unsynced data survives a crash") {
  for (const int survivors : {0, 1, 2}) {
    const Ran ran = run_steps(fmt::format(R"({{"freeze": true}}, {{"fire": "election n1"}}, {{"fire": "election n1"}},
        {{"crash": "n1", "picks": {{"disk.survivors": [{0}]}}}}, {{"restart": "n1"}}, {{"assert": "n1.term == {0}"}})",
                                          survivors));
    INFO(ran.out, ran.err);
    CHECK(ran.status == 0);
  }
  const Ran early = run_steps(R"({"crash": "n1", "picks": {"disk.survivors": [1]}})");
  CHECK(early.status == 2);
  CHECK(early.err.find("only after a {\"freeze\": true} step") != std::string::npos);
}

TEST_CASE("a freeze ends active faults and cancels scheduled ones") {
  const std::string faults =
      R"("duration": "9s", "network": {"latency": "3s", "loss": 1}, "check": ["!defaults", "raft.election_safety"],
      "faults": [{"isolate": "n2"}, {"pause": "n1"}, {"disk_stall": "n2"}, {"at": "50ms", "crash": "n1"}])";
  const std::string election = R"({"run": "1s"}, {"assert": "count(leader) == 1 and all.commit_index == 1"})";
  const Ran frozen = run_steps(R"({"at": "10ms", "freeze": true}, )" + election, faults);
  INFO(frozen.out, frozen.err);
  CHECK(outcome_of_steps(frozen) == "pass");
  CHECK(frozen.status != 2);
  const Ran unfrozen = run_steps(election, faults);
  CHECK(outcome_of_steps(unfrozen) == "stuck");
  CHECK(unfrozen.out.find("the assertion failed") != std::string::npos);
}

}  // namespace
}  // namespace orrery::tools::steps_test
