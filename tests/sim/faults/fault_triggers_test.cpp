// When an action fires, and when it is exhausted.
#include "sim/faults/fault_triggers.hpp"

#include <chrono>
#include <cstdint>
#include <vector>

#include <doctest/doctest.h>

#include "tests/sim/faults/fault_fixture.hpp"

namespace orrery::sim::fault_triggers_test {
namespace {

using namespace std::chrono_literals;
using probe::Log;

struct Triggering : FaultFixture {
  /// As after a fault event, which may have changed anything.
  void watch(FaultTriggers& triggers) {
    const Event event{EventKind::fault};
    triggers.watch(world, run, scripts, {&event}, {});
  }
};

TEST_CASE_FIXTURE(Triggering, "fault triggers: the first event follows from `at`, `every` and `when`") {
  add(Verb::crash).at = Spread::fixed(100ms);
  add(Verb::crash).every = Spread::fixed(200ms);
  Action& conditional = add(Verb::crash);
  conditional.when = parse_condition("count(here) == 4");
  conditional.from = 300ms;
  add(Verb::isolate);
  FaultTriggers triggers(plan, true);
  for (std::uint32_t index = 0; index < 3; ++index) CHECK(!triggers.schedule(world, index));
  CHECK(triggers.schedule(world, 3));
  CHECK(scheduled() == Log{"100 fire", "200 fire", "300 arm"});
}

TEST_CASE_FIXTURE(Triggering, "fault triggers: a recurring action is exhausted after `times`, skipped ones included") {
  Action& action = add(Verb::restart);
  action.every = Spread::fixed(100ms);
  action.times = 2;
  FaultTriggers triggers(plan, true);
  REQUIRE(triggers.on_due(world, 0));
  triggers.note_no_target(0);
  CHECK(triggers.awaited().faults == 1);
  REQUIRE(triggers.on_due(world, 0));
  triggers.note_start(0, false);
  triggers.exhaust_if_done(0);
  CHECK(scheduled() == Log{"100 fire"});
  CHECK(triggers.awaited().faults == 0);
  CHECK(!triggers.on_due(world, 0));
}

TEST_CASE_FIXTURE(Triggering, "fault triggers: a condition fires when it becomes true, not while it stays so") {
  Action& action = add(Verb::restart);
  action.when = parse_condition("count(here) < 5");
  action.times = 3;
  FaultTriggers triggers(plan, true);
  triggers.arm(0);
  watch(triggers);
  CHECK(scheduled().empty());
  for (const NodeId node : {NodeId{1}, NodeId{2}}) {
    world.crash(node, Lose::nothing);
    watch(triggers);
    CHECK(scheduled() == Log{"0 fire"});
  }
}

TEST_CASE_FIXTURE(Triggering, "fault triggers: an action without a target fires again once it has one") {
  add(Verb::pause, "here");
  for (std::uint32_t node = 0; node < 5; ++node) world.crash({node}, Lose::nothing);
  FaultTriggers triggers(plan, true);
  triggers.note_no_target(0);
  watch(triggers);
  CHECK(scheduled().empty());
  world.restart({2});
  watch(triggers);
  CHECK(scheduled() == Log{"0 fire"});
  CHECK(!triggers.is_watching());
}

TEST_CASE_FIXTURE(Triggering, "fault triggers: an action that is due during the setup waits for its end") {
  add(Verb::crash);
  FaultTriggers triggers(plan, true);
  triggers.postpone();
  CHECK(!triggers.on_due(world, 0));
  CHECK(triggers.release(1s) == std::vector<std::uint32_t>{0});
  CHECK(triggers.on_due(world, 0));
}

}  // namespace
}  // namespace orrery::sim::fault_triggers_test
