// Pending conditions are reevaluated only when their inputs change, which must not alter any run. Each fires exactly
// when it would if evaluated after every event, and ten thousand cost little more than one.
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "sim/scripting/evaluate.hpp"
#include "tests/sim/scenario/fault_story.hpp"
#include "tests/support/sanitized.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::scenario::many_conditions_test {
namespace {

using sim::World;

/// Faults that wait for these conditions and have no visible effect.
std::string harmless(const std::vector<std::string>& conditions) {
  std::string faults = R"({"id": "gone", "at": "300ms", "crash": "n2", "for": "200ms", "as": "victim"},)"
                       R"({"id": "busy_one", "when": "n1 is busy and n1.heard >= 9", "pause": "n1", "for": "50ms"})";
  for (std::size_t i = 0; i < conditions.size(); ++i)
    faults += fmt::format(R"(, {{"id": "f{}", "times": 1000000, "clock_jump": "n5", "by": "0ms", "when": "{}"}})", i,
                          conditions[i]);
  return R"("faults": [)" + faults + "]";
}

}  // namespace

TEST_CASE("a condition fires each time it becomes true, whatever its inputs") {
  const std::vector<std::string> conditions{
      "n1 is busy",
      "not n1 is busy",
      "count(busy) == 1",
      "count(busy) == 1 and n1.heard >= 4",
      "n1.heard >= 3",
      "4 < n1.heard",
      "n1.heard == 5 or n1.heard == 7",
      "n1.heard != 6 and n1.heard != 8",
      "n1.heard == n2.heard",
      "since(gone) > 100ms",
      "since(gone) > 100ms and since(gone) < 250ms",
      "since(gone) > 50ms and n1 is busy",
      "fault gone started",
      "fault gone ended and n1 is busy",
      "not fault gone ended and n1.heard > 2",
      "fault gone started and not fault gone ended or n1.heard == 2",
      "fault busy_one started and count(busy) == 0",
      "w.ops.ok >= 5",
      "w.ops.ok == 7 or w.ops.invoked == 9",
      "w.goodput > 0.5",
      "messages.sent > 30",
      "victim is quiet and n1.heard > 1",
      "count(servers & quiet) < 5",
      "healed",
  };
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    const sim::Plan plan = plan_of(harmless(conditions), 5, "1s");
    World world = sim::make_world(plan, seed);
    std::vector<std::uint64_t> turned(conditions.size());
    std::vector<bool> was(conditions.size());
    while (world.step_until(plan.duration)) {
      const sim::Faults& faults = faults_of(world);
      for (std::size_t i = 0; i < conditions.size(); ++i) {
        if (!faults.actions()[i + 2].armed) continue;
        const bool now = sim::Evaluator(world, plan, faults.state()).holds(*plan.faults[i + 2].when);
        turned[i] += now && !was[i] ? 1U : 0U;
        was[i] = now;
      }
    }
    std::size_t moved = 0;
    for (std::size_t i = 0; i < conditions.size(); ++i) {
      CAPTURE(conditions[i]);
      CHECK(faults_of(world).actions()[i + 2].fired == turned[i]);
      moved += turned[i] > 0 ? 1U : 0U;
    }
    CHECK(moved + 2 >= conditions.size());
  }
}

TEST_CASE("very many faults that wait for a condition" * tier::slow()) {
  constexpr int many = sanitized ? 500 : 10'000;  // what is quadratic takes minutes here
  for (const char* when : {"n1 is busy and n1.heard == 3", "n1.heard == {0}", "fault f{1} ended", "since(f0) > {0}ms",
                           "w.ops.ok == {0}", "sent Say#{0}", "delivered Heard"}) {
    std::string faults = R"({"id": "f0", "at": "10ms", "clock_jump": "n5", "by": "0ms"})";
    for (int i = 1; i <= many; ++i)
      faults += fmt::format(R"(, {{"id": "f{}", "clock_jump": "n5", "by": "0ms", "when": "{}"}})", i,
                            fmt::format(fmt::runtime(when), i, i - 1));
    World world = sim::make_world(plan_of(R"("budget": "none", "faults": [)" + faults + "]", 5, "1s"), 1);
    CAPTURE(std::string(when));
    CHECK(world.run_until(std::chrono::seconds(1)));
    CHECK(world.events() > many);
  }
}

}  // namespace orrery::scenario::many_conditions_test
