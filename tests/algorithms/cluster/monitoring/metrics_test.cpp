// What a node measures, pure: busy time is an integral, memory follows the work, a disk fills.
#include "algorithms/cluster/monitoring/protocol/metrics.hpp"

#include <chrono>
#include <cstdint>

#include <doctest/doctest.h>

namespace monitoring_metrics_test {

using namespace orrery;
using namespace orrery::monitoring;
using std::chrono::milliseconds;
using std::chrono::seconds;

TEST_CASE("cpu is the busy share of the whole interval, not of its last instant") {
  BusyTime busy;
  busy.note(4, Monotonic{milliseconds(250)});
  busy.note(0, Monotonic{milliseconds(500)});  // a quarter of a second on all four
  CHECK(busy.take(4, Monotonic{seconds(1)}) == Ratio{250'000'000});
  CHECK(busy.take(4, Monotonic{seconds(2)}) == Ratio{0});
  busy.note(1, Monotonic{seconds(2)});
  CHECK(busy.take(4, Monotonic{seconds(3)}) == Ratio{250'000'000});  // what is busy stays busy into the next
  CHECK(busy.take(4, Monotonic{seconds(4)}) == Ratio{250'000'000});
}

TEST_CASE("busy time adds up over hours and many servers") {
  BusyTime busy;
  busy.note(256, Monotonic{});
  CHECK(busy.take(256, Monotonic{std::chrono::hours(1)}) == Ratio{1'000'000'000});
  CHECK(busy.take(256, Monotonic{std::chrono::hours(1)}) == Ratio{0});  // no time, no share
}

TEST_CASE("memory is the base, what is held, and what was leaked") {
  MemoryOptions memory;
  memory.base = 100;
  memory.per_request = 10;
  memory.leak = 3;
  NodeMetrics metrics;
  CHECK(metrics.memory(0, memory) == 100);
  CHECK(metrics.memory(5, memory) == 150);
  for (int i = 0; i < 7; ++i) metrics.served(memory, DiskOptions{});
  CHECK(metrics.memory(5, memory) == 171);
}

TEST_CASE("a disk is full when the next request has no room") {
  DiskOptions disk;
  disk.size = 10;
  disk.per_request = 4;
  NodeMetrics metrics;
  metrics.served(MemoryOptions{}, disk);
  CHECK_FALSE(metrics.disk_full(disk));
  metrics.served(MemoryOptions{}, disk);
  CHECK(metrics.disk_full(disk));
  CHECK(metrics.written == 8);
  disk.per_request = 0;
  CHECK_FALSE(metrics.disk_full(disk));
}

}  // namespace monitoring_metrics_test
