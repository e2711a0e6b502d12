// One node without a world: which events wait, when its syncs complete, and what a crash loses.
#include "sim/world/node.hpp"

#include <chrono>
#include <cstdint>
#include <vector>

#include <doctest/doctest.h>

#include "tests/sim/world/part_fixture.hpp"

namespace orrery::sim::node_test {
namespace {

using namespace std::chrono_literals;
using probe::Log;

struct OneNode : PartFixture {
  Node node = booted(*probe::probes(1))[{0}];  // a sync takes 2 ms

  void append_and_sync() {
    node.disk.append(Message::of(probe::Note{"record"}));
    node.request_sync(context(), node.disk.appended());
  }
  std::vector<NodeId> released_sends() {
    std::vector<NodeId> receivers;
    node.release_sends([&](const HeldSend& send) { receivers.push_back(send.to); });
    return receivers;
  }
};

Event delivery(std::uint64_t id) { return {.kind = EventKind::deliver, .argument = id}; }

TEST_CASE_FIXTURE(OneNode, "node: a send waits until the records before it are durable") {
  append_and_sync();
  CHECK(!node.hold_until_durable({{4}, Message::of(probe::Note{"at once"}), {0}}));
  CHECK(node.hold_until_durable({{5}, Message::of(probe::Note{"later"}), {2}}));
  CHECK(node.hold_until_durable({{6}, Message::of(probe::Note{"promise"}), {1}}));
  CHECK(released_sends().empty());
  CHECK(!node.complete_sync(pop()));
  CHECK(now == 2ms);
  CHECK(released_sends() == std::vector<NodeId>{{6}});
  REQUIRE(node.held.size() == 1);
  CHECK(node.held.front().to == NodeId{5});
}

TEST_CASE_FIXTURE(OneNode, "node: a pending sync covers a second request for the same records") {
  append_and_sync();
  node.request_sync(context(), {1});
  CHECK(queue.size() == 1);
}

TEST_CASE_FIXTURE(OneNode, "node: a crash loses unsynced records, and makes the pending sync stale") {
  append_and_sync();
  CHECK(node.crash_disk(context(), Lose::unsynced) == "unsynced: the disk lost 1 of 1 unsynced records");
  CHECK(take_log() == Log{"n0 disk.survivors: 0 of 2"});
  CHECK(node.go_down(Status::crashed, "").empty());
  CHECK(node.disk.appended() == Lsn{0});
  CHECK(node.is_of_earlier_boot(queue.top()));
}

TEST_CASE_FIXTURE(OneNode, "node: pauses nest, and parked events come before those that are due at the end") {
  node.pause(context(), "test");
  node.pause(context(), "test");
  REQUIRE(node.must_defer(delivery(1)));
  node.defer(context(), delivery(1));
  queue.push(now = 5ms, delivery(2));
  node.resume(context());
  CHECK(node.status == Status::paused);
  node.resume(context());
  CHECK(take_log() == Log{"n0 paused: test", "n0 up: resume"});
  CHECK(pop().argument == 1);
  CHECK(pop().argument == 2);
}

TEST_CASE_FIXTURE(OneNode, "node: a stalled sync completes when the stall ends, and pauses a process that blocks") {
  node.disk.blocks = true;
  node.disk.stalls = 1;
  append_and_sync();
  CHECK(queue.empty());
  CHECK(take_log() == Log{"n0 paused: disk"});
  now = 1s;
  node.unstall_disk(context());
  CHECK(node.status == Status::up);
  CHECK(pop().kind == EventKind::durable);
  CHECK(now == 1s);
}

}  // namespace
}  // namespace orrery::sim::node_test
