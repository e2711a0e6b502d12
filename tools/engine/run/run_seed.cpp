// The signature costs further runs, which only failures pay for.
#include "tools/engine/run/run_seed.hpp"

#include <algorithm>
#include <iterator>

#include "algorithms/process/assertion_names.hpp"
#include "tools/engine/executor/lost_run.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/signature/cause.hpp"
#include "tools/engine/signature/failure_signature.hpp"
#include "tools/engine/verdict/coverage_points.hpp"

namespace orrery::campaign {

sim::Plan campaign_plan(const scenario::Scenario& scenario, std::uint64_t seed) {
  sim::Plan plan = scenario::plan_of(scenario, seed);
  plan.seed = seed;
  plan.campaign_role = scenario.plan.campaign_role;
  if (plan.campaign_role == sim::CampaignRole::once) {
    plan.runs = 1;
  } else {
    plan.batch = sim::Batch::campaign;
    plan.questions_optional = true;
  }
  return plan;
}

scenario::Scenario failing_scenario(const scenario::Scenario& scenario, const std::string& found) {
  if (found.empty()) return scenario;
  scenario::Scenario own = scenario::load_scenarios(scenario.file, found, std::span(&scenario.system, 1)).at(0);
  own.plan.variant = scenario.plan.variant;
  own.plan.sweep = scenario.plan.sweep;
  return own;
}

SeedRecord run_seed(const scenario::Scenario& scenario, std::uint64_t position, const tools::RunSpec& spec) {
  const sim::Plan plan = campaign_plan(scenario, spec.seed);
  sim::Attempted attempted = tools::run_here(plan, spec);
  SeedRecord record = record_of(plan, position, attempted.result);
  record.measurements.round();
  for (tools::Limit& limit : record.measurements.limits)
    if (!spec.mutations.empty())
      limit.pool.highest.seed = limit.pool.lowest.seed = limit.pool.most_open.seed = std::nullopt;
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
  const bool hang = death.timed_out();
  SeedRecord record{.scenario = position, .seed = attempt.seed, .mutations = attempt.mutations};
  record.outcome = hang ? sim::RunOutcome::hang : sim::RunOutcome::crash;
  Failure& failure = record.failure.emplace();
  failure.claim = hang ? "hang" : "crash";
  failure.signature = tools::signature_of(death);
  failure.evidence = death.how + tools::last_delivery_text(death);
  if (!death.output.empty()) failure.evidence += "\n" + death.output;
  return record;
}

}  // namespace orrery::campaign
