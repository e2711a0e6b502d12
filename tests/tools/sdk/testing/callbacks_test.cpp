// What code with callbacks needs: timers, syncs, operations in flight, and labels for its bytes.
#include <string>
#include <vector>

#include "tests/support/tiers.hpp"
#include "tests/tools/sdk/testing/support.hpp"

namespace orrery::testing::callbacks {
namespace {

using doctest::Contains;

struct Opaque {
  std::string bytes;
  ORRERY_DESCRIBE(Opaque, bytes);
};
struct Labeled {
  std::string bytes;
  ORRERY_DESCRIBE(Labeled, bytes);
  [[nodiscard]] std::string label() const { return "a packet of " + std::to_string(bytes.size()); }
};

bool any(Seen) { return true; }

TEST_CASE_FIXTURE(Fixture, "timers call back in the order of their times, unless they are canceled") {
  test.always("any", any).node("a", [](Node& node) -> Task<> {
    node.after(30ms, [&node] { node.observe(Seen{30}); });
    const Node::Timer late = node.after(20ms, [&node] { node.observe(Seen{20}); });
    node.after(10ms, [&node, late] { late.cancel(), node.observe(Seen{10}); });
    node.after(5ms, [&node] { node.observe(Seen{5}); }).cancel();
    node.after(0ms, [&node] { node.observe(Seen{1}); });
    Node::Timer().cancel();
    co_return node.observe(Seen{0});
  });
  CHECK(seen() == "0 1 10 30");
}

TEST_CASE_FIXTURE(Fixture, "what sync_then() has confirmed survives every crash") {
  test.faults({}).node("a", [](Node& node) -> Task<> {
    node.observe(Answer{static_cast<int>(node.recovered<Ask>().size())});
    for (int count = static_cast<int>(node.recovered<Ask>().size());;) {
      node.append(Ask{++count});
      node.sync_then([&node, count] { node.observe(Seen{count}); });
      co_await node.sleep(5ms);
    }
  });
  test.always(
      "in order", [](Seen synced, int& last) { return std::exchange(last, synced.value) < synced.value; },
      [](Answer recovered, int& last) { return recovered.value >= last; });
  const Report report = test.fuzz({.seeds = 20});
  CHECK_MESSAGE(report.passed, report.text);
}

/// Two writes and then a read are in flight at once, and complete in reverse.
Report overlapping_operations(int read_gives) {
  Fixture fixture;
  fixture.test.linearizable("register").node("a", [read_gives](Node& node) -> Task<> {
    const Node::Operation first = node.invoke(Call::write, "x", 1);
    const Node::Operation second = node.invoke(Call::write, "x", 2);
    node.after(2ms, [first] { first.complete(); });
    node.after(1ms, [second] { second.complete(); });
    co_await node.sleep(3ms);
    node.invoke(Call::read, "x").complete(read_gives);
  });
  return fixture.test.run();
}

TEST_CASE("several operations can be in flight") {
  CHECK(overlapping_operations(1));
  CHECK(overlapping_operations(2));
  CHECK(overlapping_operations(3).violated == "linearizable");
}

TEST_CASE_FIXTURE(Fixture, "an operation ends only once") {
  test.linearizable("register").node("a", [](Node& node) -> Task<> {
    const Node::Operation write = node.invoke(Call::write, "x", 1);
    write.complete();
    co_return write.fail();
  });
  CHECK(text_of(test.run()) == Contains("ends an operation that has already ended"));
}

TEST_CASE_FIXTURE(Fixture, "bytes are shown in hexadecimal, or with their type's label") {
  test.always("any", any).node("a", [](Node& node) -> Task<> {
    node.send(node.id(), Opaque{std::string("\0\xff", 2)});
    node.send(node.id(), Labeled{"abc"});
    co_await node.receive<Opaque>();
    co_await node.receive<Labeled>();
    node.observe(Seen{});
  });
  const Report report = test.run();
  CHECK(text_of(report) == Contains("`Opaque bytes=0x00ff`"));
  CHECK(text_of(report) == Contains("`a packet of 3`"));
}

TEST_CASE_FIXTURE(Fixture, "a report folds repeated steps" * tier::slow()) {
  test.always("none", [](Seen) { return false; }).node("a", [](Node& node) -> Task<> {
    for (int i = 0; i < 50; ++i) co_await node.sleep(1ms);
    node.observe(Seen{});
  });
  CHECK(text_of(test.fuzz({.seeds = 1})) == Contains("this repeats 49 more times"));
}

TEST_CASE_FIXTURE(Fixture, "a random sleep is minimized together with the timers that wait for it") {
  test.faults({}).always("none", [](Seen) { return false; }).nodes("poller", 3, [](Node& node) -> Task<> {
    for (;;) co_await node.sleep(20ms);
  });
  test.node("late", [](Node& node) -> Task<> {
    co_await node.sleep(node.random(10ms, 1500ms));
    node.observe(Seen{});
  });
  const Report report = test.faults({.crashes = false, .pauses = false}).fuzz({.seeds = 1});
  CHECK(text_of(report) == Contains("10ms      late's sleep timer fires"));
}

TEST_CASE_FIXTURE(Fixture, "a run that fails just after the faults have ended is minimized to steps too") {
  test.node("sender", [](Node& node) -> Task<> {
    for (;; node.send(node.id("slow"), Ask{})) co_await node.sleep(50ms);
  });
  test.always("one at a time", [](Seen syncing) { return syncing.value < 2; }).node("slow", [](Node& node) -> Task<> {
    for (int syncing = 0;;) {
      co_await node.receive<Ask>();
      node.append(Ask{});
      node.sync_then([&] { node.observe(Seen{syncing--}); });
      ++syncing;
    }
  });
  Faults pauses = Faults::none();
  pauses.pauses = true;
  pauses.reliable = {"sender"};
  test.faults(pauses).scenario(R"({"faults+": [{"at": "1ms", "pause": "slow", "for": "1999ms"}]})");
  const Report report = test.fuzz({.seeds = 1});
  CHECK_MESSAGE(report.text.find("2s ") == std::string::npos, report.text);
  CHECK(report.violated == "one at a time");
}

}  // namespace
}  // namespace orrery::testing::callbacks
