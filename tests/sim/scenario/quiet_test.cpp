// Tests when the deadline of a liveness property starts: after all temporary faults have ended, without waiting for
// permanent ones. The same rule applies to properties of a scenario and of a system.
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/raft/system.hpp"
#include "tests/sim/scenario/fault_story.hpp"

namespace orrery::scenario::quiet_test {
namespace {

using namespace std::chrono_literals;
using sim::World;

/// When the final fault-free period of a ten-second run with these faults begins.
Duration quiet_since(const std::string& faults, const std::string& more = R"("calm": "4s")") {
  World world = sim::make_world(plan_of(more + R"(, "budget": {"nodes": 5}, "faults": [)" + faults + "]"), 1);
  world.run_until(10s);
  return world.quiet_since();
}

sim::RunResult run_raft(const std::string& more, std::uint64_t seed = 1) {
  const System* const system = &raft::system();
  const std::string text =
      R"({"name": "story", "system": {"kind": "raft", "nodes": 3}, "duration": "20s", )" + more + "}";
  return sim::run(load("story.json", text, std::span(&system, 1)).front(), seed);
}

}  // namespace

TEST_CASE("every fault without a duration lasts until the recovery period") {
  for (const char* fault :
       {R"("crash": "n1")", R"("pause": "n1")", R"("isolate": "n1")", R"("partition": "halves")", R"("cut": "n1->n2")",
        R"("degrade": "n1->n2", "loss": 0.5)", R"("drop": "Say")", R"("hold": "Say")", R"("disk_stall": "n1")",
        R"("disk_slow": "n1", "sync": "5ms")", R"("clock_drift": "n1", "ppm": 100)", R"("slow": "n1", "factor": 2)",
        R"("load": "w", "rate": "10/s")"}) {
    CAPTURE(std::string(fault));
    const std::string other = R"(, {"at": "2s", "crash": "n5", "for": "100ms"})";
    CHECK(quiet_since(std::string(R"({"at": "1s", )") + fault + "}" + other) == 6s);
    CHECK(quiet_since(std::string(R"({"at": "1s", "stays": true, )") + fault + "}" + other) == 2100ms);
    CHECK(quiet_since(std::string(R"({"at": "1s", )") + fault + "}" + other, R"("seed": 1)") == 2100ms);
  }
}

TEST_CASE("liveness checks wait for a fault that ends by itself or through another fault") {
  CHECK(quiet_since(R"({"at": "1s", "crash": "n1"}, {"at": "3s", "restart": "n1"})") == 3s);
  CHECK(quiet_since(R"({"at": "1s", "crash": "n1"}, {"at": "3s", "replace": "n1"})") == 3s);
  CHECK(quiet_since(R"({"at": "1s", "crash": "n1", "until": "n2.heard > 1000000"})") == 6s);
  CHECK(quiet_since(R"({"at": "1s", "pause": "n1", "until": "5s"}, {"at": "2s", "crash": "n1", "for": "1s"})") == 5s);
  CHECK(quiet_since(R"({"when": "n2.heard > 1000000", "crash": "n1", "for": "1s"})") == 6s);
  CHECK(quiet_since(R"({"at": "1s", "restart": ["n1", "n2"], "stagger": "2s"})") == 3s);
}

TEST_CASE("a permanent fault restarts the liveness deadline, also when it hits one node after another") {
  CHECK(quiet_since(R"({"at": "5s", "crash": "n1", "stays": true})") == 5s);
  CHECK(quiet_since(R"({"at": "1s", "crash": ["n1", "n2"], "stagger": "2s", "stays": true})") == 3s);
  World world = sim::make_world(plan_of(R"("calm": "2s", "faults": [{"at": "5s", "crash": "n1", "stays": true}])"), 1);
  world.run_until(4s);
  CHECK(world.quiet_since() == 0s);  // nothing that ends will come
  CHECK(faults_of(world).state().healed);
}

TEST_CASE("a property can be violated before and after a permanent fault") {
  const auto claim_that_falls = [](const std::string& claim) {
    const auto plan = plan_of(R"("calm": "1s", "faults": [{"id": "gone", "at": "5s", "crash": "n1", "stays": true}], )"
                              R"("check": ["!defaults", {"id": "c", "within": "1s", "eventually": ")" +
                              claim + "\"}]");
    const sim::RunResult result = sim::run(plan, 1);
    return result.violation ? result.violation->at : Duration(0);
  };
  CHECK(claim_that_falls("count(servers & quiet) == 9") > 1s);
  CHECK(claim_that_falls("count(servers & quiet) == 9") < 2s);
  CHECK(claim_that_falls("count(servers) == 5") == 0s);
  // True when the fault begins and never again, which does not satisfy the property.
  CHECK(claim_that_falls("not fault gone started or since(gone) < 10ms") > 6s);
  CHECK(claim_that_falls("not fault gone started or since(gone) < 10ms or since(gone) > 900ms") == 0s);
}

