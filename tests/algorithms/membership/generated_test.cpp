// Generated configurations of SWIM and heartbeats, and fixed ones that once failed.
#include "tests/support/generated.hpp"

#include <string>

#include <doctest/doctest.h>

#include "algorithms/membership/system_heartbeats.hpp"
#include "algorithms/membership/system_swim.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace membership_generated_test {

using namespace orrery;

TEST_CASE("generated configurations of SWIM pass") { CHECK(generated::failures(membership::swim_system(), 30) == ""); }

TEST_CASE("the options of SWIM have the declared effects" * tier::nightly()) {
  // Only a script can make a spare join, so swim-spare-timers.json covers spares.
  System without_spares = membership::swim_system();
  for (OptionSpec& option : without_spares.options) option.nodes = "servers";
  CHECK(generated::options_without_effect(without_spares, 300) == "");
  CHECK(generated::wrong_warnings(membership::swim_system(), 40) == "");
}

TEST_CASE("generated configurations of heartbeats pass") {
  CHECK(generated::failures(membership::heartbeats_system(), 30) == "");
}

TEST_CASE("the options of heartbeats have the declared effects" * tier::nightly()) {
  CHECK(generated::options_without_effect(membership::heartbeats_system(), 300) == "");
  CHECK(generated::wrong_warnings(membership::heartbeats_system(), 40) == "");
}

TEST_CASE("unusual timers, clocks and delays cause no false alarm in a failure detector") {
  for (const std::string name :
       {"memberlist-wan", "swim-fast-clock", "swim-spare-timers", "heartbeats-late-heartbeat"}) {
    CAPTURE(name);
    CHECK(sim::run(swarm::load("tests/data/configurations/" + name + ".json").plan, 1).as_expected);
  }
}

}  // namespace membership_generated_test
