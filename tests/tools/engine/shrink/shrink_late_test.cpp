// Tests that a failure after a long run is minimized like an early one. Each budget pays for only a few dozen runs of
// the original length, and the time limit is out of reach.
#include <chrono>
#include <cstdint>
#include <string>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "algorithms/catalog.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "tests/support/needs.hpp"
#include "tools/engine/shrink/candidate.hpp"
#include "tools/engine/shrink/shrink.hpp"

namespace orrery::tools::shrink_late_test {
namespace {

/// Raft under load, with a bug that needs a stale follower and an election.
Json late_scenario(const char* members) {
  Json file = Json::parse(R"({"name": "Late faults", "duration": "32s", "recovery": "6s",
    "system": {"kind": "raft", "nodes": 5}, "network": {"latency": "1ms..5ms"},
    "workload": [{"id": "kv", "kind": "kv", "clients": 4, "rate": "50/s", "keys": 10}],
    "mutants": ["raft.no_uptodate_check"]})");
  file.merge_patch(Json::parse(members));
  return file;
}

/// Minimizes the first failing seed, and checks what holds for any result.
Shrunk shrink_first_failure(const Json& file, std::uint64_t budget) {
  const scenario::Scenario scenario = scenario::load_scenarios("late.json", file.dump(), catalog()).front();
  std::uint64_t seed = 1;
  while (!sim::run(scenario.plan, seed).violation) REQUIRE(++seed <= 20);
  ShrinkRequest request = request_for(scenario, seed, {});
  request.other_seeds = false;
  request.events = budget;
  request.time_limit = std::chrono::hours(24);
  Shrunk shrunk = shrink(request);
  REQUIRE_MESSAGE(shrunk.outcome == Shrunk::Outcome::shrunk, shrunk.why);
  CHECK(shrunk.before.events == sim::run(scenario.plan, seed).events);
  CHECK(shrunk.before.events > 20'000);
  CHECK(Json::parse(shrunk.text).at("origin").at("seed") == seed);
  const sim::Plan small = scenario::load("small.json", shrunk.text, catalog()).front();
  CHECK(sim::run(small, small.seed).violation.value().claim == shrunk.claim);
  return shrunk;
}

void check_few_steps(const char* members) {
  const Shrunk shrunk = shrink_first_failure(late_scenario(members), 2'000'000);
  CHECK(shrunk.after.actions <= few_steps);
  CHECK(shrunk.after.events <= events_to_read);
}

TEST_CASE("the quiet start before recurring faults is cut") {
  NEEDS(need::no_sanitizer());
  check_few_steps(R"({"faults": [{"from": "20s", "every": "500ms", "isolate": "1 of servers", "for": "400ms"},
                                 {"from": "20s", "every": "700ms", "crash": "leader", "for": "300ms"}]})");
}

TEST_CASE("faults that wait for a late event are moved to the start") {
  NEEDS(need::no_sanitizer());
  check_few_steps(R"({"faults": [
    {"id": "off", "when": "kv.ops.ok >= 1000", "isolate": "minority of servers & !leader", "for": "400ms"},
    {"when": "fault off ended", "crash": "leader", "for": "300ms"}]})");
}

TEST_CASE("the middle of a long script is left out") {
  NEEDS(need::no_sanitizer());
  check_few_steps(R"({"pace": "steps", "randomness": "quiet", "duration": null, "recovery": null, "workload": null,
    "steps": [{"run": "120s"}, {"op": "put x 1", "client": "c1", "to": "leader"}, {"settle": ["n1", "n2", "n3", "c1"]},
              {"fire": "election n5"}, {"settle": "all", "only": "RequestVote*"}]})");
}

TEST_CASE("a list of steps counts as smaller only if it has no more steps than the input has actions") {
  const auto steps = [](std::uint64_t count) { return Candidate{{{"pace", "steps"}}, 1, {{count, count}}}; };
  CHECK(steps(100).is_within({.actions = 100, .events = 5'000}));
  CHECK_FALSE(steps(101).is_within({.actions = 100, .events = 5'000}));
  CHECK(steps(few_steps).is_within({.actions = 1, .events = 5'000}));
}

}  // namespace
}  // namespace orrery::tools::shrink_late_test
