// Completes the tallies of a campaign with what no single seed can know.
#include <fmt/format.h>

#include "algorithms/process/assertion_names.hpp"
#include "algorithms/spec/raft_activity.hpp"
#include "sim/plan/doubts.hpp"
#include "tools/engine/verdict/raft_activity_tally.hpp"
#include "tools/engine/verdict/report.hpp"

namespace orrery::campaign {
namespace {

/// For --require-sometimes. Runs that end at an expected violation need not get anywhere else.
void expect_reachability(ScenarioTally& scenario) {
  if (!scenario.violates.empty()) return;
  for (const auto& [name, claim] : scenario.claims) {
    if (scenario.status_of(claim) == tools::ClaimStatus::ignored || (is_assertion(name) && claim.ignored > 0)) continue;
    if (claim.kind != ClaimKind::sometimes || claim.reached > 0) continue;
    const auto way = scenario.reached_by.find(name);
    scenario.obligations[sim::obligation_id(sim::topics::property, name)] = {
        .runs_unmet = scenario.runs,
        .level = ObligationLevel::expected,
        .doubt = {std::string(sim::doubts::property.name), DoubtKind::unexercised,
                  fmt::format("{} was reached in no seed", name), way == scenario.reached_by.end() ? "" : way->second}};
  }
}

void add_doubt_about_seeds(const Report& report, ScenarioTally& scenario) {
  const auto add = [&](const char* reason, const char* remedy) {
    scenario.add_overall({.id = "unchecked.seeds",
                          .doubt = {"unchecked.seeds", DoubtKind::unfinished, reason, remedy},
                          .cause = stalled_seed_id});
  };
  if (report.interrupted) return add("the campaign was interrupted", "continue it with --resume, or give it a --time");
  if (scenario.verdict() == tools::TestVerdict::violated || scenario.passing_runs > 0) return;
  if (scenario.runs == 0)
    add("no seed was run", "allow more seeds or more time");
  else if (scenario.failed == scenario.runs)
    add("every seed ended at a known failure",
        R"(fix one of them, run more seeds, or exclude its property in "check")");
  else if (scenario.outcomes[static_cast<std::size_t>(sim::RunOutcome::pass)] > 0)
    add("the passing seeds recorded no evidence", "run the campaign again");
}

void add_doubt_about_elections(ScenarioTally& scenario) {
  std::optional<Doubt> doubt = too_few_leader_changes(scenario);
  if (!doubt || !asks_for_leader_changes(scenario)) return;
  const spec::RaftActivitySpec& elections = spec::activity_spec(spec::RaftActivity::election);
  doubt->remedy += fmt::format(R"(; or remove "{}" from "check")", elections.property.name);
  scenario.add_overall({.id = "leader_changes",
                        .doubt = *std::move(doubt),
                        .cause = sim::obligation_id(sim::topics::property, elections.property.name)});
}

}  // namespace

std::vector<tools::Tally> tallies_of(const Report& report) {
  std::vector<ScenarioTally> all = report.scenarios;
  for (const auto& [id, group] : report.groups) all.at(group.scenario).has_failure |= !group.known;
  for (const FailedSeed& each : report.failures)
    all.at(each.scenario).has_failure |= !report.groups.at(each.group).known;
  for (ScenarioTally& scenario : all) {
    scenario.is_partial = report.shard.of > 1 || report.interrupted || report.cut_short;
    if (report.require_sometimes && !scenario.is_partial) expect_reachability(scenario);
    add_doubt_about_seeds(report, scenario);
    add_doubt_about_elections(scenario);
  }
  return {all.begin(), all.end()};
}

}  // namespace orrery::campaign
