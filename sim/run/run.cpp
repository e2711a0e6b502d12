// Run: build the world, turn the crank to the end, report.
#include "sim/run/run.hpp"

#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "sim/driver/scenario_driver.hpp"
#include "sim/language/words.hpp"
#include "sim/measure/workload_measures.hpp"
#include "sim/plan/simulator_limit.hpp"
#include "sim/run/end_observer.hpp"
#include "sim/run/expectations.hpp"
#include "sim/run/obligations.hpp"
#include "sim/run/result_of.hpp"
#include "sim/run/run_driver.hpp"
#include "sim/run/service_measurements.hpp"
#include "sim/world/crash_context.hpp"

namespace orrery::sim {
namespace {

std::shared_ptr<const WorldSetup> setup_of(const Plan& plan, std::uint64_t seed,
                                           std::shared_ptr<const ChoiceSource> choices, bool may_fork = true,
                                           const Scheduler* scheduler = nullptr) {
  auto setup = std::make_shared<WorldSetup>(plan);
  setup->system_setup.pct_depth = scheduler == nullptr ? 0 : scheduler->pct_depth();
  setup->system_setup.may_fork = may_fork;
  setup->parts = plan.system->bind(setup->system_setup);
  if (choices == nullptr) {
    if (plan.quiet)
      choices = std::make_shared<Quiet>();
    else
      choices = std::make_shared<Seeded>(seed);
  }
  setup->choices = std::move(choices);
  return setup;
}

/// Adds the claims that the scenario wrote itself to those of the system.
void add_written_claims(const Plan& plan, const ScenarioDriver& director, std::vector<ClaimReport>& claims) {
  for (std::size_t i = 0; i < plan.written_claims.size(); ++i) {
    const WrittenClaim& claim = plan.written_claims[i];
    claims.push_back({{claim.id, claim.claim_kind(), "written in the scenario", claim.within},
                      director.written()[i].checks,
                      false,
                      director.written()[i].holds});
  }
}

/// A script that outlasts the run must not pass, because its remaining assertions were never evaluated.
void fail_untaken_step(const Plan& plan, std::size_t steps_done, RunResult& result) {
  if (plan.is_minimized || result.outcome != RunOutcome::pass || result.cut_short || result.interrupted) return;
  for (std::size_t i = steps_done; i < plan.steps.size(); ++i) {
    const Step& step = plan.steps[i];
    if (step.kind == Step::Kind::run) continue;
    result.outcome = RunOutcome::stuck;
    result.failure = fmt::format("step {} of {}, {}: the run ended before this step; use a longer \"duration\"", i + 1,
                                 plan.steps.size(), step.text);
    return;
  }
}

}  // namespace

World make_world(const Plan& plan, std::uint64_t seed, std::shared_ptr<const ChoiceSource> choices,
                 Observer* observer) {
  return World(setup_of(plan, seed, std::move(choices)),
               std::make_unique<ScenarioDriver>(std::make_shared<const Plan>(plan)), observer);
}

RunResult run(const Plan& plan, std::uint64_t seed, Observer* observer, const RunLimits& limits, const Drive& drive) {
  if (plan.is_for_one_seed && seed != plan.seed)
    throw std::invalid_argument(
        fmt::format("{}: this plan holds the values that seed {} picked; for seed {}, use scenario::load_scenarios() "
                    "and scenario::plan_of()",
                    plan.file, plan.seed, seed));
  RunResult result;
  result.seed = seed;
  result.outcome = RunOutcome::pass;
  const std::shared_ptr<const Plan> shared(std::shared_ptr<const Plan>(), &plan);  // it outlives the world
  std::optional<World> made;
  try {
    made.emplace(setup_of(plan, seed, drive.choices, false, drive.scheduler),
                 std::make_unique<ScenarioDriver>(shared, drive.scheduler == nullptr), observer);
    World& world = *made;
    RunDriver driver(shared, drive.scheduler);
    const RunEnding ending = driver.drive(world, plan.duration, limits);
    result.interrupted = ending.interrupted;
    result.questions = driver.questions(world);
    if (!driver.stuck().empty()) {
      result.outcome = RunOutcome::stuck;
      result.failure = driver.stuck();
    }
    if (!ending.hang.empty()) {
      result.outcome = RunOutcome::hang;
      result.failure = ending.hang;
    }
    result.cut_short = ending.cut_short && !world.stopped() && driver.stuck().empty();
    if (!world.stopped() && driver.stuck().empty() && !result.cut_short) world.settle_claims();
    if (driver.stuck().empty() && ending.hang.empty()) world.settle_history();
    if (!world.stopped()) fail_untaken_step(plan, driver.steps_done(), result);
  } catch (const EnsureFailure& failure) {
    result.outcome = is_simulator_limit(failure.what()) ? RunOutcome::hang : RunOutcome::crash;
    result.failure = failure.what();
    crash_context->doing = CrashContext::Doing::nothing;
    if (made) result.failure += fmt::format(" at {}, event {}", print_duration(made->now()), made->events());
  }
  if (!made) return result;  // a crash at the very first boot: there is no world to report on
  result = result_of(plan, *made, std::move(result));
  report_end(observer, *made);
  return result;
}

RunResult result_of(const Plan& plan, const World& world, RunResult ending) {
  RunResult result = std::move(ending);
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
    // A step says itself when it can't be taken; that no message was in flight for it is no reason.
    const bool must_fire = !action.chance && !action.is_step && !plan.is_minimized;
    result.faults.push_back({action.id, faults.fired(world, i), faults.actions()[i].skipped, must_fire,
                             action.every.has_value(), action.every.has_value() && plan.runs > 1,
                             faults.state().faults.at(action.id).started,
                             faults.state().faults.at(action.id).counted_before});
  }
  for (const auto& [id, operation] : faults.state().operations) {
    std::string text = operation.invoked ? "open" : "not invoked";
    if (operation.done) text = std::string(name_of(operation.outcome));
    if (operation.done && !operation.result.empty()) text += ' ' + operation.result;
    result.operations[id] = text;
  }
  result.measurements = faults.meter().measurements(world.now());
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
  result.expectations = judge_expectations(plan, result, Evaluator(world, plan, faults.state()));
  result.as_expected = std::all_of(result.expectations.begin(), result.expectations.end(),
                                   [](const ExpectationReport& each) { return each.ok; });
  collect_obligations(plan, world, result);
  return result;
}

}  // namespace orrery::sim
