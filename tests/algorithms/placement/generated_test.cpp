// Generated configurations of key placement, and fixed ones that once failed.
#include "tests/support/generated.hpp"

#include <string>

#include <doctest/doctest.h>

#include "algorithms/placement/system.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace placement_generated_test {

using namespace orrery;

TEST_CASE("generated configurations of placement pass" * tier::slow()) {
  CHECK(generated::failures(placement::system(), 30) == "");
}

TEST_CASE("the options of placement have the declared effects" * tier::nightly()) {
  // Only the checker looks up replicas, so their number changes no event.
  System system = placement::system();
  std::erase_if(system.options, [](const OptionSpec& option) { return option.name == "replicas"; });
  CHECK(generated::options_without_effect(system, 600) == "");
  CHECK(generated::wrong_warnings(placement::system(), 40) == "");
}

TEST_CASE("the command of a restarted operator is not mistaken for a duplicate") {
  CHECK(sim::run(swarm::load("tests/data/configurations/placement-operator-restarts.json").plan, 1).as_expected);
}

TEST_CASE("the placement swarm passes, and exercises every property but the collision of points") {
  swarm::comes_through("scenarios/hashing/chaos-placement.json", "hashing.tie");
}

}  // namespace placement_generated_test
