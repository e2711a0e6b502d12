// Expectations may be about the faults, so only a violation, a crash or a hang counts here.
#include "tools/engine/fuzz/baseline.hpp"

#include "tools/engine/replay/origin.hpp"

namespace orrery::tools {
namespace {

std::vector<scenario::Scenario> baselines_of(const std::vector<scenario::Scenario>& scenarios) {
  std::vector<scenario::Scenario> baselines;
  for (const scenario::Scenario& each : scenarios) {
    const sim::Plan& plan = each.plan;
    if (plan.faults.empty() || !plan.steps.empty() || !plan.expect.violates.empty()) continue;
    trace::Json file = tools::scenario_json(each);
    file["faults"] = trace::Json::array();
    try {
      sim::Plan& own = baselines.emplace_back(scenario_from(file, each)).plan;
      own.variant = plan.variant;
      own.sweep = plan.sweep;
    } catch (const scenario::BadScenario&) {
      continue;  // it refers to one of its faults, so it has no meaning without them
    }
  }
  return baselines;
}

}  // namespace

Baseline run_baseline(const std::vector<scenario::Scenario>& scenarios, std::uint64_t seed,
                      const campaign::CampaignLimits& limits) {
  const std::vector<scenario::Scenario> baselines = baselines_of(scenarios);
  if (baselines.empty()) return {};
  std::optional<scenario::Scenario> failing;
  const auto take = [&](const campaign::SeedRecord& record) {
    const bool fails = record.failure && record.outcome != sim::RunOutcome::pass;
    if (fails && !failing && !(limits.is_known && limits.is_known(*record.failure)))
      failing = baselines[record.scenario];
  };
  campaign::Report report = campaign::begin_report(baselines);
  campaign::Campaign(baselines, campaign::Seeds::parse("1", seed), {},
                     {limits.workers, limits.seed, limits.strategy, limits.time}, report)
      .run(take, [] {});
  return {failing, limits.time && report.seeds_run() < baselines.size()};
}

}  // namespace orrery::tools
