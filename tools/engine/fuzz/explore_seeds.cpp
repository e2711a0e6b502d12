// A seed's searches depend only on that seed, so workers, shards and journals need no special handling for them.
#include "tools/engine/fuzz/explore_seeds.hpp"

#include <optional>
#include <utility>

#include "sim/scenario/guarded_json.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/engine/explore/found_run.hpp"
#include "tools/engine/explore/rare_search.hpp"
#include "tools/engine/run/run_seed.hpp"

namespace orrery::tools {
namespace {

constexpr std::uint64_t memory_of_search = std::uint64_t{512} << 20U;

/// Returns an empty result if the state of a hosted library cannot be copied.
RareSearch searched(const scenario::Scenario& scenario, std::uint64_t seed, std::uint64_t states) {
  SearchLimits limits;
  limits.states = states;
  limits.memory = memory_of_search;
  try {
    return search_rare_moments(scenario, seed, {}, limits, std::nullopt);
  } catch (const BadInput&) {
    return {};
  }
}

void explore_seed(const scenario::Scenario& scenario, std::uint64_t states, const campaign::SeedLimits& limits,
                  campaign::SeedRecord& record) {
  record.explored.emplace();
  if (record.failure || record.shown || record.outcome != sim::RunOutcome::pass) return;
  const RareSearch rare = searched(scenario, record.seed, states);
  record.explored = {rare.moments, rare.states};
  record.events += rare.events;
  if (!rare.found) return;
  const Json file =
      scenario::parse_json(found_run(rare.found->start, rare.found->exploration.acts, label_of(scenario.plan)).text);
  record.found = file.dump();
  RunSpec spec{.seed = record.seed};
  spec.limits.events = limits.events;
  campaign::SeedRecord failed =
      campaign::run_seed(campaign::failing_scenario(scenario, record.found), record.scenario, spec);
  record.outcome = failed.outcome;
  record.digest = failed.digest;
  record.failure = std::move(failed.failure);
}

}  // namespace

void look_from_rare_moments(std::uint64_t states, const std::vector<scenario::Scenario>& scenarios,
                            campaign::CampaignLimits& limits) {
  if (states == 0) throw BadInput("--explore: expected a number of states above 0, such as 5000");
  if (limits.strategy.kind != sim::StrategyKind::random)
    throw BadInput(
        "--explore needs --strategy random: with other strategies, a counterexample could not be saved as a scenario "
        "file");
  for (const scenario::Scenario& each : scenarios) refuse_programs(each);
  limits.look_further = [states, own = limits.seed](const scenario::Scenario& scenario, campaign::SeedRecord& record) {
    explore_seed(scenario, states, own, record);
  };
}

}  // namespace orrery::tools
