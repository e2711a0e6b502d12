// Timers keep one entry each in the event queue, and move it only when it reaches the front.
#include "sim/world/timers.hpp"

#include <chrono>

#include <doctest/doctest.h>

#include "tests/sim/world/part_fixture.hpp"

namespace orrery::sim::timers_test {
namespace {

using namespace std::chrono_literals;

constexpr TimerId election{7};

struct OneNode : PartFixture {
  NodeClock clock;
  Timers timers;
  OneNode() { timers.reset({3}, 1); }
  void set(Duration after) { timers.set(context(), clock, election, after); }
};

TEST_CASE_FIXTURE(OneNode, "timers: a timer is queued for its node, and fires once") {
  set(10ms);
  const Event entry = pop();
  CHECK(now == 10ms);
  CHECK(entry.node == NodeId{3});
  REQUIRE(timers.is_current(entry));
  CHECK(timers.fire(entry) == election);
  CHECK(!timers.begin()->armed);
  CHECK(queue.empty());
}

TEST_CASE_FIXTURE(OneNode, "timers: setting a timer for later adds no entry") {
  set(10ms);
  set(30ms);
  CHECK(queue.size() == 1);
  CHECK(queue.top_at() == 10ms);
  timers.skip_first_entry(queue);
  CHECK(queue.size() == 1);
  CHECK(queue.top_at() == 30ms);
}

TEST_CASE_FIXTURE(OneNode, "timers: setting a timer for earlier makes its old entry stale") {
  set(30ms);
  set(10ms);
  CHECK(timers.is_current(pop()));
  CHECK(!timers.is_current(pop()));
}

TEST_CASE_FIXTURE(OneNode, "timers: the entry of a canceled timer is dropped, and the timer can be set again") {
  set(10ms);
  timers.cancel(election);
  timers.skip_first_entry(queue);
  CHECK(queue.empty());
  set(20ms);
  REQUIRE(queue.size() == 1);
  CHECK(queue.top_at() == 20ms);
}

TEST_CASE_FIXTURE(OneNode, "timers: the entries of an earlier boot are stale") {
  set(10ms);
  timers.reset({3}, 2);
  CHECK((timers.begin() == timers.end()));
  CHECK(!timers.is_current(queue.top()));
}

TEST_CASE_FIXTURE(OneNode, "timers: a timer fires sooner when its clock speeds up") {
  set(100ms);
  clock.set_drift(1'000'000, now);
  timers.retime(context(), clock);
  CHECK(timers.is_current(pop()));
  CHECK(now == 50ms);
}

}  // namespace
}  // namespace orrery::sim::timers_test
