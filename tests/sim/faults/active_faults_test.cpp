// How a fault that has its targets starts and ends, one unit at a time.
#include "sim/faults/active_faults.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "tests/sim/faults/fault_fixture.hpp"

namespace orrery::sim::active_faults_test {
namespace {

using namespace std::chrono_literals;
using probe::Log;

/// Call begin() when the plan is complete.
struct Injecting : FaultFixture {
  std::optional<FaultTriggers> triggers;
  std::optional<ActiveFaults> active;

  void begin() {
    triggers.emplace(plan, true);
    active.emplace(plan);
  }
  [[nodiscard]] FaultContext context() { return {world, run, scripts, *triggers}; }
  void start(std::uint32_t action, std::vector<NodeId> nodes) {
    active->start(context(), {action, {std::move(nodes)}});
  }
};

TEST_CASE_FIXTURE(Injecting, "active faults: staggered units start and end separately") {
  Action& action = add(Verb::crash);
  action.lasting = Spread::fixed(50ms);
  action.stagger = Spread::fixed(10ms);
  begin();
  start(0, {{1}, {2}});
  CHECK(scheduled() == Log{"10 begin_unit", "50 end_unit", "60 end_unit"});
  CHECK((!world.up({1}) && world.up({2})));
  active->on_unit_begins(context(), 0, 1);
  active->on_unit_ends(context(), 0, 0);
  CHECK((world.up({1}) && !world.up({2})));
  CHECK(active->any_temporary_in_force(world));
  active->on_unit_ends(context(), 0, 1);
  active->tidy(context());
  CHECK(active->size() == 0);
  CHECK(active->tally() == ActiveFaults::Tally{1, 1});
  CHECK(run.faults.at("fault1").ended);
}

TEST_CASE_FIXTURE(Injecting, "active faults: when one of two overlapping faults ends, the other applies again") {
  add(Verb::slow).factor = 2000;
  add(Verb::slow).factor = 5000;
  begin();
  start(0, {{1}});
  start(1, {{1}});
  CHECK(world.node({1}).slowness == 5000);
  active->on_unit_ends(context(), 1, 0);
  CHECK(world.node({1}).slowness == 2000);
}

TEST_CASE_FIXTURE(Injecting, "active faults: recovery ends what does not stay, and cancels the units to come") {
  add(Verb::crash);
  Action& permanent = add(Verb::crash);
  permanent.stays = true;
  permanent.stagger = Spread::fixed(1s);
  begin();
  start(0, {{0}});
  start(1, {{1}, {2}});
  active->end_all(context());
  active->on_unit_begins(context(), 1, 1);
  CHECK((world.up({0}) && !world.up({1}) && world.up({2})));
  CHECK(active->any_in_force(world));
}

TEST_CASE_FIXTURE(Injecting, "active faults: the budget counts the nodes that a fault is still going to hit") {
  add(Verb::crash).stagger = Spread::fixed(1s);
  add(Verb::crash).every = Spread::fixed(1s);
  begin();
  const FaultInstance third_crash{1, {{{2}}}};
  CHECK(active->fits_budget(context(), third_crash));
  start(0, {{0}, {1}});
  CHECK(world.up({1}));
  CHECK(!active->fits_budget(context(), third_crash));
}

TEST_CASE_FIXTURE(Injecting, "active faults: a fault counts as skipped until it has an effect") {
  add(Verb::slow).factor = 2000;
  begin();
  world.crash({0}, Lose::nothing);
  triggers->note_start(0, true);
  active->start(context(), {.targets = {{{0}}}, .lacks_effect = true});
  CHECK(triggers->actions()[0].skipped == 1);
  world.restart({0});
  active->tidy(context());
  CHECK(triggers->actions()[0].skipped == 0);
}

}  // namespace
}  // namespace orrery::sim::active_faults_test
