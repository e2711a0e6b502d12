// A liveness property that is still open has neither come true nor run out of time. Its doubt says why.
#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "algorithms/spec/record_checker.hpp"
#include "sim/driver/outage.hpp"
#include "sim/driver/scenario_driver.hpp"
#include "sim/language/words.hpp"
#include "sim/run/obligation_parts.hpp"

namespace orrery::sim {
namespace {

bool is_unmet_liveness(const ClaimReport& claim) {
  const bool lacks_records = claim.info.needs == spec::needs_records && claim.checks == 0;
  return claim.info.kind == ClaimKind::eventually && !claim.ignored && !claim.holds && !lacks_records;
}

/// A scenario with "stop" asks about the time up to that condition, unless it names or defines the property.
bool is_waived_by_stop(const ObligationCollector& run, const ClaimReport& claim) {
  return run.plan.stop && run.world.stopped() && !contains(run.plan.named_claims, claim.info.name) &&
         !std::ranges::contains(run.plan.written_claims, claim.info.name, &WrittenClaim::id);
}

std::string remedy_for_short_run(const ObligationCollector& run, std::string_view property) {
  const auto deadline = std::ranges::find(run.plan.deadlines, property, &DefaultDeadline::property);
  return fmt::format(R"(set a longer "{}": after the faults, the property has {})",
                     run.plan.calm > Duration(0) ? "recovery" : "duration",
                     deadline == run.plan.deadlines.end() ? R"(the time in its "within")" : deadline->text());
}

/// A time limit that is longer than the rest of the run cannot expire, so a stuck system would pass silently.
void list_late_recovery(ObligationCollector& run) {
  if (run.plan.steps_only || run.plan.system->runs_programs || run.world.quiet_since() > run.world.now()) return;
  const auto open = std::ranges::find_if(run.result.claims, [&](const ClaimReport& claim) {
    return is_unmet_liveness(claim) && claim.checks > 0 && !claim.excused && !is_waived_by_stop(run, claim);
  });
  if (open != run.result.claims.end())
    run.list.raise(doubts::liveness,
                   fmt::format("{} was still false when the run ended, before its time limit", open->info.name),
                   remedy_for_short_run(run, open->info.name));
  else if (driver_of(run.world).early_end().needed_grace())
    run.result.remarks.warnings.emplace_back(
        "the system recovered only in the grace period; if many seeds do, it is too slow");
}

/// Time limits start after the last fault. Without a recovery period, a fault that may still come keeps them from
/// starting at all.
void list_pending_fault(ObligationCollector& run) {
  const bool promises_liveness = run.plan.budget.kind != Budget::Kind::none || run.plan.system->runs_programs;
  if (run.plan.calm > Duration(0) || run.plan.steps_only || !promises_liveness || faults_of(run.world).state().healed)
    return;
  const auto unmet = std::ranges::find_if(run.result.claims, is_unmet_liveness);
  if (unmet == run.result.claims.end() || (run.plan.is_saved_failure && !run.plan.is_fuzzed())) return;
  for (std::size_t i = 0; i < run.plan.faults.size(); ++i) {
    if (run.plan.faults[i].is_step || faults_of(run.world).actions()[i].exhausted) continue;
    run.list
        .raise(doubts::liveness,
               fmt::format(R"({} was not checked, because the fault "{}" could still start when the run ended)",
                           unmet->info.name, run.plan.faults[i].id))
        .cause = obligation_id(topics::fault, run.plan.faults[i].id);
    return;
  }
}

}  // namespace

void list_open_deadlines(ObligationCollector& run) {
  list_late_recovery(run);
  list_pending_fault(run);
}

void list_liveness(ObligationCollector& run, const ClaimReport& claim, bool is_named) {
  if (claim.holds) return run.list.waive(id_of(claim), 1, "");
  const std::string outage = claim.excused ? lasting_outage(run.plan, run.world, claim.info.name) : "";
  std::string reason = fmt::format("{} was not checked, because ", claim.info.name);
  std::string remedy;
  bool is_waived = !run.plan.steps.empty() || run.plan.is_minimized;  // steps show one particular run
  if (run.plan.budget.kind == Budget::Kind::none && !run.plan.system->runs_programs) {
    reason += R"("budget" is "none")";
    remedy = R"(set a "budget", or let all faults end)";
  } else if (run.world.quiet_since() > run.world.now()) {
    reason += "the faults had not ended when the run did";
  } else if (!claim.excused && claim.checks > 0) {
    reason += "the run ended before its time limit";
    remedy = remedy_for_short_run(run, claim.info.name);
    is_waived |= is_waived_by_stop(run, claim);
  } else if (!outage.empty()) {
    reason = outage;
    remedy = "let enough nodes come back, and end all partitions";
    if (run.stalled.empty()) run.outage = id_of(claim);
  } else {
    reason += "nothing called for it after the faults";
    remedy = "let the load go on after the faults";
    is_waived |= faults_of(run.world).in_force() == 0 && run.plan.streams.empty();  // a script may have no use for it
  }
  if (is_named && claim.checks == 0 && outage.empty())
    reason = fmt::format(R"({} is in "check", but was never evaluated)", claim.info.name);
  if (!is_named && (is_waived || run.plan.budget.kind == Budget::Kind::none))  // without a budget, only safety is owed
    return run.list.waive(id_of(claim), 0, std::move(reason));
  const std::string cause = run.first_open({doubts::liveness.name, run.stalled});
  const bool is_known = run.list.is_open(doubts::liveness.name) || !is_named;
  run.list
      .count(id_of(claim), 0, is_known ? doubts::never_came_true : doubts::property, std::move(reason),
             remedy.empty() ? doubts::liveness.remedy : remedy)
      .cause = cause;
  if (run.stalled.empty()) run.stalled = id_of(claim);
}

void blame_outage(ObligationCollector& run) {
  if (!run.list.is_open(run.outage)) return;
  for (Obligation& each : run.result.remarks.obligations) {
    const std::string& doubt = each.doubt.name;
    const bool follows = doubt == doubts::no_load.name || doubt == doubts::no_checks.name ||
                         doubt == doubts::operation.name || doubt == doubts::limit.name ||
                         (doubt == doubts::liveness.name && topic_of(each.id) == topics::property);
    if (follows && each.cause.empty() && each.id != run.outage) each.cause = run.outage;
  }
}

}  // namespace orrery::sim
