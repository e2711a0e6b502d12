// The swarm of scenarios/cluster/monitor-chaos.json: correct monitors come through, every claim is judged, everything
// that must be seen is seen, every mutant falls, and every claim that can fall falls to one of them.
#include <set>
#include <span>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/cluster/balancing/invariants/metrics_claims.hpp"
#include "algorithms/cluster/monitoring/invariants/claims.hpp"
#include "algorithms/cluster/monitoring/mutants/mutants.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace monitoring_chaos_test {

using namespace orrery;

namespace {

const std::string monitor_swarm = "scenarios/cluster/monitor-chaos.json";

void check_fallen(std::span<const ClaimInfo> infos, const std::set<std::string>& fallen) {
  for (const ClaimInfo& info : infos) {
    CAPTURE(info.name);
    if (info.kind != ClaimKind::sometimes) CHECK(fallen.count(std::string(info.name)) == 1);
  }
}

}  // namespace

TEST_CASE("monitors in chaos keep their promises, all of them judged, and reach what they must" * tier::slow()) {
  swarm::comes_through(monitor_swarm);
}

TEST_CASE("a balancer that runs late is not accused of deafness to its monitor") {
  swarm::comes_through_late(monitor_swarm, {200'007, 200'017});
}

TEST_CASE("chaos finds every mutant of monitoring, and every claim falls") {
  NEEDS(need::no_sanitizer());
  const std::set<std::string> fallen = swarm::finds(monitor_swarm, monitoring::mutant_specs());
  check_fallen(monitoring::claim_infos(), fallen);
  check_fallen(balancing::metrics_claim_infos(), fallen);
}

}  // namespace monitoring_chaos_test
