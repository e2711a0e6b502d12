// A single run owes evidence only for what its scenario has: one without faults is a fair question about the good case.
// A fuzzing campaign stands for "it survives faults under load", so it also owes what the scenario lacks.
#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "sim/driver/scenario_driver.hpp"
#include "sim/driver/services.hpp"
#include "sim/run/obligation_parts.hpp"

namespace orrery::sim {
namespace {

constexpr std::string_view see_diagram = "find out why with --diagram";

// --- Evidence

/// A minimized scenario has only what its bug needs.
bool run_owes_faults(const Plan& plan) {
  return !plan.is_minimized && std::ranges::any_of(plan.faults, breaks_something);
}

/// Limits without any fault are a question about the good case, also in a campaign.
bool asks_about_good_case(const Plan& plan) {
  return !plan.expect.statistics.empty() && std::ranges::none_of(plan.faults, counts_as_fault);
}

bool owes_faults(const Plan& plan) {
  return run_owes_faults(plan) || (plan.is_stress_test() && !asks_about_good_case(plan));
}

/// Workloads, or clients of the system's own. Scripts have their own obligations.
bool has_load(const ObligationCollector& run) {
  const auto& own_load = run.world.setup().parts.load;
  const auto is_workload = [](const Obligation& each) { return topic_of(each.id) == topics::workload; };
  return !run.plan.streams.empty() || (own_load && own_load().attempted > 0) ||
         (run.plan.scripts.empty() && std::ranges::any_of(run.plan.left_out, is_workload));
}

void require_fault(ObligationCollector& run) {
  const Plan& plan = run.plan;
  if (!owes_faults(plan) || run.result.remarks.evidence.faults_fired > 0) return;
  std::string_view reason = "no fault fired";
  std::string_view remedy = plan.system->evidence_advice.late_faults;
  std::string cause = plan.faults.size() == 1 ? obligation_id(topics::fault, plan.faults.front().id) : "";
  if (plan.faults.empty()) {
    remedy = plan.system->evidence_advice.no_faults;
  } else if (std::ranges::none_of(plan.faults, counts_as_fault)) {
    reason = "nothing was broken, and no change of the members or of their roles succeeded";
    remedy = "add a crash, a partition or another fault that breaks something";
    cause = run.first_open_about(topics::script);
  } else if (std::ranges::any_of(run.result.faults, &FaultReport::is_idle)) {
    reason = "no fault had an effect";
    remedy = "aim the faults at nodes and links that are in use, and let them last longer";
  }
  Obligation& own = run.list.raise(doubts::no_faults, std::string(reason), remedy);
  own.cause = std::move(cause);
  own.needs_batch = !run_owes_faults(plan);
}

void require_load(ObligationCollector& run) {
  const Plan& plan = run.plan;
  const PassEvidence& evidence = run.result.remarks.evidence;
  const EvidenceAdvice& advice = plan.system->evidence_advice;
  if (!has_load(run)) {
    if (plan.is_stress_test() && plan.scripts.empty() && !plan.system->workloads.empty())
      run.list.raise(doubts::no_load, "no operation succeeded", advice.no_load).needs_batch = true;
  } else if (evidence.operations_succeeded == 0) {
    const bool run_owes_it = run_owes_faults(plan) || load_so_far(run.world).attempted > 0;
    if (!run_owes_it && !plan.is_fuzzed()) return;
    Obligation& own = run.list.raise(doubts::no_load, "no operation succeeded", see_diagram);
    own.cause = run.first_open({plan.streams.empty() ? run.first_open_about(topics::workload) : "", run.stalled});
    own.needs_batch = !run_owes_it;
  } else if (owes_faults(plan) && evidence.faults_fired > 0 &&
             !driver_of(run.world).exposure().has_met_load(run.world, faults_of(run.world))) {
    run.list.raise(doubts::no_load, "no fault fired while the load ran", advice.short_load).needs_batch =
        !run_owes_faults(plan);
  }
}

void require_checks(ObligationCollector& run) {
  const PassEvidence& evidence = run.result.remarks.evidence;
  const std::string_view remedy = run.plan.system->evidence_advice.no_checks;
  const bool has_faults = std::ranges::any_of(run.plan.faults, breaks_something);
  if (!has_faults && !owes_faults(run.plan)) return;
  if (!run.plan.expect.statistics.empty()) return;  // a limit is a check, and has an obligation of its own
  if (evidence.faults_fired > 0 && evidence.checks_after_fault == 0)
    run.list.raise(doubts::no_checks, "nothing was checked after a fault", remedy).needs_batch = !has_faults;
  else if (run.plan.is_fuzzed() && driver_of(run.world).checks(run.world) == 0)
    run.list.raise(doubts::no_checks, "nothing was checked", remedy).needs_batch = true;
}

// --- Operations

/// A client that holds a lock does what was asked of it until it learns of a failure, even if it is crashed meanwhile.
bool holds_without_failure(const Plan& plan, const Message& command, Outcome outcome) {
  return outcome != Outcome::fail && plan.system->role_of(command) == OperationRole::hold;
}

/// Only a workload knows which command a name in its "mix" stands for.
std::string kind_in_mix(const StreamSetup& stream, const std::string& name) {
  class UsualPicker final : public Picker {
    std::uint32_t pick(const Site& /*site*/, std::uint32_t /*count*/) override { return 0; }
  } picker;
  WorkloadShape shape = stream.shape;
  shape.mix = {{name, 1}};
  return kind_of_operation(stream.spec->generate(picker, shape, stream.client, 0).type().name);
}

void list_mix(ObligationCollector& run, const StreamSetup& stream) {
  for (const auto& [name, weight] : stream.shape.mix)
    if (weight > 0)
      run.list.count(
          obligation_id(topics::operation, kind_in_mix(stream, name)), 0, doubts::operation,
          fmt::format(R"("{}" is in the "mix" of the workload "{}", but was never drawn)", name, stream.workload),
          run.plan.quiet ? R"(remove it, or remove "randomness": "quiet", which always draws the same operation)"
                         : "give it more weight, or run more operations");
}

void list_kinds_of_operation(ObligationCollector& run) {
  std::map<std::string_view, std::uint64_t> succeeded;  // by the type of command
  for (std::size_t i = 0; i < run.world.history().size(); ++i) {
    const OperationRecord& each = run.world.history()[i];
    if (each.stream >= run.plan.streams.size()) continue;
    const bool is_ok = each.outcome == Outcome::ok || holds_without_failure(run.plan, each.command, each.outcome);
    if (is_ok || each.done) succeeded[each.command.type().name] += is_ok ? 1U : 0U;
  }
  for (const auto& [type, times] : succeeded) {
    const std::string kind = kind_of_operation(type);
    std::string reason = fmt::format("no {} of the built-in clients succeeded", kind);
    run.list.count(obligation_id(topics::operation, kind), times, doubts::operation, std::move(reason), see_diagram)
        .cause = run.lack_of_load();
  }
}

void list_workloads(ObligationCollector& run) {
  const std::vector<StreamSetup>& streams = run.plan.streams;
  std::map<std::string_view, OperationCounts> by_workload;
  for (std::uint32_t i = 0; i < streams.size(); ++i) {
    by_workload[streams[i].workload].invoked += run.world.operations(i).invoked;
    by_workload[streams[i].workload].ok += run.world.operations(i).ok;
  }
  for (const auto& [name, counts] : by_workload) {
    const bool began = counts.invoked > 0;
    std::string reason = fmt::format(R"(no operation of the workload "{}" {})", name, began ? "succeeded" : "began");
    const std::string_view remedy = began ? see_diagram : "let it begin before the run ends";
    run.list.count(obligation_id(topics::workload, name), counts.ok, doubts::operation, std::move(reason), remedy)
        .cause = run.lack_of_load();
  }
  list_kinds_of_operation(run);
  for (std::uint32_t i = 0; i < streams.size(); ++i)
    if (streams[i].first == i && by_workload[streams[i].workload].invoked > 0) list_mix(run, streams[i]);
}

// --- Scripts

std::string ending_text(const RunState::OperationState& state) {
  if (state.has_succeeded) return "changed nothing, as when it asks for what is already so";
  if (!state.done) return "was still open when the run ended";
  if (state.outcome == Outcome::unknown) return "ended as unknown: it timed out, or its client went down";
  return state.result.empty() ? "failed" : "failed: " + state.result;
}

bool is_change_without_effect(const ObligationCollector& run, const Message& command) {
  return run.plan.system->role_of(command) == OperationRole::change &&
         std::ranges::none_of(driver_of(run.world).exposure().changes_made(run.world),
                              [&](const OperationRecord* each) { return each->command == command; });
}

/// `is_optional`: the seed might as well have left it out. `previous`: the ID of the obligation before it in its
/// script.
void list_scripted(ObligationCollector& run, const ScriptedOperation& operation, bool is_optional,
                   const std::string& previous) {
  const auto& states = faults_of(run.world).state().operations;
  const auto found = states.find(operation.id);
  std::string id = obligation_id(topics::script, operation.id);
  if (found == states.end()) {
    run.list
        .count(std::move(id), 0, doubts::operation,
               fmt::format("the scripted operation `{}` never began", operation.text),
               R"(change its time or its condition, or set a longer "duration")")
        .cause = previous;
    return;
  }
  const RunState::OperationState& state = found->second;
  const bool is_met = (state.has_succeeded && !is_change_without_effect(run, operation.command)) ||
                      !operation.expect.empty() || run.plan.expect.operations.contains(operation.id) ||
                      holds_without_failure(run.plan, operation.command, state.outcome);
  std::string reason = fmt::format("the scripted operation `{}` {}", operation.text, ending_text(state));
  if (is_optional && !run.plan.is_fuzzed()) return run.list.waive(std::move(id), is_met ? 1 : 0, std::move(reason));
  const std::string remedy = fmt::format(R"({}; if that is intended, give the operation "expect": "{}")",
                                         state.has_succeeded ? "name another node" : see_diagram,
                                         state.done ? name_of(state.outcome) : "open");
  run.list.count(std::move(id), is_met ? 1 : 0, doubts::operation, std::move(reason), remedy).needs_batch = is_optional;
}

/// A script with "repeat" has to reach the last operation of its last round.
void list_rounds(ObligationCollector& run, const Script& script) {
  const ScriptedOperation& last = script.operations.back();
  const auto& states = faults_of(run.world).state().operations;
  const auto found = states.find(last.id);
  if (found == states.end()) return;  // its own obligation is open
  run.list.count(
      obligation_id(topics::script, last.id + ".repeat"), found->second.invocations / script.repeat, doubts::operation,
      fmt::format("the run ended before the scripted operation `{}` had begun {} times", last.text, script.repeat),
      R"(set a longer "duration", or a lower "repeat")");
}

}  // namespace

void list_script_obligations(ObligationCollector& run) {
  if (run.plan.is_minimized) return;
  const auto& states = faults_of(run.world).state().operations;
  for (const Action& action : run.plan.faults)  // its obligation as a fault is that it begins
    if (action.verb == Verb::op && states.contains(action.id))
      list_scripted(run, run.plan.scripts[action.script].operations.front(), action.is_optional(), "");
  for (const Script& script : run.plan.scripts) {
    std::string previous;
    for (const ScriptedOperation& operation : script.operations) {
      if (script.of_action || (script.is_step && !states.contains(operation.id))) continue;
      list_scripted(run, operation, false, previous);
      previous = obligation_id(topics::script, operation.id);
    }
    if (script.repeat > 1 && !script.operations.empty()) list_rounds(run, script);
  }
}

/// The evidence comes first, because a lack of load explains each operation that did not succeed.
void list_load_obligations(ObligationCollector& run) {
  require_fault(run);
  require_load(run);
  require_checks(run);
  if (!run.plan.is_minimized) list_workloads(run);
}

}  // namespace orrery::sim
