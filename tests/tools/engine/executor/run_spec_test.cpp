// A RunSpec determines its run, and its reproduction command makes the same run.
#include "tools/engine/executor/run_spec.hpp"

#include <sstream>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "algorithms/catalog.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"
#include "tools/engine/executor/run_here.hpp"

namespace orrery::tools::run_spec_test {
namespace {

constexpr const char* chaos_file = "scenarios/raft/chaos.json";

sim::Plan chaos_plan(std::uint64_t seed) {
  const auto scenarios = scenario::load_scenarios(chaos_file, read_file(chaos_file).value(), catalog(), extended_file);
  return scenario::plan_of(scenarios.front(), seed);
}

TEST_CASE("the reproduction command of a spec has every part of it") {
  RunSpec spec{{"my dir/a.json#slow", "nodes=5", {}}, 7, {sim::StrategyKind::pct, 5}};
  spec.source.overrides.set = {"duration=2s"};
  spec.source.overrides.mutants = {"raft.commit_old_term"};
  spec.limits = limits_until("1500ms");
  spec.limits.events = 900;
  const std::string expected =
      "orrery run 'my dir/a.json#slow' --seed 7 --set duration=2s --mutant raft.commit_old_term -k '[nodes=5]' "
      "--until 1.5s --events 900 --strategy pct --depth 5";
  CHECK(reproduction_command(spec) == expected);
}

TEST_CASE("a spec always makes the same run, whatever its choices come from") {
  const sim::Plan plan = chaos_plan(3);
  const RunSpec plain = spec_of(plan, 3, limits_until("3000"));
  const RunSpec pct = spec_of(plan, {sim::StrategyKind::pct}, {3, {}}, plain.limits);
  RunSpec with_picks = plain;
  with_picks.picks = record_picks(plan, spec_of(plan, 4, plain.limits));
  REQUIRE_FALSE(with_picks.picks->picks.empty());
  std::vector<Digest> digests;
  for (const RunSpec& spec : {plain, pct, with_picks}) {
    const Digest digest = run_here(plan, spec).result.digest;
    CHECK(run_here(plan, spec).result.digest == digest);
    CHECK(std::ranges::count(digests, digest) == 0);
    digests.push_back(digest);
  }
}

TEST_CASE("the reproduction command makes the run of its spec") {
  const sim::Plan plan = chaos_plan(11);
  const RunSpec spec = spec_of(plan, {sim::StrategyKind::pct, 4}, {11, {}}, limits_until("2000"));
  std::istringstream command(reproduction_command(spec));
  std::vector<std::string> words;
  for (std::string word; command >> word;) words.push_back(word);
  words.erase(words.begin());
  words.emplace_back("--json");
  const Ran ran = orrery(words);
  CHECK(nlohmann::json::parse(ran.out).at("results").at(0).at("digest") ==
        to_string(run_here(plan, spec).result.digest));
}

}  // namespace
}  // namespace orrery::tools::run_spec_test
