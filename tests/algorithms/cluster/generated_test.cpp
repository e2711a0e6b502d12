// Generated configurations of the cluster, and fixed scenarios for settings that the swarms do not have.
#include "tests/support/generated.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/cluster/system.hpp"
#include "tests/support/pins.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace cluster_generated_test {

using namespace orrery;

TEST_CASE("generated clusters pass" * tier::slow()) { CHECK(generated::failures(cluster::system(), 30) == ""); }

// Sensible configurations rarely reach the monitor's thresholds, so these are overloaded. The tests of failover cover
// the store's options.
TEST_CASE("every option of balancing and monitoring has an effect" * tier::nightly()) {
  System overloaded = cluster::system();
  std::erase_if(overloaded.options, [](const OptionSpec& each) { return each.name.starts_with("store."); });
  overloaded.space.groups = {{"nodes", 1, 2}, {"backends", 2, 4}, {"monitors", 1, 1}};
  overloaded.space.loads = {{"requests"}};
  overloaded.space.limitations = {{"", "", "cluster.recovers", "overload"}};
  const auto draw_between = [&](const std::string& name, const RangeEnd& lowest, const RangeEnd& highest) {
    OptionSpec& spec = *std::ranges::find(overloaded.options, name, &OptionSpec::name);
    spec.lower_ends = {lowest};
    spec.upper_ends = {highest};
  };
  draw_between("balancer.timeout", std::chrono::milliseconds(500), std::chrono::seconds(2));
  draw_between("service_time", percent_of(20, "balancer.timeout"), multiple_of(1, "balancer.timeout"));
  draw_between("concurrency", 1, 2);
  draw_between("waiting.leave", per_mille(100), per_mille(900));
  draw_between("waiting.enter", per_mille(1000), per_mille(3000));
  draw_between("monitor.hold", 0, multiple_of(1, "interval"));
  draw_between("damping.half_life", multiple_of(1, "monitor.interval"), multiple_of(4, "monitor.interval"));
  draw_between("damping.penalty", 1000, 100'000);
  draw_between("memory.per_request", percent_of(1, "limit"), percent_of(30, "limit"));
  draw_between("storage.size", multiple_of(10, "per_request"), multiple_of(100, "per_request"));
  draw_between("storage.rotate", multiple_of(5, "monitor.interval"), multiple_of(20, "monitor.interval"));
  CHECK(generated::options_without_effect(overloaded, 600) == "");
}

TEST_CASE("a setting of a cluster that gets a warning has no effect" * tier::nightly()) {
  System system = cluster::system();
  for (OptionSpec& each : system.options)  // round robin ignores weights, but its trace shows them
    if (each.name == "weight" || each.name == "slow_start.window") each.needs.clear();
  CHECK(generated::wrong_warnings(system, 12) == "");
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

TEST_CASE("a cluster promises no service while its pool is empty") {
  const sim::Plan plan = swarm::load("tests/data/scenarios/cluster/empty-pool.json").plan;
  const sim::RunResult result = sim::run(plan, plan.seed);
  CHECK_FALSE(result.violation);
  CHECK_FALSE(result.remarks.doubts.empty());
}

TEST_CASE("the regression scenarios of the cluster pass") {
  for (const std::string name : {"dead-balancer", "few-requests", "healthy-while-restarting", "probe-every-10s",
                                 "readmitted-together", "repeated-recycle", "report-of-earlier-boot"}) {
    CAPTURE(name);
    const sim::Plan plan = swarm::load("tests/data/scenarios/cluster/" + name + ".json").plan;
    const sim::RunResult result = sim::run(plan, plan.seed);
    CHECK(result.as_expected);
    CHECK(result.remarks.doubts.empty());
  }
}

}  // namespace cluster_generated_test
