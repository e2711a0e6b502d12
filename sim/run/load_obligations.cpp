// The lack of any load comes first, because it explains each operation that did not succeed.
#include "sim/run/load_obligations.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "sim/driver/scenario_driver.hpp"
#include "sim/driver/services.hpp"

namespace orrery::sim {
namespace {

/// Only a workload knows which command a name in its "mix" stands for.
std::string kind_in_mix(const StreamSetup& stream, const std::string& name) {
  class UsualPicker final : public Picker {
    std::uint32_t pick(const Site& /*site*/, std::uint32_t /*count*/) override { return 0; }
  } picker;
  WorkloadShape shape = stream.shape;
  shape.mix = {{name, 1}};
  return kind_of_operation(stream.spec->generate(picker, shape, stream.client, 0).type().name);
}

class LoadObligations {
 public:
  explicit LoadObligations(ObligationCollector& run) : run_(run) {}

  void list() {
    list_evidence();
    list_operations();
  }

 private:
  /// A single run owes the evidence for what its scenario has: one without faults is a fair question about the good
  /// case. A fuzzing campaign stands for "it survives faults", so its runs owe all of it.
  void list_evidence() {
    const PassEvidence& evidence = result_.remarks.evidence;
    const bool has_faults = std::ranges::any_of(plan_.faults, breaks_something);
    const auto& own_load = world_.setup().parts.load;
    const auto is_workload = [](const Obligation& each) { return topic_of(each.id) == topics::workload; };
    const bool has_load = !plan_.streams.empty() || (own_load && own_load().attempted > 0) ||
                          (plan_.scripts.empty() && std::ranges::any_of(plan_.left_out, is_workload));
    const bool is_minimized = plan_.is_minimized && !plan_.is_fuzzed();  // it has only what its bug needs
    const bool owes_faults = plan_.is_stress_test() || (has_faults && !is_minimized);
    const bool owes_load = plan_.is_stress_test() ? !plan_.system->workloads.empty() : has_load;
    const EvidenceAdvice& advice = plan_.system->evidence_advice;

    if (owes_faults && evidence.faults_fired == 0)
      list_.raise(doubts::no_faults, "no fault fired", has_faults ? advice.late_faults : advice.no_faults).cause =
          plan_.faults.size() == 1 ? obligation_id(topics::fault, plan_.faults.front().id) : "";
    if (owes_load && evidence.operations_succeeded == 0 && (owes_faults || load_so_far(world_).attempted > 0))
      list_.raise(doubts::no_load, "no operation succeeded", has_load ? "find out why with --diagram" : advice.no_load)
          .cause = has_load ? run_.stalled : "";
    else if (owes_load && !is_minimized && evidence.faults_fired > 0 &&
             !driver_of(world_).exposure().has_met_load(world_, faults_of(world_)))
      list_.raise(doubts::no_load, "no fault fired while the load ran", advice.short_load);
    if (evidence.faults_fired > 0 && evidence.checks_after_fault == 0)
      list_.raise(doubts::no_checks, "nothing was checked after a fault", advice.no_checks);
    else if (plan_.is_fuzzed() && driver_of(world_).checks(world_) == 0)
      list_.raise(doubts::no_checks, "nothing was checked", advice.no_checks);
  }

  /// Each workload has to be served, and so has each kind of operation that it has tried.
  void list_operations() {
    if (plan_.is_minimized) return;
    std::map<std::string_view, OperationCounts> by_workload;
    for (std::uint32_t i = 0; i < plan_.streams.size(); ++i) {
      by_workload[plan_.streams[i].workload].invoked += world_.operations(i).invoked;
      by_workload[plan_.streams[i].workload].ok += world_.operations(i).ok;
    }
    for (const auto& [name, counts] : by_workload)
      list_
          .count(
              obligation_id(topics::workload, name), counts.ok, doubts::operation,
              fmt::format(R"(no operation of the workload "{}" {})", name, counts.invoked > 0 ? "succeeded" : "began"),
              counts.invoked > 0 ? "find out why with --diagram" : "let it begin before the run ends")
          .cause = run_.lack_of_load();
    const std::set<std::string_view> scripted = scripted_types_that_should_succeed();
    std::map<std::string_view, std::uint64_t> succeeded;  // by the type of command
    for (std::size_t i = 0; i < world_.history().size(); ++i)
      if (const OperationRecord& each = world_.history()[i];
          each.done && (each.stream < plan_.streams.size() || scripted.contains(each.command.type().name)))
        succeeded[each.command.type().name] += each.outcome == Outcome::ok ? 1U : 0U;
    for (const auto& [type, times] : succeeded) {
      const std::string kind = kind_of_operation(type);
      list_
          .count(obligation_id(topics::operation, kind), times, doubts::operation,
                 fmt::format("no {} of the built-in clients succeeded", kind), "find out why with --diagram")
          .cause = run_.lack_of_load();
    }
    for (std::uint32_t i = 0; i < plan_.streams.size(); ++i)
      if (plan_.streams[i].first == i && by_workload[plan_.streams[i].workload].invoked > 0) list_mix(plan_.streams[i]);
  }

  /// Unmodified binaries may reject a kind of request altogether. A script that means it to fail says so.
  [[nodiscard]] std::set<std::string_view> scripted_types_that_should_succeed() const {
    std::set<std::string_view> types;
    for (const Script& script : plan_.scripts)
      for (const ScriptedOperation& each : script.operations)
        if (plan_.system->runs_programs && each.expect.empty() && !plan_.expect.operations.contains(each.id))
          types.insert(each.command.type().name);
    return types;
  }

  void list_mix(const StreamSetup& stream) {
    for (const auto& [name, weight] : stream.shape.mix) {
      if (weight == 0) continue;
      std::string id = obligation_id(topics::operation, kind_in_mix(stream, name));
      list_.count(
          std::move(id), 0, doubts::operation,
          fmt::format(R"("{}" is in the "mix" of the workload "{}", but was never drawn)", name, stream.workload),
          "give it more weight, or run more operations");
    }
  }

  ObligationCollector& run_;
  const Plan& plan_ = run_.plan;
  const World& world_ = run_.world;
  RunResult& result_ = run_.result;
  ObligationWriter& list_ = run_.list;
};

}  // namespace

void list_script_obligations(ObligationCollector& run) {
  for (const Script& script : run.plan.scripts) {
    if (script.of_action || script.is_step || run.plan.is_minimized) continue;
    std::string previous;
    for (const ScriptedOperation& operation : script.operations) {
      const auto state = faults_of(run.world).state().operations.find(operation.id);
      const bool began = state != faults_of(run.world).state().operations.end() && state->second.invoked;
      Obligation& own = run.list.count(obligation_id(topics::script, operation.id), began ? 1 : 0, doubts::operation,
                                       fmt::format("the scripted operation `{}` never began", operation.text),
                                       R"(change its time or its condition, or set a longer "duration")");
      own.cause = std::exchange(previous, own.id);
    }
  }
}

void list_load_obligations(ObligationCollector& run) { LoadObligations(run).list(); }

}  // namespace orrery::sim
