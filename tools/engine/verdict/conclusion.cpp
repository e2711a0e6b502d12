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
void expect_reachability(const ScenarioTally& scenario, tools::Tally& tally) {
  if (!scenario.violates.empty()) return;
  for (const auto& [name, claim] : scenario.claims) {
    if (scenario.status_of(claim) == tools::ClaimStatus::ignored || (is_assertion(name) && claim.ignored > 0)) continue;
    if (claim.kind != ClaimKind::sometimes || claim.reached > 0) continue;
    const auto way = scenario.reached_by.find(name);
    tally.obligations[sim::obligation_id(sim::topics::property, name)] = {
        .runs_unmet = scenario.runs,
        .level = ObligationLevel::expected,
        .doubt = {std::string(sim::doubts::property.name), DoubtKind::unexercised,
                  fmt::format("{} was reached in no seed", name), way == scenario.reached_by.end() ? "" : way->second}};
  }
}

void add_doubt_about_seeds(const Report& report, tools::Tally& scenario) {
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

void add_doubt_about_elections(tools::Tally& scenario) {
  std::optional<Doubt> doubt = too_few_leader_changes(scenario);
  if (!doubt || !asks_for_leader_changes(scenario)) return;
  const spec::RaftActivitySpec& elections = spec::activity_spec(spec::RaftActivity::election);
  doubt->remedy += fmt::format(R"(; or remove "{}" from "check")", elections.property.name);
  scenario.add_overall({.id = "leader_changes",
                        .doubt = *std::move(doubt),
                        .cause = sim::obligation_id(sim::topics::property, elections.property.name)});
}

/// A run that misses a limit by itself has failed already, and the obligation to check that limit is met.
void conclude_limit(const tools::Limit& limit, const sim::LimitCheck& check, tools::Tally& tally) {
  const std::string id = sim::obligation_id(sim::topics::limit, limit.name);
  const ObligationLevel level = limit.is_dismissed ? ObligationLevel::waived : ObligationLevel::wanted;
  const std::string doubt(sim::doubts::limit.name);
  if (check.state == sim::LimitState::met || limit.state == sim::LimitState::missed) {
    tally.obligations[id] = {.met = limit.pool.samples.size(), .runs_met = limit.pool.runs};
  } else if (check.state == sim::LimitState::missed) {
    tally.add_disproved(id, fmt::format("stat {}: expected {}, got {}{}", limit.name, sim::expected_text(limit),
                                        check.actual, check.seed ? fmt::format(" (worst seed: {})", *check.seed) : ""));
  } else if (tally.is_partial) {
    tally.obligations[id] = {
        .runs_unmet = limit.pool.runs,
        .level = level,
        .doubt = {doubt, DoubtKind::unexercised, limit.name + " is checked once all seeds have run"}};
  } else if (tally.passing_runs > 0) {
    tally.obligations[id] = {
        .level = level, .doubt = {doubt, DoubtKind::unfinished, check.doubt, check.remedy}, .can_dismiss = true};
  }
  if (limit.state != sim::LimitState::missed) tally.obligations[id].seed = check.seed;
}

/// Several limits may share a name, so the worst result is written last.
void conclude_limits(const ScenarioTally& scenario, tools::Tally& tally) {
  using enum sim::LimitState;
  if (!scenario.violates.empty()) return;
  for (const sim::LimitState state : {met, unchecked, missed})
    for (const tools::Limit& limit : scenario.measurements.limits) {
      const sim::LimitCheck check = limit.check(tally.is_partial);
      if (limit.pool.runs > 0 && (limit.state == missed ? met : check.state) == state)
        conclude_limit(limit, check, tally);
    }
}

}  // namespace

tools::Tally tally_of_runs(const Report& report, std::uint64_t position) {
  tools::Tally tally = report.scenarios.at(position);
  for (const FailedSeed& each : report.failures)
    if (each.scenario == position && report.groups.at(each.group).known) ++tally.known;
  return tally;
}

tools::Tally tally_of(const Report& report, std::uint64_t position) {
  tools::Tally tally = tally_of_runs(report, position);
  tally.is_partial = report.shard.of > 1 || report.interrupted || report.cut_short;
  const ScenarioTally& own = report.scenarios[position];
  if (report.require_sometimes && !tally.is_partial && !own.runs_once) expect_reachability(own, tally);
  conclude_limits(own, tally);
  if (!own.skipped.empty())
    tally.add_doubt({"unchecked.scenario", DoubtKind::unfinished, "it was skipped: " + own.skipped,
                     "make it runnable, or begin its name with _"});
  else if (!own.runs_once || report.shard.index == 1)
    add_doubt_about_seeds(report, tally);
  add_doubt_about_elections(tally);
  return tally;
}

std::vector<tools::Tally> tallies_of(const Report& report) {
  std::vector<tools::Tally> all;
  all.reserve(report.scenarios.size());
  for (std::uint64_t i = 0; i < report.scenarios.size(); ++i) all.push_back(tally_of(report, i));
  return all;
}

}  // namespace orrery::campaign
