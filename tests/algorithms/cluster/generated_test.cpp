// Generated configurations of the cluster, and fixed scenarios for settings that the swarms do not have.
#include "tests/support/generated.hpp"

#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/cluster/system.hpp"
#include "tests/support/pins.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

using namespace orrery;

TEST_CASE("generated clusters pass") { CHECK(generated::failures(cluster::system(), 30) == ""); }

TEST_CASE("every option of a cluster has an effect" * tier::nightly()) {
  CHECK(generated::options_without_effect(cluster::system(), 1000) == "");
}

TEST_CASE("a setting of a cluster that gets a warning has no effect" * tier::nightly()) {
  CHECK(generated::wrong_warnings(cluster::system(), 60) == "");
}

TEST_CASE("generated clusters reveal a restarting backend that looks healthy, and an unanswered command") {
  const auto finds = [](const std::string& mutant, const std::string& property) {
    return pins::find_seed("generated:cluster " + mutant, 600, [&](std::uint64_t seed) {
      return generated::violation(cluster::system(), mutant, seed) == property;
    });
  };
  CHECK(finds("cluster.reports_while_restarting", "cluster.outage_noticed"));
  CHECK(finds("cluster.repeated_command_unanswered", "cluster.commands_end"));
}

TEST_CASE("the regression scenarios of the cluster pass") {
  for (const std::string name : {"dead-balancer", "few-requests", "healthy-while-restarting", "probe-every-10s",
                                 "repeated-recycle", "report-of-earlier-boot"}) {
    CAPTURE(name);
    const sim::Plan plan = swarm::load("tests/data/scenarios/cluster/" + name + ".json").plan;
    const sim::RunResult result = sim::run(plan, plan.seed);
    CHECK(result.as_expected);
    CHECK(result.remarks.doubts.empty());
  }
}
