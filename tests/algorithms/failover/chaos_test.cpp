// The swarm of failover: a correct one comes through, every claim is judged, everything that must be seen is seen,
// every mutant falls by the claim that it says it breaks, and every claim that can fall falls to one.
#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/failover/mutants.hpp"
#include "algorithms/failover/rules.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/rules.hpp"
#include "tests/support/swarm.hpp"

using namespace orrery;

namespace {

const std::string failover_swarm = "scenarios/cluster/failover-chaos.json";
/// Without the faults that came later, which would give its seeds other runs.
const std::string pinned_swarm = "tests/algorithms/failover/pinned-swarm.json";

}  // namespace

TEST_CASE("chaos of failover breaks nothing, judges everything and reaches what it must") {
  swarm::comes_through(failover_swarm);
}

TEST_CASE("a monitor that crashed may ask soon for what it asked before: it does not know") {
  constexpr std::uint64_t seed = 201291;  // m1 asks for a hand-over, crashes, comes back and asks again
  const sim::RunResult result = sim::run(scenario::plan_of(swarm::load(pinned_swarm), seed), seed);
  CHECK(result.outcome == sim::RunOutcome::pass);
}

TEST_CASE("a monitor may stand against a primary without having heard that it was chosen again") {
  swarm::comes_through_late(pinned_swarm, {205'565});
}

TEST_CASE("chaos finds every mutant of failover") {
  NEEDS(need::no_sanitizer());
  swarm::finds(failover_swarm, rules::of_harm(failover::mutant_specs(), failover::rule_infos()), 150);
}
