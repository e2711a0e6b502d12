// A request tries only one run, so that the page stays responsive and can stop the search.
#include "tools/teach/web/core/bug_search.hpp"

#include <algorithm>
#include <cstddef>
#include <span>
#include <utility>

#include "sim/run/run.hpp"
#include "tools/engine/fuzz/mutant_swarms.hpp"

namespace orrery::web {
namespace {

constexpr std::uint64_t seeds_max = 5'000;  // as in `orrery mutants`

/// The violated property or the failed assertion. Empty if the run has neither.
std::string bug_shown(const scenario::Scenario& scenario, std::uint64_t seed, std::uint64_t events) {
  const sim::RunResult result =
      sim::run(scenario::plan_of(scenario, seed), seed, nullptr, {.until_event = events, .until_time = {}});
  if (result.violation) return result.violation->claim;
  return result.outcome == sim::RunOutcome::crash ? result.failure : std::string();
}

Json without_mutants(Json recipe) {
  recipe.erase("mutants");
  return recipe;
}

}  // namespace

BugSearch::BugSearch(const Library& library, const Json& recipe)
    : library_(library), mutants_(recipe.value("mutants", std::vector<std::string>())) {
  const std::size_t point = recipe.value("point", std::size_t{0});
  own_ = {{{"point", point}, {"mutants", mutants_}},
          library.load(recipe).at(point),
          library.load(without_mutants(recipe)).at(point)};
  own_.seed = own_.last_seed = own_.with_bug.plan.seed;
  candidates_.push_back(own_);
}

Json BugSearch::try_next(std::uint64_t events) {
  if (tried_ == 1) {
    add_lessons();
    add_swarm();
  }
  if (candidates_.empty()) return {{"tried", tried_}, {"exhausted", true}};
  Candidate next = std::move(candidates_.front());
  candidates_.pop_front();
  Json progress{{"tried", ++tried_}};
  const std::string shown = bug_shown(next.with_bug, next.seed, events);
  if (!shown.empty() && (!next.without_bug || bug_shown(*next.without_bug, next.seed, events) != shown)) {
    progress["found"] = next.place;
    if (next.seed != next.with_bug.plan.seed) progress["found"]["seed"] = next.seed;
  }
  if (next.seed++ < next.last_seed) candidates_.push_back(std::move(next));
  return progress;
}

void BugSearch::add_lessons() {
  if (mutants_.empty()) return;
  const std::string name = Json(mutants_.front()).dump();
  for (const auto& [file, text] : library_.files()) {
    if (!text.contains(name) || !text.contains("\"violates\"")) continue;
    const std::vector<scenario::Scenario> points = library_.load({{"file", file}, {"text", text}});
    for (std::size_t point = 0; point < points.size(); ++point) {
      const sim::Plan& plan = points[point].plan;
      if (plan.expect.kind != sim::Expectation::Kind::violates || !std::ranges::is_permutation(plan.mutants, mutants_))
        continue;
      const Json place{{"file", file}, {"point", point}, {"mutants", Json::array()}};
      candidates_.push_back({place, points[point], std::nullopt, plan.seed, plan.seed});
    }
  }
}

void BugSearch::add_swarm() {
  const System& system = *own_.with_bug.system;
  const auto is_chosen = [&](const MutantSpec& spec) { return std::ranges::count(mutants_, spec.name) > 0; };
  const auto mutant = std::ranges::find_if(system.mutants, is_chosen);
  if (mutant == system.mutants.end()) return;
  std::vector<std::string> paths;
  for (const auto& [file, text] : library_.files()) paths.push_back(file);
  auto swarms = tools::swarm_files(std::move(paths), library_.reader());
  // A part of the system, such as the failover of a cluster, may have swarm tests of its own.
  const std::string family = mutant->name.substr(0, mutant->name.find('.'));
  const auto is_of_family = [&](const std::string& name) { return name.starts_with(family + "."); };
  const bool is_of_part = swarms.contains(family) && std::ranges::all_of(mutants_, is_of_family);
  for (const std::string& file : swarms[is_of_part ? family : system.name]) {
    const Json recipe{{"file", file}, {"text", library_.files().at(file)}, {"mutants", mutants_}};
    const std::vector<scenario::Scenario> correct = library_.load(without_mutants(recipe));
    if (std::ranges::count(correct.front().system->mutants, mutant->name, &MutantSpec::name) == 0 ||
        !tools::can_detect(correct, *mutant))
      continue;
    const std::vector<scenario::Scenario> buggy = library_.load(recipe);
    for (std::size_t point = 0; point < buggy.size(); ++point) {
      const Json place{{"file", file}, {"point", point}, {"mutants", mutants_}};
      candidates_.push_back({place, buggy[point], correct.at(point), 1, seeds_max});
    }
    return;
  }
  candidates_.push_back({own_.place, own_.with_bug, own_.without_bug, 1, seeds_max});
}

}  // namespace orrery::web