TEST_CASE("a condition that must settle may change before its deadline but not after") {
  const auto evidence = [](const std::string& word, const std::string& claim) {
    const auto plan = plan_of(R"("calm": "4s", "faults": [{"id": "f", "at": "1s", "crash": "n1", "for": "1s"}], )"
                              R"("check": ["!defaults", {"id": "c", "within": "1s", ")" +
                              word + "\": \"" + claim + "\"}]");
    const sim::RunResult result = sim::run(plan, 1);
    return result.violation ? result.violation->evidence : "";
  };
  CHECK(evidence("settles", "since(f) < 1200ms or since(f) > 1600ms").empty());
  CHECK(evidence("eventually", "since(f) < 3s").empty());
  CHECK(evidence("settles", "since(f) < 3s").starts_with("did not stay true: since(f) < 3s (since(f) is 3"));
  CHECK(evidence("settles", "since(f) > 2500ms").starts_with("not true within 1s: "));
}

TEST_CASE("a violated scenario property reports the values in its condition") {
  const auto evidence = [](const std::string& claim) {
    const sim::RunResult result =
        sim::run(plan_of(R"("calm": "2s", "check": ["!defaults", {"id": "c", )" + claim + "}]"), 1);
    return result.violation ? result.violation->evidence : "";
  };
  CHECK(evidence(R"j("always": "count(servers) == 4")j") == "count(servers) == 4 (count(servers) is 5)");
  CHECK(evidence(R"j("never": "count(clients) > 99 or count(servers) > 4")j").ends_with("> 4 (count(servers) is 5)"));
  CHECK(evidence(R"j("eventually": "count(servers) == 4", "within": "1s")j").ends_with("(count(servers) is 5)"));
}

TEST_CASE("under a permanent fault Raft is checked on the remaining servers, if there are enough") {
  const auto check = [](const std::string& fault) {
    return R"("calm": "8s", "check": ["raft"], "faults": [)" + fault + "]";
  };
  for (const char* fault :
       {R"({"at": "1s", "crash": "leader", "stays": true})", R"({"at": "1s", "isolate": "n2", "stays": true})",
        R"({"at": "1s", "cut": "n2->*", "stays": true})", R"({"at": "1s", "disk_stall": "n2", "stays": true})",
        R"({"at": "1s", "degrade": "n2<->*", "loss": 1, "stays": true})",
        R"({"at": "1s", "crash": ["n1", "n2"], "stays": true})",
        R"({"at": "1s", "partition": [["n1"], ["n2"], ["n3"]], "stays": true})",
        R"({"at": "1s", "crash": ["n1", "n2"]}, {"at": "2s", "crash": "n3", "for": "100ms"})"})
    for (std::uint64_t seed = 1; seed <= 5; ++seed) {
      CAPTURE(std::string(fault));
      const sim::RunResult result = run_raft(check(fault), seed);
      CHECK_MESSAGE(!result.violation, result.violation->claim, ": ", result.violation->evidence);
    }
}

TEST_CASE("a mutant that never elects a leader is caught despite a permanent fault") {
  const sim::RunResult result = run_raft(
      R"("calm": "8s", "mutants": ["raft.leader_id_kept"], "system.pre_vote": true, "expect": "any",)"
      R"( "check": ["!defaults", "raft.leader_elected"], "faults": [{"at": "1s", "crash": "leader", "stays": true}])");
  REQUIRE(result.violation);
  CHECK(result.violation->claim == "raft.leader_elected");
}

}  // namespace orrery::scenario::quiet_test
