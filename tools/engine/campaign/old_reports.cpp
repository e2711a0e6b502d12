// What was met has to be read from the counts of properties and faults, and from the doubts that a seed did not raise.
#include "tools/engine/campaign/old_reports.hpp"

#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/assertion_names.hpp"
#include "sim/plan/doubts.hpp"
#include "tools/engine/campaign/report.hpp"

namespace orrery::campaign {

Obligation obligation_of_old_doubt(const Doubt& doubt) {
  const bool has_subject = doubt.kind == DoubtKind::unexercised || doubt.kind == DoubtKind::unfinished;
  return {.id = has_subject ? sim::obligation_id(doubt.name, doubt.reason) : doubt.name, .doubt = doubt};
}

void complete_old_tally(ScenarioTally& scenario) {
  const auto add_unmet = [&](std::string_view topic, const std::string& subject, ObligationLevel level,
                             std::string_view what) {
    scenario.obligations[sim::obligation_id(topic, subject)] = {
        .runs_unmet = scenario.runs,
        .level = level,
        .doubt = {"unchecked.assertion", DoubtKind::unexercised, fmt::format("{} {} in no seed", subject, what),
                  "run more seeds"}};
  };
  if (!scenario.violates.empty()) scenario.obligations.clear();
  for (auto& [id, each] : scenario.obligations)
    if (each.doubt.kind == DoubtKind::unexercised) each.met = each.runs_met = scenario.passing_runs - each.runs_unmet;
  for (const std::string& name : scenario.expects)
    if (const auto claim = scenario.claims.find(name); claim != scenario.claims.end() && claim->second.reached == 0)
      add_unmet(sim::topics::property, name, ObligationLevel::expected, "was reached");
  if (!scenario.violates.empty() && scenario.runs > 0 && scenario.shown.seeds == 0)
    add_unmet(sim::topics::violation, fmt::format("{}", fmt::join(scenario.violates, " or ")),
              ObligationLevel::expected, "was violated, as the scenario requires,");
  if (!scenario.violates.empty() || scenario.outcomes[static_cast<std::size_t>(sim::RunOutcome::pass)] == 0) return;

  std::string first_invariant;
  bool has_checks = false;
  for (const auto& [name, claim] : scenario.claims) {
    const bool is_reachability = claim.kind == ClaimKind::sometimes;
    if (is_assertion(name) && claim.ignored == 0 && (is_reachability ? claim.reached : claim.judged) == 0)
      add_unmet(sim::topics::property, name, ObligationLevel::required,
                is_reachability ? "was reached" : "was evaluated");
    has_checks = has_checks || (!is_reachability && claim.judged > 0);
    if (first_invariant.empty() && claim.kind <= ClaimKind::step && claim.ignored < scenario.runs)
      first_invariant = name;
  }
  if (scenario.is_strict) return;  // its seeds have raised doubts about the rest
  if (!has_checks && !first_invariant.empty())
    add_unmet(sim::topics::invariants, first_invariant, ObligationLevel::required,
              "or any other invariant was evaluated");
  for (const auto& [id, fault] : scenario.faults)
    if (fault.owed && fault.fired + fault.skipped == 0)
      add_unmet(sim::topics::fault, id, ObligationLevel::required, "fired");
}

}  // namespace orrery::campaign
