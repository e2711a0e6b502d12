// Tests the reference models of SWIM and heartbeats: every rule can be violated, the evidence states what was expected,
// and the correct code also conforms in cases that swarm tests do not reach.
#include <string>

#include <doctest/doctest.h>

#include "algorithms/membership/mutants/heartbeat_mutants.hpp"
#include "algorithms/membership/mutants/swim_mutants.hpp"
#include "algorithms/membership/protocol/heartbeat_options.hpp"
#include "algorithms/membership/reference/reference_judge.hpp"
#include "tests/algorithms/membership/stories.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/rules.hpp"

namespace membership_reference_test {

using namespace orrery;
using namespace orrery::membership;
using namespace orrery::membership::test;

TEST_CASE("every rule of the SWIM reference model is violated by a mutant") {
  NEEDS(need::no_sanitizer());
  rules::all_fall(rules::of_swarm("scenarios/cluster/swim-chaos.json"), swim_mutant_specs(), swim_rule_infos(),
                  {{"swim.round_restarts", "swim.probes_in_turn"},
                   {"swim.helpers_not_asked", "swim.probes_indirectly"},
                   {"swim.dead_for_ever", "swim.takes_in_news"},
                   {"swim.news_told_once", "swim.passes_news_on"},
                   {"swim.leaves_unsaid", "swim.follows_orders"}});
}

TEST_CASE("every rule of the heartbeat reference model is violated by a mutant") {
  NEEDS(need::no_sanitizer());
  rules::all_fall(rules::of_swarm("scenarios/cluster/heartbeats-chaos.json"), heartbeat_mutant_specs(),
                  heartbeat_rule_infos(), {{"heartbeats.learns_outages", "heartbeats.suspects_when_due"}});
}

TEST_CASE("the evidence names the wrong field and its expected value") {
  const sim::RunResult result = sim::run(member_story(R"("nodes": 3)", R"("mutants": ["swim.dead_not_told"],
      "budget": "none", "faults": [{"at": "1s", "pause": "n3", "for": "30s"},
                                   {"at": "1s", "drop": "Join", "for": "50s"}])"),
                                         1);
  REQUIRE(end_of_members(result) == "swim.tells_the_accused");
  CAPTURE(result.violation->evidence);
  CHECK(result.violation->evidence.find("instead of updates: [{member: n") != std::string::npos);
}

TEST_CASE("a member is checked against its own clock, however wrong that is") {
  const sim::RunResult result = sim::run(member_story(R"("local_health": true, "dynamic_suspicion": true)", R"(
      "faults": [{"clock_drift": "n1", "ppm": -200000}, {"at": "5s", "crash": "n2", "for": "20s"},
                 {"at": "9s", "clock_jump": "n1", "clock": "monotonic", "by": "500ms"}])"),
                                         1);
  CHECK(end_of_members(result) == "pass");
  CHECK(checks_of(result, "swim.suspicion_runs_out") > 0);
}

TEST_CASE("above 32 members the reference model scales suspicions and exchanges as the members do") {
  const sim::RunResult result = sim::run(member_story(R"("nodes": 40, "push_pull": "5s", "retransmit_mult": 4,
      "dynamic_suspicion": true)",
                                                      R"("faults": [{"at": "5s", "crash": "n2"}])"),
                                         1);
  CHECK(end_of_members(result) == "pass");
  CHECK(reached(result, "swim.death"));
}

}  // namespace membership_reference_test
