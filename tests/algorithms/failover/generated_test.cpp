// Failover in generated configurations, and in fixed ones with unusual clocks or the timers of real products.
#include "tests/support/generated.hpp"

#include <cstdint>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/failover/protocol/facts.hpp"
#include "algorithms/failover/system.hpp"
#include "sim/world/observer.hpp"
#include "tests/algorithms/failover/stories.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace failover_generated_test {

using namespace orrery;

TEST_CASE("generated configurations of failover pass") { CHECK(generated::failures(failover::system(), 30) == ""); }

TEST_CASE("every option of failover has an effect, except where the loader warns" * tier::nightly()) {
  CHECK(generated::options_without_effect(failover::system(), 400) == "");
  CHECK(generated::wrong_warnings(failover::system(), 40) == "");
}

TEST_CASE("generated configurations find the monitor that trusts boot times") {
  CHECK(pins::find_seed("generated:failover failover.boot_time_trusted", 100, [](std::uint64_t seed) {
    return generated::violation(failover::system(), "failover.boot_time_trusted", seed) == "failover.primary_again";
  }));
}

TEST_CASE("a shard gets a primary with unusual clocks and long timers") {
  for (const std::string name : {"clock-behind", "clock-set-back", "down-after-30s", "failback-split-votes",
                                 "long-lease", "patroni", "split-votes"}) {
    CAPTURE(name);
    const sim::Plan plan = swarm::load("tests/data/failover/" + name + ".json").plan;
    const sim::RunResult result = sim::run(plan, plan.seed);
    CHECK(result.as_expected);
    CHECK(failover::test::reached(result, "failover.primary_again"));
  }
}

TEST_CASE("healthy replicas stay in the in-sync set while nothing is written") {
  const std::string file = "tests/data/failover/idle-replicas.json";
  const sim::RunResult result = sim::run(swarm::load(file).plan, 1);
  CHECK(result.as_expected);
  CHECK_FALSE(failover::test::reached(result, "failover.in_sync_changed"));

  const sim::RunResult mutated = sim::run(swarm::load(file, {"failover.idle_replica_dropped"}).plan, 1);
  REQUIRE(mutated.violation);
  CHECK(mutated.violation->claim == "failover.stays_in_sync");
}

TEST_CASE("a deposed coordinator's choice is checked against the in-sync set from before its epoch") {
  struct Choices final : sim::Observer {
    std::vector<std::uint64_t> epochs;
    void on_fact(const sim::World&, NodeId, const Message& fact) override {
      if (const auto* chosen = fact.as<failover::Chosen>()) epochs.push_back(chosen->epoch.value);
    }
  } choices;
  const sim::Plan plan = swarm::load("tests/data/failover/deposed-coordinator.json").plan;
  CHECK(sim::run(plan, 1, &choices).as_expected);
  CHECK(choices.epochs == std::vector<std::uint64_t>{3, 2});
}

}  // namespace failover_generated_test
