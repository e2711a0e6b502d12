// A run fails if it misses one of its scenario's expectations. By default the only one is that nothing is violated.
#include "tools/engine/verdict/record.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/plan/needs.hpp"
#include "sim/plan/simulator_limit.hpp"
#include "sim/world/event_text.hpp"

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
      for (const sim::ExpectationReport& each : result.expectations)
        if (!each.ok) failure.signature.push_back(each.what);
      // An expectation belongs to its file, so a known miss must not excuse that of another.
      failure.signature.push_back("in " + plan.file.substr(plan.file.rfind('/') + 1));
      failure.evidence = fmt::format("{}: expected {}, got {}", missed.what, missed.expected, missed.actual);
      break;
  }
  return failure;
}

SeedRecord::Claim counts_of(const sim::Plan& plan, const sim::RunResult& run, const sim::ClaimReport& claim) {
  const ClaimInfo& info = claim.info;
  // A campaign does not wait for what a feature does that is off.
  const bool is_off =
      plan.is_fuzzed() && info.kind == ClaimKind::sometimes && !sim::has_what_it_needs(plan, info.needs);
  const bool is_violated = claim.broken || (run.violation && run.violation->claim == info.name);
  return {std::string(info.name),
          info.kind,
          claim.checks,
          info.kind > ClaimKind::step && claim.holds,
          claim.ignored || is_off,
          is_violated && !claim.ignored};
}

void add_failure(const sim::Plan& plan, const sim::RunResult& run, SeedRecord& record) {
  const bool has_passed = run.outcome == sim::RunOutcome::pass;
  const auto missed = std::ranges::find(run.expectations, false, &sim::ExpectationReport::ok);
  const bool has_missed = missed != run.expectations.end();
  // In a campaign, an expected violation is an obligation: some seed has to show it, but not each.
  if (plan.is_fuzzed() && plan.expect.kind == sim::Expectation::Kind::violates) {
    record.shown.emplace();
    if (has_passed) return;
    if (!run.expectations.empty() && run.expectations.front().ok) {  // that is the outcome
      if (!has_missed) record.shown = run.violation ? run.violation->claim : broken_assumption(run.failure);
      return;
    }
  }
  if (has_missed)
    record.failure = failure_of(plan, run, *missed);
  else if (!has_passed && run.expectations.empty())  // its first boot failed
    record.failure = failure_of(plan, run, {});
}

}  // namespace

void add_explored(std::optional<Explored>& sum, const std::optional<Explored>& part) {
  if (!part) return;
  if (!sum) sum.emplace();
  sum->moments += part->moments;
  sum->states += part->states;
}

SeedRecord record_of(const sim::Plan& plan, std::uint64_t position, const sim::RunResult& run) {
  SeedRecord record{.scenario = position,
                    .seed = run.seed,
                    .outcome = run.outcome,
                    .obligations = run.remarks.obligations,
                    .warnings = run.remarks.warnings,
                    .evidence = run.remarks.evidence,
                    .measurements = tools::measurements_for(plan),
                    .events = run.events,
                    .simulated_ns = run.simulated.count(),
                    .digest = run.digest};
  for (const sim::ClaimReport& claim : run.claims) record.claims.push_back(counts_of(plan, run, claim));
  for (const sim::FaultReport& fault : run.faults) {
    const std::uint64_t idle = fault.is_idle ? fault.fired : 0;
    record.faults.push_back({fault.id, fault.fired - idle, fault.skipped + idle, fault.is_owed});
  }
  record.measurements.measure(plan, run);
  add_failure(plan, run, record);
  return record;
}

}  // namespace orrery::campaign
