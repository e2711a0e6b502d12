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

class Search {
 public:
  Search(const scenario::Scenario& scenario, const scenario::Scenario* right, const sim::Strategy& strategy,
         MutantScore& score)
      : scenario_(scenario), right_(right), strategy_(strategy), score_(score) {}

  void run(std::uint64_t first_seed, std::uint64_t attempts) {
    if (strategy_.kind != sim::StrategyKind::guided) {
      for (std::uint64_t i = 0; i < attempts; ++i)
        if (finds({first_seed + i, {}})) return;
      return;
    }
    sim::Guided guided([first_seed](std::uint64_t n) { return first_seed + n; });
    while (score_.attempts < attempts) {
      std::vector<sim::Attempt> generation = guided.next_generation();
      if (generation.size() > attempts - score_.attempts) generation.resize(attempts - score_.attempts);
      for (const sim::Attempt& attempt : generation) {
        std::vector<std::uint64_t> features;
        if (finds(attempt, &features)) return;
        static_cast<void>(guided.learn(attempt, features));
      }
    }
  }

 private:
  /// Whether the attempt failed because of the mutant. If so, records how in the score.
  bool finds(const sim::Attempt& attempt, std::vector<std::uint64_t>* features = nullptr) {
    const RunSpec spec = spec_of(scenario_.plan, strategy_, attempt);
    sim::Attempted attempted = run_here(scenario::plan_of(scenario_, attempt.seed), spec);
    ++score_.attempts;
    score_.events += attempted.result.events;
    if (features != nullptr) *features = std::move(attempted.features);
    std::string what = how_it_failed(attempted.result);
    if (what.empty()) return false;
    if (right_ != nullptr && how_it_failed(run_here(scenario::plan_of(*right_, attempt.seed), spec).result) == what) {
      if (score_.also_right++ == 0) score_.right_fails = std::move(what);
      return false;
    }
    score_.found = true;
    score_.attempt = attempt;
    score_.what = std::move(what);
    return true;
  }

  const scenario::Scenario& scenario_;
  const scenario::Scenario* right_;
  const sim::Strategy& strategy_;
  MutantScore& score_;
};

}  // namespace

MutantScore score(const scenario::Scenario& scenario, const scenario::Scenario* right, const sim::Strategy& strategy,
                  std::uint64_t first_seed, std::uint64_t attempts) {
  MutantScore score;
  const auto begin = std::chrono::steady_clock::now();
  Search(scenario, right, strategy, score).run(first_seed, attempts);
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
