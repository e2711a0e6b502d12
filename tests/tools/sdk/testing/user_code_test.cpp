// Whatever goes wrong in a test's own code is reported by both searches, and existing code fits into a node.
#include <chrono>
#include <cstddef>
#include <cstdlib>
#include <filesystem>

#include <sys/timerfd.h>

#include "tests/support/tiers.hpp"
#include "tests/tools/sdk/testing/support.hpp"

namespace c_library {
enum Color { red = 3, green = 9 };
struct Entry {
  char name[2];      // NOLINT(*-c-arrays)
  short grid[1][2];  // NOLINT(*-c-arrays)
  Color color;
  double weight;
};
ORRERY_DESCRIBE_FOREIGN(Entry, name, grid, color, weight);
}  // namespace c_library

namespace orrery::testing::user_code {
namespace {

using doctest::Contains;

bool is_zero(Seen seen) { return seen.value == 0; }

/// A node that does this after a message, and only for one of its random choices.
Test test_that(void (*misbehaves)()) {
  Test test("misbehaving");
  test.faults(Faults::none()).dismiss("evidence.faults").node("server", echo).always("zero", is_zero);
  return test.node("client", [misbehaves](Node& node) -> Task<> {
    node.observe(Seen{});
    node.send(node.id("server"), Ask{});
    co_await node.receive<Answer>();
    if (node.random(3) == 2) misbehaves();
  });
}

void check_both_searches(const Test& test, const char* words) {
  for (const Report& report : {test.fuzz({.seeds = 30, .shrink_time = 1s}), test.explore()}) {
    CHECK(report.verdict == Report::Verdict::violated);
    CHECK(text_of(report) == Contains(words));
    CHECK(text_of(report) == Contains("server receives `Ask"));
    CHECK(std::filesystem::exists(report.file));
  }
}

TEST_CASE_FIXTURE(Fixture, "a framework's assertion inside a node fails the run, with steps") {
  check_both_searches(test_that([] { CHECK(2 + 2 == 5); }), "client fails the assertion at user_code_test.cpp:");
  CHECK(test_that([] { WARN(2 + 2 == 5); }).fuzz({.seeds = 30}));
}

TEST_CASE_FIXTURE(Fixture, "a framework's assertion inside a property fails the run") {
  test.node("client", [](Node& node) -> Task<> { co_return node.observe(Seen{4}); }).always("five", [](Seen seen) {
    REQUIRE(seen.value == 5);
    return true;
  });
  CHECK(text_of(test.run()) == Contains(R"(the property "five" fails the assertion)"));
}

TEST_CASE_FIXTURE(Fixture, "an abort or an exit inside a node is a failure with steps" * tier::slow()) {
  check_both_searches(test_that([] { std::abort(); }), "signal 6");
  check_both_searches(test_that([] { std::_Exit(0); }), "exit with status 0");
}

TEST_CASE_FIXTURE(Fixture, "the model checker reports an endless loop" * tier::slow()) {
  const auto loop = [] {
    for (volatile bool forever = true; forever;) {
    }
  };
  const Report report = test_that(loop).explore();
  CHECK(text_of(report) == Contains("took longer than"));
  CHECK(text_of(report) == Contains("server receives `Ask"));
}

TEST_CASE_FIXTURE(Fixture, "a task that awaits something foreign fails the run") {
  test.node("a", [](Node&) -> Task<> { co_await std::suspend_always(); });
  CHECK(text_of(test.run()) == Contains("a awaits something that is neither a Task nor"));
}

TEST_CASE_FIXTURE(Fixture, "inside a node, the standard clocks give simulated time and there is no timerfd") {
  test.node("a", [](Node& node) -> Task<> {
    const auto steady = std::chrono::steady_clock::now();
    const auto system = std::chrono::system_clock::now();
    co_await node.sleep(700ms);
    node.observe(Seen{static_cast<int>((std::chrono::steady_clock::now() - steady) / 1ms)});
    node.observe(Seen{static_cast<int>((std::chrono::system_clock::now() - system) / 1ms)});
    node.observe(Seen{timerfd_create(CLOCK_MONOTONIC, 0)});
  });
  CHECK(seen() == "700 700 -1");
  CHECK(std::chrono::system_clock::now().time_since_epoch() > 24h * 365 * 50);
  test.always("late", [](Seen) { return std::chrono::steady_clock::now().time_since_epoch() > 0s; });
  CHECK(text_of(test.run()) == Contains(R"(the property "late" reads a clock of std::chrono)"));
}

TEST_CASE_FIXTURE(Fixture, "a property that takes an observed type as its state is in doubt") {
  test.node("a", [](Node& node) -> Task<> { co_return node.observe(Seen{5}); });
  const Report report = test.always("small", [](Seen& seen, const Cluster&) { return seen.value < 2; }).run();
  CHECK(report.verdict == Report::Verdict::undecided);
  CHECK(text_of(report) == Contains("write `const Seen&`"));
}

struct Mixed {
  std::vector<c_library::Entry> entries;
  std::vector<std::byte> bytes;
  long long large = 0;
  std::int8_t small = 0;
  float ratio = 0;
  ORRERY_DESCRIBE(Mixed, entries, bytes, large, small, ratio);
};

TEST_CASE("every scalar and a foreign struct are printed, encoded and compared") {
  const Mixed value{{{{'a', 0}, {{-2, 7}}, c_library::green, 0.1}}, {std::byte{255}}, -5, -3, 1.5F};
  CHECK(print(value) ==
        "Mixed{entries: [Entry{name: [97, 0], grid: [-2, 7], color: 9, weight: 0.1}], bytes: [255], large: -5, "
        "small: -3, ratio: 1.5}");
  ByteSink sink;
  encode(sink, value);
  ByteSource source(sink.bytes());
  Mixed copy;
  decode(source, copy);
  CHECK(source.remaining() == 0);
  CHECK(copy == value);
  copy.entries[0].weight = 0.2;
  CHECK(copy != value);
  CHECK(Message::of(copy).hash() != Message::of(value).hash());
}

}  // namespace
}  // namespace orrery::testing::user_code
