// Obligations are listed with causes before their effects, so that each can name the open one that explains it.
#include "sim/run/obligations.hpp"

#include <algorithm>
#include <utility>

#include "sim/driver/scenario_driver.hpp"
#include "sim/run/obligation_parts.hpp"

namespace orrery::sim {
namespace {

PassEvidence evidence_of_run(const Plan& plan, const World& world, const RunResult& result) {
  PassEvidence evidence{driver_of(world).exposure().changes_made(world).size(), load_so_far(world).succeeded};
  for (std::size_t i = 0; i < plan.faults.size(); ++i)
    if (counts_as_fault(plan.faults[i]) && !result.faults[i].is_idle)  // a rule for messages counts once
      evidence.faults_fired += std::min(result.faults[i].fired, faults_of(world).actions()[i].fired);
  if (evidence.faults_fired > 0) evidence.checks_after_fault = driver_of(world).checks_after_fault(world);
  return evidence;
}

void list_left_out(ObligationCollector& run) {
  for (const Obligation& each : run.plan.left_out) {
    const DoubtSpec& doubt = topic_of(each.id) == topics::property ? doubts::property : doubts::fault;
    if (each.met > 0) continue;
    if (topic_of(each.id) == topics::workload && run.plan.is_fuzzed())
      run.list.count(each.id, 0, doubts::operation, each.doubt.reason, each.doubt.remedy).needs_batch = true;
    else if (each.level == ObligationLevel::waived)
      run.list.waive(each.id, 0, each.doubt.reason);
    else
      run.list.count(each.id, 0, doubt, each.doubt.reason, each.doubt.remedy).cause = each.cause;
  }
}

/// What "generate" or a "chance" may leave out of another seed, unless this run has a count of its own for it.
void list_kept_by_generate(ObligationCollector& run) {
  for (const Obligation& each : run.plan.left_out)
    if (each.met > 0 && std::ranges::count(run.result.remarks.obligations, each.id, &Obligation::id) == 0)
      run.list.waive(each.id, each.met, "");
}

void list_obligations(ObligationCollector run) {
  list_left_out(run);
  list_script_obligations(run);
  list_service_obligations(run);
  list_property_obligations(run);
  list_kept_by_generate(run);
  list_load_obligations(run);
  list_fault_obligations(run);
  list_expectation_obligations(run);
  for (const auto& [path, reason] : run.plan.settings_without_effect)
    run.list.count(obligation_id(topics::setting, path), 0, doubts::setting, reason);
  blame_outage(run);
  name_unsuitable_settings(run);
}

/// A run that ended early, or that was meant to, still counts what it did, but owes nothing more.
void waive_the_rest(Remarks& remarks, std::string_view why) {
  std::erase_if(remarks.obligations, [](const Obligation& each) { return each.doubt.kind != DoubtKind::unexercised; });
  for (Obligation& each : remarks.obligations) {
    if (each.level == ObligationLevel::waived || each.level == ObligationLevel::expected) continue;
    each.level = ObligationLevel::waived;
    each.doubt.reason = why;
  }
}

/// A fix may leave a saved fault without a target, or a property without its situation. A limit still needs samples.
void waive_coverage(Remarks& remarks) {
  for (Obligation& each : remarks.obligations) {
    const bool is_coverage = each.doubt.kind == DoubtKind::unexercised || each.doubt.kind == DoubtKind::no_evidence;
    if (is_coverage && each.level == ObligationLevel::wanted && topic_of(each.id) != topics::limit)
      each.level = ObligationLevel::waived;
  }
}

}  // namespace

void collect_obligations(const Plan& plan, const World& world, RunResult& result) {
  Remarks& remarks = result.remarks;
  if (world.setup().parts.remark) world.setup().parts.remark(world, remarks);
  for (Doubt& each : std::exchange(remarks.doubts, {})) {  // of a system that does not count its obligations
    if (each.kind == DoubtKind::unexercised) each.kind = DoubtKind::unfinished;  // so no run could make up for it
    remarks.obligations.push_back({.id = each.name, .doubt = each});
  }
  remarks.evidence = evidence_of_run(plan, world, result);
  list_obligations({plan, world, result});

  if (result.outcome != RunOutcome::pass) {
    waive_the_rest(remarks, "the run ended at its failure");
    remarks.warnings = remarks.clues;
  } else if (result.cut_short) {
    waive_the_rest(remarks, "the run was stopped early");
    remarks.warnings.clear();
    remarks.obligations.push_back(
        {.id = "unchecked.end",
         .doubt = {"unchecked.end", DoubtKind::unfinished,
                   "the run was stopped early, so the checks at its end were skipped", "leave out --until"}});
  } else if (plan.is_fuzzed() && !plan.expect.violates.empty()) {
    waive_the_rest(remarks, "the scenario only asks for its violation");
  } else if (plan.is_saved_failure && !plan.is_fuzzed()) {
    waive_coverage(remarks);
  }
  for (Obligation& each : remarks.obligations) {
    if (each.met > 0) each = {std::move(each.id), each.met, ObligationLevel::waived};
    if (each.level == ObligationLevel::waived || each.level == ObligationLevel::expected) continue;
    remarks.doubts.push_back(each.doubt);
    remarks.doubts.back().remedy = full_remedy(each.doubt, each.can_dismiss);
  }
}

}  // namespace orrery::sim
