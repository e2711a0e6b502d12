// Stories: a primary that crashes, one that is cut off, one that comes back; and options that contradict each other.
#include "tests/algorithms/failover/stories.hpp"

#include <chrono>
#include <cstdint>
#include <fstream>
#include <iterator>
#include <span>
#include <string>

#include <doctest/doctest.h>

namespace failover_stories_test {

using namespace orrery;
using failover::test::actual;
using failover::test::reached;
using failover::test::story;
using namespace std::chrono_literals;

namespace {

std::string trouble_of(const std::string& system) {
  try {
    (void)story(system, "");
  } catch (const std::exception& error) {
    return error.what();
  }
  return "ran";
}
bool complains(const std::string& system, const std::string& of) {
  return trouble_of(system).find(of) != std::string::npos;
}

}  // namespace

TEST_CASE("a primary that crashes is replaced, whoever decides, whatever fences it and whatever is replicated how") {
  for (const std::string decided_by : {"quorum", "raft"})
    for (const std::string fencing : {"none", "lease", "controller"})
      for (const std::string replication : {"async", "sync"}) {
        CAPTURE(decided_by);
        CAPTURE(fencing);
        CAPTURE(replication);
        const auto result = story(
            fmt::format(R"("decided_by": "{}", "fencing": "{}", "replication": "{}")", decided_by, fencing,
                        replication),
            R"("faults": [{"at": "1s", "crash": "n1", "for": "3s"}], "expect": {"stats": {"failover.failovers": 1}})");
        CHECK(result.as_expected);
        CHECK(reached(result, "failover.failover"));
        CHECK(reached(result, "failover.old_primary_back"));
      }
}

TEST_CASE("a log has one coordinator after the other: who leads it next ends what was begun") {
  const auto result = story(R"("decided_by": "raft", "fencing": "lease")",
                            R"("faults": [{"at": "1s", "crash": "n1"}, {"when": "fact Elected", "crash": "leading"}],)"
                            R"("expect": {"stats": {"facts.Elected": 2, "failover.failovers": 1,)"
                            R"("failover.write_downtime.max": "< 2s"}})");
  CHECK(result.as_expected);
  CHECK(reached(result, "failover.failover"));
}

TEST_CASE("a primary that is cut off from the monitors has no authority for long, and its clients go elsewhere") {
  const auto result = story(R"("fencing": "lease")", R"("faults": [{"at": "2s", "isolate": "n1", "for": "3s"}])");
  CHECK(result.as_expected);
  CHECK(reached(result, "failover.lease_lapsed"));
  CHECK(reached(result, "failover.failover"));
}

TEST_CASE("a primary that boots again before anybody buried it is promoted anew, in an epoch of its own") {
  const auto result = story("", R"("faults": [{"at": "2s", "crash": "n1", "for": "100ms"}],)"
                                R"("expect": {"state": {"n1.role": "primary", "n1.epoch": 2, "m1.dead": 0}})");
  CHECK(result.as_expected);
  CHECK_FALSE(reached(result, "failover.failover"));
}

TEST_CASE("without a fence that works nobody is promoted") {
  const auto result = story(R"("fencing": "controller")",
                            R"("faults": [{"at": "1s", "isolate": ["n1", "f1"]}],)"
                            R"("expect": {"violates": ["failover.primary_again", "failover.writes_again"],)"
                            R"("state": {"n1.epoch": 1, "n2.epoch": 1, "n2.role": "replica", "m1.dead": 1}})");
  CHECK(reached(result, "failover.fence_failed"));
  CHECK_FALSE(reached(result, "failover.failover"));
}

TEST_CASE("a failover that has to wait for the end of the block period is told once by each monitor") {
  const auto result =
      story(R"("recovery_block": "5s")", R"("faults": [{"at": "1s", "crash": "n1"}, {"at": "4s", "crash": "n2"}],)"
                                         R"("expect": {"stats": {"facts.RecoveryBlocked": 3, "facts.Elected": 2}})");
  CHECK(actual(result, "stat facts.RecoveryBlocked") == "3");
  CHECK(actual(result, "stat facts.Elected") == "2");
}

TEST_CASE(
    "the first node is primary again when it has been well for as long as was asked, whichever monitor sees to it") {
  const auto result =
      story(R"("failback": "auto", "failback_delay": "3s")", R"("faults": [{"at": "1s", "crash": "n1", "for": "1s"}])");
  const auto& failbacks = result.measurements.at("failover.failbacks").occurrences;
  REQUIRE(failbacks.size() == 1);
  CHECK(failbacks.front().at > 5s);
  CHECK(failbacks.front().at < 6s);
}

TEST_CASE("options that contradict each other are refused, by name") {
  CHECK(complains(R"("monitors": 3, "quorum": 4)", "quorum: expected at most the number of monitors, 3"));
  CHECK(complains(R"("suspect_after": "500ms", "dead_after": "500ms")",
                  "dead_after: expected more than `suspect_after`"));
  CHECK(complains(R"("heartbeat": "0s")", "heartbeat: expected a duration above 0s"));
  CHECK(complains(R"("nodes": 3, "shards": 4)", "shards: expected at most the number of nodes, 3"));
  CHECK(
      complains(R"("replication": "sync", "min_in_sync": 3)", "min_in_sync: expected at most the number of replicas"));
  CHECK(complains(R"("fencing": "lease", "lease": "100ms")", "lease: expected more than `heartbeat`"));
  CHECK(complains(R"("heartbeat": "300ms")", "suspect_after: expected more than `heartbeat`"));
  CHECK(complains(R"("decided_by": "raft", "raft": {"heartbeat": "1s"})",
                  "raft/heartbeat: expected at most the longest `election_timeout`"));
}

TEST_CASE("a replica of priority 0 is never promoted, and whoever says 0 is told so (Redis Sentinel)") {
  std::ifstream in("tests/data/products/replica-priority-zero.json");
  const std::string text{std::istreambuf_iterator<char>(in), {}};
  const System* const the_system = &failover::system();
  const auto scenarios = scenario::load_scenarios("priority.json", text, std::span(&the_system, 1));
  REQUIRE(scenarios.size() == 1);
  REQUIRE(scenarios.front().warnings.size() == 1);
  CHECK(scenarios.front().warnings.front().message ==
        "a node with priority 0 is never promoted; the most preferred priority is 1");
  CHECK(sim::run(scenarios.front().plan, 1).as_expected);

  // With nobody else there is no failover, and the primary itself may go on.
  const auto nobody = story(R"("priority": 0)",
                            R"("faults": [{"at": "1s", "crash": "n1", "for": "3s"}], "expect": {"state": {"n1.role":
                               "primary", "n2.role": "replica"}})");
  CHECK(nobody.as_expected);
  // Who is promoted without a look at the others may be one of these, which the claim finds.
  const auto mistaken =
      scenario::load("priority.json", text.substr(0, text.rfind('}')) + R"(, "mutants": ["failover.first_fit_taken"]})",
                     std::span(&the_system, 1));
  const sim::RunResult found = sim::run(mistaken.front(), 1);
  REQUIRE(found.violation);
  CHECK(found.violation->claim == "failover.best_replica");
}

}  // namespace failover_stories_test
