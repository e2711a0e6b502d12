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

class LivenessObligations {
 public:
  explicit LivenessObligations(ObligationCollector& run) : run_(run) {}

  /// A time limit that is longer than the rest of the run cannot expire, so a stuck system would pass silently.
  void list_late_recovery() {
    if (plan_.steps_only || plan_.system->runs_programs || world_.quiet_since() > world_.now()) return;
    const auto open = std::ranges::find_if(result_.claims, [this](const ClaimReport& claim) {
      return is_unmet_liveness(claim) && claim.checks > 0 && !claim.excused && !is_waived_by_stop(claim);
    });
    if (open != result_.claims.end())
      list_.raise(doubts::liveness,
                  fmt::format("{} was still false when the run ended, before its time limit", open->info.name),
                  remedy_for_short_run(open->info.name));
    else if (driver_of(world_).early_end().needed_grace())
      result_.remarks.warnings.emplace_back(
          "the system recovered only in the grace period; if many seeds do, it is too slow");
  }

  /// Time limits start after the last fault. Without a recovery period, a fault that may still come keeps them from
  /// starting at all.
  void list_pending_fault() {
    const bool promises_liveness = plan_.budget.kind != Budget::Kind::none || plan_.system->runs_programs;
    if (plan_.calm > Duration(0) || plan_.steps_only || !promises_liveness || faults_.state().healed) return;
    const auto unmet = std::ranges::find_if(result_.claims, is_unmet_liveness);
    if (unmet == result_.claims.end() || (plan_.is_saved_failure && !plan_.is_fuzzed())) return;
    for (std::size_t i = 0; i < plan_.faults.size(); ++i) {
      if (plan_.faults[i].is_step || faults_.actions()[i].exhausted) continue;
      list_
          .raise(doubts::liveness,
                 fmt::format(R"({} was not checked, because the fault "{}" could still start when the run ended)",
                             unmet->info.name, plan_.faults[i].id))
          .cause = obligation_id(topics::fault, plan_.faults[i].id);
      return;
    }
  }

  void list_liveness(const ClaimReport& claim, bool is_named) {
    if (claim.holds) return list_.waive(id_of(claim), 1, "");
    const std::string outage = claim.excused ? lasting_outage(plan_, world_, claim.info.name) : "";
    std::string reason = fmt::format("{} was not checked, because ", claim.info.name);
    std::string remedy;
    bool is_waived = !plan_.steps.empty() || plan_.is_minimized;  // steps show one particular run
    if (plan_.budget.kind == Budget::Kind::none && !plan_.system->runs_programs) {
      reason += R"("budget" is "none")";
      remedy = R"(set a "budget", or let all faults end)";
    } else if (world_.quiet_since() > world_.now()) {
      reason += "the faults had not ended when the run did";
    } else if (!claim.excused && claim.checks > 0) {
      reason += "the run ended before its time limit";
      remedy = remedy_for_short_run(claim.info.name);
      is_waived |= is_waived_by_stop(claim);
    } else if (!outage.empty()) {
      reason = outage;
      remedy = "let enough nodes come back, and end all partitions";
      if (run_.stalled.empty()) run_.outage = id_of(claim);
    } else {
      reason += "nothing called for it after the faults";
      remedy = "let the load go on after the faults";
      is_waived |= faults_.in_force() == 0 && plan_.streams.empty();  // a script may have no use for it
    }
    if (is_named && claim.checks == 0 && outage.empty())
      reason = fmt::format(R"({} is in "check", but was never evaluated)", claim.info.name);
    if (!is_named && (is_waived || plan_.budget.kind == Budget::Kind::none))  // without a budget, only safety is owed
      return list_.waive(id_of(claim), 0, std::move(reason));
    const std::string cause = run_.first_open({doubts::liveness.name, run_.stalled});
    const bool is_known = list_.is_open(doubts::liveness.name) || !is_named;
    list_
        .count(id_of(claim), 0, is_known ? doubts::never_came_true : doubts::property, std::move(reason),
               remedy.empty() ? doubts::liveness.remedy : remedy)
        .cause = cause;
    if (run_.stalled.empty()) run_.stalled = id_of(claim);
  }

 private:
  /// A scenario with "stop" asks about the time up to that condition, unless it names or defines the property.
  [[nodiscard]] bool is_waived_by_stop(const ClaimReport& claim) const {
    return plan_.stop && world_.stopped() && !contains(plan_.named_claims, claim.info.name) &&
           !std::ranges::contains(plan_.written_claims, claim.info.name, &WrittenClaim::id);
  }

  [[nodiscard]] std::string remedy_for_short_run(std::string_view property) const {
    const auto deadline = std::ranges::find(plan_.deadlines, property, &DefaultDeadline::property);
    return fmt::format(R"(set a longer "{}": after the faults, the property has {})",
                       plan_.calm > Duration(0) ? "recovery" : "duration",
                       deadline == plan_.deadlines.end() ? R"(the time in its "within")" : deadline->text());
  }

  ObligationCollector& run_;
  const Plan& plan_ = run_.plan;
  const World& world_ = run_.world;
  const Faults& faults_ = faults_of(run_.world);
  RunResult& result_ = run_.result;
  ObligationWriter& list_ = run_.list;
};

}  // namespace

void list_open_deadlines(ObligationCollector& run) {
  LivenessObligations(run).list_late_recovery();
  LivenessObligations(run).list_pending_fault();
}

void list_liveness(ObligationCollector& run, const ClaimReport& claim, bool is_named) {
  LivenessObligations(run).list_liveness(claim, is_named);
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
