// The swarms of SWIM and of heartbeats: a correct one comes through, every claim is judged, everything that must be
// seen is seen, every mutant falls by the claim that it says it breaks, and every claim that can fall falls to one.
#include <set>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/membership/mutants/heartbeat_mutants.hpp"
#include "algorithms/membership/mutants/swim_mutants.hpp"
#include "algorithms/membership/protocol/heartbeat_options.hpp"
#include "algorithms/membership/reference/reference_judge.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/rules.hpp"
#include "tests/support/swarm.hpp"

namespace membership_chaos_test {

using namespace orrery;

namespace {

const std::string swim_swarm = "scenarios/cluster/swim-chaos.json";
const std::string heartbeats_swarm = "scenarios/cluster/heartbeats-chaos.json";

}  // namespace

TEST_CASE("chaos of SWIM breaks nothing, judges everything and reaches what it must") {
  swarm::comes_through(swim_swarm);
}
TEST_CASE("chaos of heartbeats breaks nothing, judges everything and reaches what it must") {
  swarm::comes_through(heartbeats_swarm);
}

TEST_CASE("chaos finds every mutant of SWIM, and every claim that can fall falls") {
  NEEDS(need::no_sanitizer());
  CHECK(swarm::finds(swim_swarm, rules::of_harm(membership::swim_mutant_specs(), membership::swim_rule_infos())) ==
        std::set<std::string>{"swim.accuracy", "swim.asks_helpers", "swim.bounded_messages", "swim.completeness",
                              "swim.dissemination", "swim.incarnation_by_owner", "swim.incarnation_grows",
                              "swim.joins_complete", "swim.news_only_newer", "swim.refutes", "swim.round_robin",
                              "swim.suspicion_first"});
}
TEST_CASE("chaos finds every mutant of heartbeats, and every claim that can fall falls") {
  NEEDS(need::no_sanitizer());
  CHECK(swarm::finds(heartbeats_swarm,
                     rules::of_harm(membership::heartbeat_mutant_specs(), membership::heartbeat_rule_infos())) ==
        std::set<std::string>{"heartbeats.accuracy", "heartbeats.bounded_messages", "heartbeats.completeness",
                              "heartbeats.outage_not_learned"});
}

}  // namespace membership_chaos_test
