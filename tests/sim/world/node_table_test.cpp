// The node table shares nodes between forks, and tells which queued events will happen.
#include "sim/world/node_table.hpp"

#include <chrono>
#include <vector>

#include <doctest/doctest.h>

#include "tests/sim/world/part_fixture.hpp"

namespace orrery::sim::node_table_test {
namespace {

using namespace std::chrono_literals;

struct ThreeNodes : PartFixture {
  NodeTable nodes = booted(*probe::probes(3));

  void set_timer(NodeId id, Duration after) {
    Node& node = nodes.write(id);
    node.timers.set(context(), node.clock, {9}, after);
  }
  void crash(NodeId id) { CHECK(nodes.write(id).go_down(Status::crashed, "").empty()); }
};

TEST_CASE_FIXTURE(ThreeNodes, "node table: a fork copies only the nodes that it writes") {
  NodeTable fork = nodes;
  fork.write({1}).erring = 5;
  CHECK(&fork[{0}] == &nodes[{0}]);
  CHECK(nodes[{1}].erring == 0);
}

TEST_CASE_FIXTURE(ThreeNodes, "node table: only live timers are pending, at the time for which they were last set") {
  set_timer({0}, 1ms);
  set_timer({1}, 2ms);
  set_timer({2}, 3ms);
  crash({0});
  nodes.write({1}).timers.cancel({9});
  set_timer({2}, 7ms);
  const std::vector<PendingEvent> pending = nodes.pending(queue);
  REQUIRE(pending.size() == 1);
  CHECK(pending.front().at == 7ms);
  CHECK(pending.front().argument == 9);
  CHECK(nodes.first_pending(queue)->id == pending.front().id);
  CHECK(!nodes.has_timer_due(queue, {2}, 6ms));
  CHECK(nodes.has_timer_due(queue, {2}, 7ms));

  REQUIRE(nodes.skip_stale_timers(queue));
  CHECK(queue.size() == 1);
  CHECK(queue.top_at() == 7ms);
  crash({2});
  CHECK(!nodes.skip_stale_timers(queue));
}

TEST_CASE_FIXTURE(ThreeNodes, "node table: crashed nodes use up the room for crashes") {
  crash({0});
  CHECK(nodes.room_for_crashes(std::nullopt) == 3);
  CHECK(nodes.room_for_crashes(2) == 1);
  CHECK(nodes.room_for_crashes(0) == 0);
}

}  // namespace
}  // namespace orrery::sim::node_table_test
