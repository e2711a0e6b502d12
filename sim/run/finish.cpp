// A run is compared with "expect" first, because some of its obligations depend on that.
#include "sim/run/finish.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/driver/scenario_driver.hpp"
#include "sim/language/words.hpp"
#include "sim/measure/workload_measures.hpp"
#include "sim/plan/simulator_limit.hpp"
#include "sim/run/expectations.hpp"
#include "sim/run/obligations.hpp"
#include "sim/run/service_measurements.hpp"
#include "sim/world/crash_context.hpp"

namespace orrery::sim {
namespace {

/// Adds the properties that the scenario defines to those of the system.
void add_written_claims(const Plan& plan, const ScenarioDriver& driver, std::vector<ClaimReport>& claims) {
  for (std::size_t i = 0; i < plan.written_claims.size(); ++i) {
    const WrittenClaim& claim = plan.written_claims[i];
    claims.push_back({{claim.id, claim.claim_kind(), "written in the scenario", claim.within},
                      driver.written()[i].checks,
                      false,
                      driver.written()[i].holds});
  }
}

/// A script that outlasts the run must not pass, because its remaining assertions were never evaluated.
void fail_untaken_step(const Plan& plan, std::size_t steps_done, RunResult& result) {
  if (plan.is_saved_failure || result.outcome != RunOutcome::pass || result.cut_short || result.interrupted) return;
  for (std::size_t i = steps_done; i < plan.steps.size(); ++i) {
    const Step& step = plan.steps[i];
    if (step.kind == Step::Kind::run) continue;
    result.outcome = RunOutcome::stuck;
    result.failure = fmt::format("step {} of {}, {}: the run ended before this step; use a longer \"duration\"", i + 1,
                                 plan.steps.size(), step.text);
    return;
  }
}

/// The outcome, unless the world has a violation.
void set_outcome(const RunEnding& ending, RunResult& result) {
  if (!ending.crash.empty()) {
    result.outcome = is_simulator_limit(ending.crash) ? RunOutcome::hang : RunOutcome::crash;
    result.failure = ending.crash;
  } else if (!ending.hang.empty()) {
    result.outcome = RunOutcome::hang;
    result.failure = ending.hang;
  } else if (!ending.stuck.empty()) {
    result.outcome = RunOutcome::stuck;
    result.failure = ending.stuck;
  }
}

void read_world(const Plan& plan, const World& world, RunResult& result) {
  const Faults& faults = faults_of(world);
  if (world.violation() != nullptr) {
    result.violation = *world.violation();
    result.outcome = RunOutcome::violation;
  }
  result.claims = world.claims();
  for (ClaimReport& claim : result.claims)  // that it was true before the last fault is no pass
    if (claim.info.kind == ClaimKind::eventually && contains(plan.system->main_claims, claim.info.name))
      claim.holds = claim.came_true;
  add_written_claims(plan, driver_of(world), result.claims);
  for (std::size_t i = 0; i < plan.faults.size(); ++i) {
    const Action& action = plan.faults[i];
    const bool is_owed = action.every && !action.chance && !action.is_step && !plan.is_minimized;
    const RunState::FaultState& state = faults.state().faults.at(action.id);
    result.faults.push_back(
        {action.id, faults.fired(world, i), faults.actions()[i].skipped, is_owed, state.started, state.counted_before});
    result.faults.back().is_idle = result.faults.back().fired > 0 && !faults.had_effect(world, i);
  }
  for (const auto& [id, operation] : faults.state().operations) {
    std::string text = operation.invocations > 0 ? "open" : "not invoked";
    if (operation.done) text = std::string(name_of(operation.outcome));
    if (operation.done && !operation.result.empty()) text += ' ' + operation.result;
    result.operations[id] = text;
  }
  result.measurements = faults.meter().measurements(world, faults.state().fault_starts);
  result.measurements.merge(workload_measures(plan, world, faults.state().fault_starts));
  result.measurements.merge(service_measurements(world, faults.state().fault_starts));
  result.statistics = statistics_of(plan, world, faults.state().facts);
  for (const auto& [name, measurement] : result.measurements)
    if (measurement.kind == Measurement::Kind::counts) result.statistics[name] = measurement.total(Duration(0));
  for (const Type* type : faults.state().delivered) result.delivered.push_back(type->name);
  for (const FactCount& fact : faults.state().facts) result.observed.push_back(fact.type->name);
  result.events = world.events();
  result.simulated = world.now();
  result.digest = world.digest();
}

}  // namespace

std::string crash_text(const EnsureFailure& failure, const World* world) {
  crash_context->doing = CrashContext::Doing::nothing;
  if (world == nullptr) return failure.what();
  return fmt::format("{} at {}, event {}", failure.what(), print_duration(world->now()), world->events());
}

void run_final_checks(World& world, const RunEnding& ending) {
  if (!ending.stuck.empty() || !ending.crash.empty()) return;
  if (!world.stopped() && !ending.cut_short) world.settle_claims();
  if (ending.hang.empty()) world.settle_history();
}

RunResult finish_run(const Plan& plan, std::uint64_t seed, World* world, RunEnding ending) {
  RunResult result;
  result.seed = seed;
  result.interrupted = ending.interrupted;
  result.questions = std::move(ending.questions);
  if (world != nullptr) {
    result.cut_short = ending.cut_short && !world->stopped() && ending.stuck.empty();
    try {
      run_final_checks(*world, ending);
    } catch (const EnsureFailure& failure) {
      ending.crash = crash_text(failure, world);
    }
  }
  set_outcome(ending, result);
  if (world == nullptr) return result;
  if (!world->stopped()) fail_untaken_step(plan, ending.steps_done, result);
  read_world(plan, *world, result);
  result.expectations = judge_expectations(plan, result, Evaluator(*world, plan, faults_of(*world).state()));
  result.as_expected = std::ranges::all_of(result.expectations, &ExpectationReport::ok);
  collect_obligations(plan, *world, result);
  return result;
}

}  // namespace orrery::sim
