// Compares every mode of the model checker with a search that merges no states, on generated systems. The variable
// ORRERY_GENERATED_SYSTEMS sets how many.
#include <cstdlib>
#include <iterator>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "tests/support/tiers.hpp"
#include "tests/tools/engine/explore/generated_system.hpp"
#include "tests/tools/program.hpp"
#include "tools/dev/bench/plain_search.hpp"
#include "tools/engine/explore/exploration.hpp"
#include "tools/engine/explore/found_run.hpp"

namespace orrery::generated::generated_test {
namespace {

using End = tools::Exploration::End;

constexpr std::uint64_t runs_max = 3'000;

std::vector<tools::SearchLimits> exhaustive_modes() {
  return {{}, {.reduces = false}, {.order = explore::Order::depth}, {.order = explore::Order::novelty}};
}

bench::PlainResult every_run(const tools::SearchStart& start) {
  return bench::search_every_run(start.world, start.budget, start.equivalence.timeless, runs_max);
}

/// Forbids something that a run can observe, and expects a counterexample that replays.
void check_counterexamples(Recipe& recipe, const tools::SearchStart& start, std::uint64_t forbidden) {
  recipe.forbidden = forbidden;
  const std::optional<std::uint32_t> shortest = every_run(start).fails_after;
  REQUIRE(shortest);
  std::vector<tools::SearchLimits> modes = exhaustive_modes();
  modes.push_back({.depth = *shortest});
  if (recipe.seed % 8 == 0) modes.push_back({.memory = 1U << 24U, .jobs = 2});
  modes.push_back({.order = explore::Order::walks, .states = 300});
  for (const tools::SearchLimits& mode : modes) {
    const tools::Exploration result = tools::explore_from(start, mode);
    if (mode.order != explore::Order::walks) CHECK(result.end == End::found);
    if (result.end == End::found)
      CHECK(tools::found_run(start, result.acts, "generated").claim.starts_with("generated."));
  }
}

/// Returns false if the system has too many runs for the oracle.
bool compare(std::uint64_t seed, bool exact) {
  Recipe recipe{seed};
  INFO("seed ", seed, ", exact: ", exact, ", ", recipe.scenario());
  const System system = system_of(recipe);
  const std::array systems{&system};
  tools::StartWords words;
  words.exact = exact;
  const tools::SearchStart start =
      tools::start_of(scenario::load_scenarios("generated.json", recipe.scenario(), systems).front(), words);
  const std::set<std::uint64_t> at_boot = std::exchange(recipe.observed, {});
  if (!every_run(start).exhausted) return false;
  std::set<std::uint64_t> reachable = std::exchange(recipe.observed, {});
  for (const tools::SearchLimits& mode : exhaustive_modes()) {
    CHECK(tools::explore_from(start, mode).end == End::exhausted);
    CHECK(std::ranges::includes(std::exchange(recipe.observed, {}), reachable));
  }
  std::erase_if(reachable, [&](std::uint64_t each) { return at_boot.contains(each); });
  if (!reachable.empty()) check_counterexamples(recipe, start, *reachable.begin());
  return true;
}

TEST_CASE(
    "on generated systems, every mode shows the checkers all that any run shows them, and counterexamples replay" *
    tier::slow()) {
  const char* const wanted = std::getenv("ORRERY_GENERATED_SYSTEMS");
  std::uint64_t seed = 0;
  for (std::uint64_t left = wanted == nullptr ? 60 : std::stoull(wanted); left > 0; ++seed)
    if (compare(seed, false) && compare(seed, true)) --left;
}

TEST_CASE("a static variable, or a checker that sees nothing, gives neither a proof nor a passing campaign") {
  Recipe recipe;
  const System system = system_of(recipe);
  const tools::Folder folder;
  const std::string file = folder.write("generated.json", recipe.scenario());
  const auto explored = [&] {
    return tools::testbed({&system}, {"explore", file, "--timers", "1", "--time", "1h", "--set",
                                      R"(check=["!unchecked.timing", "!unchecked.choices"])"});
  };
  const auto fuzzed = [&] {
    return tools::testbed({&system}, {"fuzz", file, "--seeds", "1..60", "--set", R"(check=["!evidence.faults"])",
                                      "--out", folder.at("out")});
  };
  CHECK_MESSAGE(explored().status == 0, explored().out);
  CHECK(fuzzed().status == 0);

  recipe.has_static_variable = true;
  CHECK(explored().err.find("static variable") != std::string::npos);
  CHECK(fuzzed().out.find("seed 50, which passed, ran differently") != std::string::npos);
  CHECK(tools::testbed({&system}, {"fuzz", "--resume", folder.at("out")}).status == 1);

  recipe = {.checks_nothing = true};
  CHECK(explored().status == 4);
  CHECK(fuzzed().out.find("nothing was checked") != std::string::npos);
}

}  // namespace
}  // namespace orrery::generated::generated_test
