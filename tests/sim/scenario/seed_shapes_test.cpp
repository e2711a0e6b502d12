// Some seeds of a swarm have one fault, and a few seeds of unmodified binaries have all optional faults between them.
#include "sim/scenario/seed_shapes.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include <doctest/doctest.h>

#include "tests/support/swarm.hpp"

namespace orrery::scenario::seed_shapes_test {
namespace {

using namespace std::chrono_literals;

constexpr std::string_view small_swarm = R"json({
  "name": "shapes", "duration": {"max": "14s", "faults": "2s", "after_recovery": "500ms"}, "recovery": "10s",
  "system": {"kind": "raft", "nodes": 3},
  "workload": [{"id": "kv", "chance": 0.4, "kind": "kv", "clients": 1, "rate": "20/s"}],
  "faults": [{"id": "fixed", "every": "exp(1s)", "slow": "n1", "factor": 2, "for": "100ms"},
             {"id": "write", "chance": 0.6, "at": "1s", "op": "put k 1"},
             {"id": "crash", "chance": 0.2, "every": "exp(1s)", "crash": "1 of servers", "for": "100ms"},
             {"id": "pause", "chance": 0.2, "every": "exp(1s)", "pause": "leader", "for": "100ms"}]})json";

Scenario loaded(std::string_view text, const LoadOptions& options = {}) {
  return load_scenarios("shapes.json", text, catalog(), {}, options).at(0);
}

bool is_as_written(const sim::Plan& plan) {
  return plan.faults.at(2).chance == sim::billion / 5 && plan.faults.at(3).chance == sim::billion / 5;
}

}  // namespace

TEST_CASE("after the first seeds, every fourth has one of the optional faults, once and early") {
  const Scenario swarm = loaded(small_swarm);
  std::set<std::string> chosen;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    CAPTURE(seed);
    const sim::Plan plan = plan_of(swarm, seed);
    CHECK(plan.faults.at(0).every.has_value());
    CHECK(plan.faults.at(1).chance == sim::billion / 5 * 3);
    REQUIRE(is_as_written(plan) == (seed <= 20 || seed % 4 != 3));
    if (is_as_written(plan)) continue;
    REQUIRE(std::ranges::count(plan.faults, 0U, &sim::Action::chance) == 1);
    const sim::Action& fault = plan.faults.at(plan.faults.at(2).chance == 0U ? 3 : 2);
    CHECK(fault.at == Spread::uniform(0s, 1s));
    CHECK(fault.is_optional());
    chosen.insert(fault.id);
  }
  CHECK(chosen.size() == 2);
}

TEST_CASE("a run of fixed length is not shaped") {
  LoadOptions options;
  options.set = {{"duration", "14s"}};
  CHECK(is_as_written(plan_of(loaded(small_swarm, options), 23)));
}

TEST_CASE("a saved run with one fault is the same run, and is not shaped again") {
  LoadOptions options;
  options.set = {{"seed", "23"}};
  const Scenario swarm = loaded(small_swarm, options);
  const Scenario saved = loaded(canonical_text(resolved(swarm)));
  CHECK(sim::run(saved.plan, 23).digest == sim::run(plan_of(loaded(small_swarm), 23), 23).digest);
  for (std::uint64_t seed = 27; seed < 60; seed += 4)
    CHECK(plan_of(saved, seed).faults.at(2).chance == swarm.plan.faults.at(2).chance);
}

TEST_CASE("five seeds of unmodified binaries have each optional entry as often as its chance says") {
  System binaries;
  binaries.runs_programs = true;
  for (const std::uint64_t first : {1U, 6U, 11U, 16U}) {
    std::map<std::string, int> seeds_with;
    for (std::uint64_t seed = first; seed < first + 5; ++seed) {
      JsonValue root = read_json("shapes.json", small_swarm);
      shape_seed(root, binaries, seed);
      for (const std::string_view list : {"faults", "workload"})
        for (const JsonValue& entry : root.find(list)->items)
          if (const JsonValue* const chance = entry.find("chance"); chance == nullptr || chance->text != "0")
            ++seeds_with[entry.find("id")->text];
    }
    CHECK(seeds_with == std::map<std::string, int>{{"fixed", 5}, {"write", 3}, {"kv", 2}, {"crash", 1}, {"pause", 1}});
  }
}

}  // namespace orrery::scenario::seed_shapes_test
