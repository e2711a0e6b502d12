// The swarm of scenarios/cluster/cluster-chaos.json: a correct cluster comes through, every claim is judged,
// everything that must be seen is seen, every mutant falls, and every claim that can fall falls to one of them.
#include <set>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/cluster/balancing/invariants/claims.hpp"
#include "algorithms/cluster/balancing/mutants/mutants.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace balancing_chaos_test {

using namespace orrery;

namespace {

const std::string cluster_swarm = "scenarios/cluster/cluster-chaos.json";

}  // namespace

TEST_CASE("a cluster in chaos keeps its promises, all of them judged, and reaches what it must" * tier::slow()) {
  swarm::comes_through(cluster_swarm);
}

TEST_CASE("chaos finds every mutant of load balancing, and every claim falls") {
  NEEDS(need::no_sanitizer());
  std::vector<MutantSpec> mutants = balancing::mutant_specs();
  // What needs a store behind the backends is for the whole's swarm to find.
  std::erase_if(mutants, [](const MutantSpec& mutant) { return mutant.breaks == "linearizable"; });
  const std::set<std::string> fallen = swarm::finds(cluster_swarm, mutants);
  for (const ClaimInfo& info : balancing::claim_infos()) {
    CAPTURE(info.name);
    if (info.kind != ClaimKind::sometimes) CHECK(fallen.count(std::string(info.name)) == 1);
  }
}

}  // namespace balancing_chaos_test
