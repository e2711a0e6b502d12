// Generated configurations of the sharded store, and fixed ones that once failed.
#include "tests/support/generated.hpp"

#include <string>

#include <doctest/doctest.h>

#include "algorithms/store/system.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace store_generated_test {

using namespace orrery;

TEST_CASE("generated configurations of the sharded store pass") {
  CHECK(generated::failures(store::system(), 30) == "");
}

TEST_CASE("the options of the sharded store have the declared effects" * tier::nightly()) {
  CHECK(generated::options_without_effect(store::system(), 300) == "");
  CHECK(generated::wrong_warnings(store::system(), 40) == "");
}

TEST_CASE("a router serves a client that has restarted with an earlier wall clock") {
  CHECK(sim::run(swarm::load("tests/data/configurations/store-client-clock-back.json").plan, 1).as_expected);
}

}  // namespace store_generated_test
