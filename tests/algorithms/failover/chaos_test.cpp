// Swarm tests of failover: the correct code passes, every property is checked, every reachability property is reached,
// each mutant violates the property it declares, and each property that can be violated has such a mutant.
#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/failover/mutants/mutants.hpp"
#include "algorithms/failover/reference/rules.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/rules.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace failover_chaos_test {

using namespace orrery;

namespace {

const std::string failover_swarm = "scenarios/cluster/failover-chaos.json";
/// Omits faults that were added later, which would change the run of each seed.
const std::string pinned_swarm = "tests/algorithms/failover/pinned-swarm.json";

}  // namespace

TEST_CASE("the failover swarm test passes, checks every property and meets every reachability property" *
          tier::slow()) {
  swarm::comes_through(failover_swarm);
}

TEST_CASE("a restarted monitor may repeat a request early because it has forgotten the first") {
  constexpr std::uint64_t seed = 201291;  // m1 asks for a hand-over, crashes, comes back and asks again
  const sim::RunResult result = sim::run(scenario::plan_of(swarm::load(pinned_swarm), seed), seed);
  CHECK(result.outcome == sim::RunOutcome::pass);
}

TEST_CASE("a monitor may campaign against a primary before it learns of that primary's reelection") {
  swarm::comes_through_late(pinned_swarm, {205'565});
}

TEST_CASE("the swarm test finds every mutant of failover" * tier::slow()) {
  NEEDS(need::no_sanitizer());
  swarm::finds(failover_swarm, rules::of_harm(failover::mutant_specs(), failover::rule_infos()));
}

}  // namespace failover_chaos_test
