// How samples become states, pure: averages, thresholds that differ for the ways in and out, and hold times.
#include <chrono>
#include <cstdint>

#include <doctest/doctest.h>

#include "algorithms/cluster/monitoring/protocol/rules.hpp"

namespace monitoring_states_test {

using namespace orrery;
using namespace orrery::monitoring;
using std::chrono::seconds;

namespace {

constexpr Ratio percent(std::int64_t value) { return {value * 10'000'000}; }
constexpr Thresholds some_thresholds{percent(80), percent(90), percent(70)};

}  // namespace

TEST_CASE("the first sample is the average, and each further one pulls by its weight") {
  Average average;
  monitoring::Rules().smooth(average, percent(40), percent(25));
  CHECK(average.value == percent(40));
  monitoring::Rules().smooth(average, percent(80), percent(25));
  CHECK(average.value == percent(50));
  monitoring::Rules().smooth(average, percent(10), percent(25));
  CHECK(average.value == percent(40));
  monitoring::Rules().smooth(average, percent(99), percent(100));
  CHECK(average.value == percent(99));
}

TEST_CASE("an average stays within its samples, for ratios from nothing to a million") {
  for (const std::int64_t weight : {1'000'000, 123'456'789, 999'999'999, 1'000'000'000}) {
    Average average;
    std::int64_t least = 0;
    std::int64_t most = 0;
    std::uint64_t luck = 1;
    for (int i = 0; i < 2000; ++i) {
      luck = luck * 6364136223846793005U + 1442695040888963407U;
      const auto sample = static_cast<std::int64_t>((luck >> 33U) % 1'000'003) * (i % 3 == 0 ? 1'000'000'000 : 997);
      least = i == 0 ? sample : std::min(least, sample);
      most = i == 0 ? sample : std::max(most, sample);
      monitoring::Rules().smooth(average, {sample}, {weight});
      REQUIRE(average.value.parts_per_billion >= least);
      REQUIRE(average.value.parts_per_billion <= most);
    }
  }
}

TEST_CASE("hard at the enter threshold, and until below the leave threshold") {
  Gauge gauge;
  const auto note = [&](std::int64_t value, int at) {
    monitoring::Rules().update_level(gauge, percent(value), Monotonic{seconds(at)}, some_thresholds, seconds(10));
    return gauge.level;
  };
  CHECK(note(89, 1) == Level::normal);
  CHECK(note(90, 2) == Level::hard);
  CHECK(note(75, 3) == Level::hard);
  CHECK(note(70, 4) == Level::hard);
  CHECK(note(69, 5) == Level::normal);
}

TEST_CASE("the soft threshold must be exceeded for the grace period without a break") {
  Gauge gauge;
  const auto note = [&](std::int64_t value, int at) {
    monitoring::Rules().update_level(gauge, percent(value), Monotonic{seconds(at)}, some_thresholds, seconds(10));
    return gauge.level;
  };
  CHECK(note(85, 0) == Level::normal);
  CHECK(note(85, 9) == Level::normal);
  CHECK(note(79, 10) == Level::normal);
  CHECK(note(85, 11) == Level::normal);
  CHECK(note(80, 20) == Level::normal);
  CHECK(note(80, 21) == Level::soft);
  CHECK(note(71, 22) == Level::soft);
  CHECK(note(95, 23) == Level::hard);
  CHECK(note(71, 24) == Level::hard);
  CHECK(note(50, 25) == Level::normal);
}

TEST_CASE("a state lasts for its hold time, and silence does not wait for it") {
  Condition condition;
  CHECK(monitoring::Rules().change_state(condition, NodeState::healthy, Monotonic{seconds(1)},
                                         seconds(5)));  // the first needs no hold
  CHECK_FALSE(monitoring::Rules().change_state(condition, NodeState::healthy, Monotonic{seconds(2)}, seconds(5)));
  CHECK_FALSE(monitoring::Rules().change_state(condition, NodeState::pressure, Monotonic{seconds(5)}, seconds(5)));
  CHECK(monitoring::Rules().change_state(condition, NodeState::pressure, Monotonic{seconds(6)}, seconds(5)));
  CHECK(monitoring::Rules().change_state(condition, NodeState::unreachable, Monotonic{seconds(7)}, seconds(5)));
  CHECK_FALSE(monitoring::Rules().change_state(condition, NodeState::healthy, Monotonic{seconds(11)}, seconds(5)));
  CHECK(monitoring::Rules().change_state(condition, NodeState::healthy, Monotonic{seconds(12)}, seconds(5)));
}

}  // namespace monitoring_states_test
