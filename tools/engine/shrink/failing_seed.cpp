// A run is cheap compared with minimizing or explaining it, so many seeds are tried.
#include "tools/engine/shrink/failing_seed.hpp"

#include <string>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/engine/executor/process_pair.hpp"
#include "tools/engine/executor/run_here.hpp"

namespace orrery::tools {
namespace {

constexpr std::uint64_t other_seeds = 200;

/// Whether the run fails. Killing its process counts as a failure.
bool fails(const scenario::Scenario& scenario, const sim::Strategy& strategy, std::uint64_t seed, sim::Trials& trials) {
  bool failed = false;
  const std::string* const death = trials.run([&] {
    const sim::RunOutcome outcome =
        run_here(scenario::plan_of(scenario, seed), {.seed = seed, .strategy = strategy}).result.outcome;
    failed = outcome != sim::RunOutcome::pass && outcome != sim::RunOutcome::stuck;
  });
  return death != nullptr || failed;
}

}  // namespace

const scenario::Scenario& the_scenario(const std::vector<scenario::Scenario>& scenarios, std::string_view who_needs) {
  if (scenarios.size() == 1) return scenarios.front();
  std::string text = fmt::format("{} exactly one scenario; choose one of", who_needs);
  for (const scenario::Scenario& each : scenarios) text += "\n  " + label_of(each.plan);
  throw BadInput(text);
}

std::uint64_t failing_seed(const scenario::Scenario& scenario, const sim::Strategy& strategy) {
  const sim::Plan& plan = scenario.plan;
  if (plan.runs <= 1) return plan.seed;
  ProcessPair pair({});
  const ProcessPair::Answer found = pair.play([&] {
    std::uint64_t seed = plan.seed;
    while (seed < plan.seed + plan.runs && !fails(scenario, strategy, seed, pair)) ++seed;
    return fmt::format("{}", seed < plan.seed + plan.runs ? seed : plan.seed);
  });
  return found.death.empty() ? std::stoull(found.text) : plan.seed;
}

std::vector<std::uint64_t> seeds_to_try(const ShrinkRequest& request, const Acceptance& acceptance,
                                        std::uint64_t events, const std::function<bool()>& out_of_time) {
  std::vector<std::uint64_t> seeds{request.seed};
  if (!request.mutations.empty()) return seeds;
  sim::RunLimits limits;
  limits.until_event = events;
  for (std::uint64_t i = 1; i <= other_seeds && *limits.until_event > long_run_events; ++i) {
    if (out_of_time()) break;
    const std::optional<Fell> other = acceptance.failure_in(request, request.seed + i, limits);
    if (!other || other->size.events >= *limits.until_event) continue;
    seeds.insert(seeds.begin(), request.seed + i);
    limits.until_event = other->size.events;
  }
  return seeds;
}

std::optional<std::uint64_t> next_failing_seed(const ShrinkRequest& request, const Acceptance& acceptance,
                                               const std::function<bool()>& out_of_time) {
  for (std::uint64_t seed = request.seed + 1; seed <= request.seed + other_seeds && !out_of_time(); ++seed)
    if (acceptance.failure_in(request, seed, {})) return seed;
  return std::nullopt;
}

}  // namespace orrery::tools
