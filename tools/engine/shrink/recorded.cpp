// One run with a recorder beside it; operations that no scenario can express are left out of its acts.
#include "tools/engine/shrink/recorded.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/assertion_names.hpp"
#include "sim/plan/simulator_limit.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/world/event_text.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/engine/executor/observer_list.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/shrink/act_steps.hpp"
#include "tools/engine/shrink/fault_model.hpp"
#include "tools/engine/shrink/schedule.hpp"

namespace orrery::tools {
namespace {

using sim::Failure;

constexpr std::uint64_t most_recorded = 2'000'000;  // events; nobody shortens a longer list in time

void keep_acts(Recorded& recorded, sim::ActRecorder& recorder) {
  for (std::size_t i = 0; i < recorder.acts().size(); ++i) {
    explore::Act& act = recorder.acts()[i];
    if (i == recorder.acts_until_quiet()) recorded.until_quiet = recorded.acts.size();
    if (act.is(explore::Move::Kind::boot) && act.picks.empty()) continue;
    if (act.is(explore::Move::Kind::ask)) {
      const std::optional<std::string> operation = operation_line(*recorded.plan.system, act.command);
      if (!operation) continue;
      recorded.operation = *operation;
    }
    recorded.acts.push_back(std::move(act));
  }
  recorded.actions = recorder.actions();
}

}  // namespace

Json document_of(const scenario::Scenario& scenario, std::uint64_t seed) {
  scenario::Scenario own = scenario;
  scenario::JsonValue number = scenario::read_json("seed", fmt::format("{}", seed));
  own.document.root.members.erase("seed");
  own.document.root.members.push_back({"seed", {}, std::move(number)});
  Json document = scenario::parse_json(formatted(scenario::resolved(own)));
  for (const std::string& entry : scenario.plan.implied_checks) document["check"].push_back(entry);
  return document;
}

bool has_buggify_points(const sim::Plan& plan) { return plan.system_setup.rare_paths != 0; }

std::uint32_t servers_of(const sim::Plan& plan) { return static_cast<std::uint32_t>(plan.system_setup.servers.size()); }

std::uint64_t events_per_start(const sim::Plan& plan) {
  constexpr std::uint64_t per_program = 500;
  if (!sim::backend_of(*plan.system).runs_binaries) return events_per_load;
  const auto is_program = [](const sim::NodeSetup& node) { return node.server || !node.group.empty(); };
  return per_program * static_cast<std::uint64_t>(std::ranges::count_if(plan.nodes, is_program));
}

Failure failure_of(const sim::RunResult& result) {
  Failure failure;
  if (sim::is_simulator_limit(result.failure)) return failure;  // there may be no bug to minimize
  if (result.outcome == sim::RunOutcome::hang) failure.death = hang;
  if (result.outcome == sim::RunOutcome::crash) failure.crash = sim::cause_in(result.failure);
  if (result.violation) failure.claim = result.violation->claim;
  return failure;
}

Recorded record(const ShrinkRequest& request, sim::Trials& trials,
                const std::function<void(const Recorded&)>& on_failure) {
  Recorded recorded;
  recorded.plan = scenario::plan_of(*request.scenario, request.seed);
  recorded.document = document_of(*request.scenario, request.seed);
  if (!recorded.plan.saved_violation.empty())  // a candidate may lack "origin"
    recorded.document["expect"] = {{"violates", recorded.plan.saved_violation}};
  sim::TrialProgress& progress = trials.progress();
  const std::string* const death = trials.run([&] {
    sim::TrialMark mark(progress);
    recorded.result = run_here(recorded.plan, request, &mark).result;
  });
  if (death != nullptr) {
    recorded.failure.death = *death;
    recorded.result.seed = request.seed;
    recorded.result.outcome = sim::RunOutcome::crash;
    recorded.result.events = progress.events;
    recorded.result.simulated = Duration(progress.now);
  } else {
    recorded.failure = failure_of(recorded.result);
  }
  const sim::RunResult& result = recorded.result;
  if (recorded.failure == Failure{}) return recorded;
  if (on_failure) on_failure(recorded);
  sim::ActRecorder recorder(has_own_fault_model(recorded.plan) || has_buggify_points(recorded.plan));
  NatureObserver nature(recorded.plan);
  PhaseObserver phases(recorded.plan);
  Schedule schedule(recorded.document, recorded.plan, progress, death != nullptr ? result.events : 0);
  ObserverList observers;
  if (result.events <= most_recorded && recorded.backend().can_fork) observers.add(recorder);
  observers.add(nature);
  if (recorded.backend().runs_binaries) observers.add(phases);
  observers.add(schedule);  // last, because it stops the run before an event that kills the process
  try {
    if (result.events > 0) rerun_here(recorded.plan, request, fingerprint_of(result), observers.observer());
  } catch (const sim::TrialCut&) {
    // Everything up to the fatal event is recorded.
  }
  trials.charge(2 * (events_per_start(recorded.plan) + result.events));
  recorded.nature = nature.nature(result.remarks.signature);
  recorded.nature.needed_faults = request.needed_faults;
  if (recorded.backend().runs_binaries) schedule.end_active_faults(result.simulated);
  keep_acts(recorded, recorder);
  recorded.fired = schedule.faults();
  recorded.fired_by = schedule.sources();
  recorded.phases = phases.times();
  recorded.fell = {{schedule.actions() + recorded.plan.steps.size(), result.events},
                   result.violation ? result.violation->at : result.simulated,
                   result.simulated};
  for (const sim::ClaimReport& claim : result.claims) {
    if (claim.info.name != recorded.failure.claim || claim.info.kind != ClaimKind::eventually) continue;
    recorded.eventual = true;
    recorded.within = claim.info.within;
    for (const sim::ClaimSetup& setup : recorded.plan.claims)
      if (setup.name == recorded.failure.claim && setup.within) recorded.within = *setup.within;
  }
  return recorded;
}

CandidateRequest::CandidateRequest(const Candidate& candidate, ShrinkRequest original) : request_(std::move(original)) {
  Json file = candidate.file;
  file["seed"] = candidate.seed;
  scenario_ = std::make_shared<const scenario::Scenario>(
      scenario::load_scenarios("small.json", file.dump(), std::array{request_.scenario->system}).front());
  request_.scenario = scenario_.get();
  request_.seed = candidate.seed;
  request_.strategy = {};
  request_.mutations.clear();
  request_.picks.reset();
}

Json with_one_check(Json document, const std::string& claim) {
  // As a regression test, the file must also fail if the program never gets as far as the assertion.
  if (claim.empty() || is_assertion(claim)) return document;
  Json only = claim;
  if (const auto check = document.find("check"); check != document.end())
    for (const Json& item : *check)
      if (item.is_object() && (item.value("id", "") == claim || item.value("property", "") == claim)) only = item;
  Json kept = Json::array({only});
  for (const Json& item : document.value("check", Json::array()))  // a promoted suspicion may be the violation
    if (item.is_string() && item.get<std::string>().find("suspicion.") <= 1) kept.push_back(item);
  kept.push_back("!defaults");
  document["check"] = std::move(kept);
  return document;
}

}  // namespace orrery::tools
