// Attempts run one after another. Those of the `guided` strategy run a generation at a time, as in a campaign.
#include "tools/report/results/mutant_score.hpp"

#include <chrono>
#include <utility>
#include <vector>

#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/shrink/shrink.hpp"

namespace orrery::tools {
namespace {

/// The violated property, or how else the run failed. Empty if it passed.
std::string how_it_failed(const sim::RunResult& result) {
  if (result.outcome == sim::RunOutcome::pass) return {};
  return result.violation ? result.violation->claim : std::string(name_of(result.outcome));
}

/// Makes attempts until `finds(attempt, features)` returns true. It fills in the features of the attempt's run.
void try_attempts(const sim::Strategy& strategy, std::uint64_t first_seed, std::uint64_t attempts, const auto& finds) {
  std::vector<std::uint64_t> features;
  if (strategy.kind != sim::StrategyKind::guided) {
    for (std::uint64_t i = 0; i < attempts; ++i)
      if (finds(sim::Attempt{first_seed + i, {}}, features)) return;
    return;
  }
  sim::Guided guided([first_seed](std::uint64_t n) { return first_seed + n; });
  for (std::uint64_t made = 0; made < attempts;)
    for (const sim::Attempt& attempt : guided.next_generation()) {
      if (made++ == attempts || finds(attempt, features)) return;
      static_cast<void>(guided.learn(attempt, features));
    }
}

}  // namespace

MutantScore score(const scenario::Scenario& scenario, const scenario::Scenario* right, const sim::Strategy& strategy,
                  std::uint64_t first_seed, std::uint64_t attempts) {
  MutantScore score;
  const auto begin = std::chrono::steady_clock::now();
  // An attempt counts only if it failed because of the mutant.
  try_attempts(strategy, first_seed, attempts, [&](const sim::Attempt& attempt, std::vector<std::uint64_t>& features) {
    const RunSpec spec = spec_of(scenario.plan, strategy, attempt);
    sim::Attempted attempted = run_here(scenario::plan_of(scenario, attempt.seed), spec);
    ++score.attempts;
    score.events += attempted.result.events;
    features = std::move(attempted.features);
    std::string what = how_it_failed(attempted.result);
    if (what.empty()) return false;
    if (right != nullptr && how_it_failed(run_here(scenario::plan_of(*right, attempt.seed), spec).result) == what) {
      if (score.also_right++ == 0) score.right_fails = std::move(what);
      return false;
    }
    score.found = true;
    score.attempt = attempt;
    score.what = std::move(what);
    return true;
  });
  const auto took = std::chrono::steady_clock::now() - begin;
  score.wall_ns = static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::nanoseconds>(took).count());
  return score;
}

void shrink_find(const scenario::Scenario& scenario, const sim::Strategy& strategy, std::chrono::nanoseconds limit,
                 MutantScore& score) {
  const auto begin = std::chrono::steady_clock::now();
  ShrinkRequest request = request_for(scenario, score.attempt.seed, strategy);
  request.mutations = score.attempt.mutations;
  request.found_at = score.attempt.seed;
  request.time_limit = limit;
  Shrunk shrunk = shrink(request);
  if (shrunk.outcome == Shrunk::Outcome::shrunk) {
    score.steps = shrunk.after.actions;
    score.shrunk = std::move(shrunk.text);
  } else {
    score.not_shrunk = std::move(shrunk.why);
  }
  const auto took = std::chrono::steady_clock::now() - begin;
  score.shrink_ns = static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::nanoseconds>(took).count());
}

}  // namespace orrery::tools
