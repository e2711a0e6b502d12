// The signature costs further runs, which only failures pay for.
#include "tools/engine/run/run_seed.hpp"

#include <algorithm>
#include <array>
#include <iterator>

#include <fmt/format.h>

#include "algorithms/process/assertion_names.hpp"
#include "sim/plan/simulator_limit.hpp"
#include "sim/world/event_text.hpp"
#include "tools/engine/executor/lost_run.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/signature/cause.hpp"
#include "tools/engine/signature/failure_signature.hpp"
#include "tools/engine/verdict/coverage_points.hpp"

namespace orrery::campaign {
namespace {

/// Which assumption broke and where in the code, without the place in this run that follows it.
std::string broken_assumption(const std::string& failure) {
  if (sim::is_handler_failure(failure)) return sim::cause_in(failure);
  return failure.substr(0, failure.find(" in event "));  // of a process that died
}

std::string cause_of_hang(const std::string& failure) {
  if (sim::is_simulator_limit(failure)) return std::string(sim::simulator_limit);
  return failure.starts_with("time stands still") ? "time stands still" : "too many events";
}

std::string node_name(const sim::Plan& plan, NodeId node) {
  return node == no_node ? std::string() : plan.nodes.at(node.value).name;
}

Failure failure_of(const sim::Plan& plan, const sim::RunResult& result, const sim::ExpectationReport& missed) {
  Failure failure;
  failure.events = result.events;
  failure.at_ns = result.simulated.count();
  failure.evidence = result.failure;
  failure.last_lines = result.remarks.last_lines;
  failure.failed_tests = result.remarks.failed_tests;
  switch (result.outcome) {
    case sim::RunOutcome::violation:
      failure.claim = result.violation->claim;
      failure.at_ns = result.violation->at.count();
      failure.node = node_name(plan, result.violation->node);
      failure.evidence = result.violation->evidence;
      break;
    case sim::RunOutcome::crash:
      failure.claim = "crash";
      failure.signature = {broken_assumption(result.failure)};
      break;
    case sim::RunOutcome::hang:
      failure.claim = "hang";
      failure.signature = {cause_of_hang(result.failure)};
      break;
    case sim::RunOutcome::stuck:
      failure.claim = "stuck";
      failure.signature = {"a step could not be taken"};
      break;
    case sim::RunOutcome::pass:
      failure.claim = "expectation";
      failure.signature = {missed.what};
      failure.evidence = fmt::format("{}: expected {}, got {}", missed.what, missed.expected, missed.actual);
      break;
  }
  return failure;
}

/// The claim or ENSURE that fell, if that is what the scenario expects.
std::string expected_fall(const sim::RunResult& result) {
  const bool as_expected = !result.expectations.empty() && result.expectations.front().what == "outcome" &&
                           result.expectations.front().ok && result.outcome != sim::RunOutcome::pass;
  if (!as_expected) return "";
  return result.violation ? result.violation->claim : broken_assumption(result.failure);
}

}  // namespace

sim::Plan campaign_plan(const scenario::Scenario& scenario, std::uint64_t seed) {
  sim::Plan plan = scenario::plan_of(scenario, seed);
  plan.seed = seed;
  plan.runs = 2;
  plan.is_fuzzed = true;
  plan.questions_optional = true;
  return plan;
}

scenario::Scenario failing_scenario(const scenario::Scenario& scenario, const std::string& found) {
  if (found.empty()) return scenario;
  scenario::Scenario own = scenario::load_scenarios(scenario.file, found, std::span(&scenario.system, 1)).at(0);
  own.plan.variant = scenario.plan.variant;
  own.plan.sweep = scenario.plan.sweep;
  return own;
}

SeedRecord record_of(const sim::Plan& plan, std::uint64_t position, const sim::RunResult& result) {
  SeedRecord record;
  static_cast<tools::RunCounts&>(record) = tools::counts_of(plan, result);
  record.scenario = position;
  record.events = result.events;
  record.simulated_ns = result.simulated.count();
  record.digest = result.digest;
  record.measurements = tools::measurements_for(plan);
  record.measurements.measure(std::array{&result});
  for (tools::MainMeasurement& each : record.measurements.main) {
    each.samples = each.samples.rounded();
    each.unfinished = each.unfinished.rounded();
  }
  for (const sim::ExpectationReport& each : result.expectations) record.measurements.note(each);
  const auto missed = std::ranges::find(result.expectations, false, &sim::ExpectationReport::ok);
  // A violation that is expected has to show in some seed: one that does not show it, or not as expected, is no
  // finding.
  const bool awaited = plan.is_fuzzed && plan.expect.kind == sim::Expectation::Kind::violates;
  const std::string fell = awaited ? expected_fall(result) : "";
  if (awaited) record.shown = missed == result.expectations.end() ? fell : "";
  if (awaited && (!fell.empty() || result.outcome == sim::RunOutcome::pass)) return record;
  const bool failed_at_boot = result.outcome != sim::RunOutcome::pass && result.expectations.empty();
  if (failed_at_boot)
    record.failure = failure_of(plan, result, {});
  else if (missed != result.expectations.end())
    record.failure = failure_of(plan, result, *missed);
  return record;
}

SeedRecord run_seed(const scenario::Scenario& scenario, std::uint64_t position, const tools::RunSpec& spec) {
  const sim::Plan plan = campaign_plan(scenario, spec.seed);
  sim::Attempted attempted = tools::run_here(plan, spec);
  SeedRecord record = record_of(plan, position, attempted.result);
  record.coverage_points = coverage_of_run(plan, attempted.result);
  record.mutations = spec.mutations;
  record.features = std::move(attempted.features);
  if (attempted.pct) record.choices = {attempted.pct->chains, attempted.pct->steps};
  if (record.failure && attempted.result.outcome == sim::RunOutcome::violation) {
    SignatureObserver observer(plan);
    const sim::RunResult again = tools::run_here(plan, spec, &observer).result;
    const bool is_same = tools::fingerprint_of(again) == tools::fingerprint_of(attempted.result);
    record.failure->signature = is_same ? observer.signature() : std::vector<std::string>{unrepeatable_signature};
    if (is_same && !again.remarks.signature.empty()) {
      // The event in which a job fails or an assertion is printed says nothing about the cause.
      const NodeId node = again.violation->node;
      if (is_assertion(record.failure->claim) || (node != no_node && !plan.nodes[node.value].server))
        record.failure->signature.clear();
      record.failure->signature.push_back(std::string(output_mark) + again.remarks.signature);
    }
    const auto run = [&](const sim::Plan& changed) { return tools::run_here(changed, spec).result; };
    if (const std::optional<FailureCause> cause = is_same ? find_cause(plan, again, run) : std::nullopt)
      std::ranges::copy(cause->parts(), std::back_inserter(record.failure->signature));
  }
  return record;
}

SeedRecord record_of_death(std::uint64_t position, const sim::Attempt& attempt, const tools::Death& death) {
  SeedRecord record;
  record.scenario = position;
  record.seed = attempt.seed;
  record.mutations = attempt.mutations;
  const bool hang = death.timed_out();
  record.outcome = hang ? sim::RunOutcome::hang : sim::RunOutcome::crash;
  Failure failure;
  failure.claim = hang ? "hang" : "crash";
  failure.signature = tools::signature_of(death);
  failure.evidence = death.how;
  if (!death.output.empty()) failure.evidence += "\n" + death.output;
  record.failure = std::move(failure);
  return record;
}

}  // namespace orrery::campaign
