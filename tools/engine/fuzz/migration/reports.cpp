// What was met has to be read from the counts of properties and faults, and from the doubts that a seed did not raise.
#include "tools/engine/fuzz/migration/reports.hpp"

#include <optional>
#include <stdexcept>
#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/assertion_names.hpp"
#include "sim/plan/doubts.hpp"

namespace orrery::campaign {
namespace {

void add_missing_keys(Json& object, const Json& defaults) {
  for (const auto& each : defaults.items())
    if (!object.contains(each.key()) || object.at(each.key()).is_null()) object[each.key()] = each.value();
}

void add_doubt_of_seeds(const Json& json, ScenarioTally& scenario) {
  const auto word = json.at("kind").get<std::string>();
  const std::optional<DoubtKind> kind = value_named<DoubtKind>(word);
  if (!kind) throw std::out_of_range(fmt::format(R"("{}" is unknown)", word));
  const Doubt doubt{json.at("name"), *kind, json.at("reason"), json.at("remedy")};
  const Json& seed = json.at("seed");
  scenario.obligations[obligation_of_doubt(doubt).id].join(
      {.runs_unmet = json.at("runs"),
       .level = ObligationLevel::wanted,
       .doubt = doubt,
       .seed = seed.is_null() ? std::nullopt : std::optional(seed.get<std::uint64_t>()),
       .file = json.at("file")});
  scenario.warnings.erase(doubt.reason);
}

void derive_scenario_obligations(ScenarioTally& scenario) {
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
      add_unmet(sim::topics::property, name, ObligationLevel::wanted,
                is_reachability ? "was reached" : "was evaluated");
    has_checks = has_checks || (!is_reachability && claim.judged > 0);
    if (first_invariant.empty() && claim.kind <= ClaimKind::step && claim.ignored < scenario.runs)
      first_invariant = name;
  }
  if (!has_checks && !first_invariant.empty())
    add_unmet("invariants", first_invariant, ObligationLevel::wanted, "or any other invariant was evaluated");
  for (const auto& [id, fault] : scenario.faults)
    if (fault.owed && fault.fired + fault.skipped == 0)
      add_unmet(sim::topics::fault, id, ObligationLevel::wanted, "fired");
}

}  // namespace

void add_missing_report_keys(Json& json) {
  add_missing_keys(json, {{"limits", Json::array()}});
  add_missing_keys(json.at("timing"), {{"second_chances", 0}});
  Json evidence = Json::object();
  for (const char* key :
       {"faults_fired", "operations_succeeded", "checks_after_fault", "passing_runs", "runs_with_evidence"})
    evidence[key] = 0;
  for (Json& result : json.at("results")) add_missing_keys(result, {{"evidence", evidence}});
  for (Json& group : json.at("groups")) {
    const Json signature{
        {"id", group.at("id")}, {"trail", group.at("failure").at("trail")}, {"seeds", group.at("seeds")}};
    add_missing_keys(group, {{"trails", Json::array({signature})},
                             {"mutations", Json::array()},
                             {"picks", ""},
                             {"page", ""},
                             {"decided", ""}});
  }
}

bool migrate_doubts(const Json& json, Report& report) {
  const Json& results = json.at("results");
  if (results.empty() || results.at(0).contains("obligations")) return false;
  for (std::size_t i = 0; i < results.size(); ++i)
    for (const Json& each : results.at(i).value("doubts_of_seeds", Json::array()))
      add_doubt_of_seeds(each, report.scenarios.at(i));
  return true;
}

Obligation obligation_of_doubt(const Doubt& doubt) {
  const bool has_subject = doubt.kind == DoubtKind::unexercised || doubt.kind == DoubtKind::unfinished;
  return {.id = has_subject ? sim::obligation_id(doubt.name, doubt.reason) : doubt.name, .doubt = doubt};
}

void derive_obligations(Report& report) {
  for (ScenarioTally& scenario : report.scenarios) derive_scenario_obligations(scenario);
}

}  // namespace orrery::campaign
