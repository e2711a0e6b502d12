// Flap damping, pure: penalties add up and halve, a node is left out above one threshold and used again below another.
#include "algorithms/cluster/monitoring/protocol/damping.hpp"

#include <chrono>
#include <cstdint>

#include <doctest/doctest.h>

#include "algorithms/cluster/monitoring/protocol/rules.hpp"

namespace monitoring_damping_test {

using namespace orrery;
using namespace orrery::monitoring;
using std::chrono::seconds;

TEST_CASE("a penalty halves with each half-life") {
  CHECK(decayed(1'000'000, seconds(0), seconds(15)) == 1'000'000);
  CHECK(decayed(1'000'000, seconds(15), seconds(15)) == 500'000);
  CHECK(decayed(1'000'000, seconds(60), seconds(15)) == 62'500);
  const Penalty part = decayed(1'000'000, seconds(5), seconds(15));  // 2^(-1/3) = 0.793701
  CHECK(part > 793'600);
  CHECK(part < 793'800);
  CHECK(decayed(1'000'000, std::chrono::hours(1'000), seconds(15)) == 0);
}

TEST_CASE("three flaps at once suppress with the usual figures, two do not") {
  const DampingOptions options;
  Damping damping;
  CHECK_FALSE(damping.flap(Monotonic{seconds(1)}, options));
  CHECK_FALSE(damping.flap(Monotonic{seconds(1)}, options));  // 2000 is not above 2000
  CHECK(damping.flap(Monotonic{seconds(1)}, options));
  CHECK(damping.suppressed);
  CHECK_FALSE(damping.flap(Monotonic{seconds(1)}, options));  // it already is
}

TEST_CASE("it is used again when the penalty has decayed below reuse") {
  const DampingOptions options;
  Damping damping;
  for (int i = 0; i < 3; ++i) (void)damping.flap(Monotonic{}, options);
  // 3000 * 2^(-t/15) = 750 at t = 30 s, and below it after.
  CHECK_FALSE(monitoring::Rules().end_suppression(damping, Monotonic{seconds(30)}, options));
  CHECK(monitoring::Rules().end_suppression(damping, Monotonic{seconds(31)}, options));
  CHECK_FALSE(damping.suppressed);
  CHECK_FALSE(monitoring::Rules().end_suppression(damping, Monotonic{seconds(32)}, options));
}

TEST_CASE("however often it flaps, after the longest time it is used again") {
  const DampingOptions options;
  Damping damping;
  for (int i = 0; i < 100; ++i) (void)damping.flap(Monotonic{}, options);
  CHECK(damping.penalty == 750 * 16 * whole_penalty);  // reuse * 2^(60 s / 15 s)
  CHECK_FALSE(monitoring::Rules().end_suppression(damping, Monotonic{seconds(59)}, options));
  CHECK(monitoring::Rules().end_suppression(damping, Monotonic{seconds(61)}, options));
}

TEST_CASE("without a threshold nobody is suppressed") {
  DampingOptions options;
  options.suppress = 0;
  Damping damping;
  for (int i = 0; i < 100; ++i) CHECK_FALSE(damping.flap(Monotonic{}, options));
}

}  // namespace monitoring_damping_test
