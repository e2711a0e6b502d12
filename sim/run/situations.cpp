// Situations are read from the history and the counts of facts when a run has ended, so they cost nothing per event.
#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "sim/driver/conflicts.hpp"
#include "sim/driver/scenario_driver.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/fault_kinds.hpp"
#include "sim/run/obligation_parts.hpp"

namespace orrery::sim {
namespace {

bool is_only_check(const ObligationCollector& run, const ClaimReport& claim) {
  return std::ranges::none_of(run.result.claims, [&](const ClaimReport& each) {
    return &each != &claim && !each.ignored && each.checks > 0 && each.info.kind != ClaimKind::sometimes &&
           !contains(run.plan.system->generic_claims, each.info.name);
  });
}

/// And no limit says what else the scenario asks about.
bool has_one_client(const Plan& plan) {
  return plan.streams.size() == 1 && plan.scripts.empty() && plan.expect.statistics.empty();
}

}  // namespace

bool list_missing_situation(ObligationCollector& run, const ClaimReport& claim, bool is_named) {
  const Plan& plan = run.plan;
  const bool is_history = claim.info.name == linearizable_claim.name && run.world.monitor() != nullptr;
  const auto declared = std::ranges::find(plan.system->situations, claim.info.name, &Situation::property);
  if (plan.is_minimized || (!is_history && declared == plan.system->situations.end())) return false;
  Situation situation = is_history ? Situation{claim.info.name, plan.system->history.call} : *declared;
  // Without an evaluation, the caller knows more: the checker gave up, or a script has no use for the property.
  if (claim.checks == 0 && (situation.call != nullptr || plan.streams.empty())) return false;
  const bool is_campaign = plan.has_other_runs() && std::ranges::any_of(plan.faults, breaks_something);
  // Faults were meant to test something. Without the situation they test nothing, or nothing that any seed could fail.
  const bool is_all_evidence =
      run.result.remarks.evidence.faults_fired > 0 &&
      (is_history ? is_only_check(run, claim) : situation.call != nullptr && has_one_client(plan));
  if (!is_named && !is_all_evidence && (!is_campaign || situation.only_if_named)) return false;

  std::string id = id_of(claim);
  if (situation.call != nullptr) {
    const Conflicts found = find_conflicts(run.world, situation.call);
    if (found.occurred) return false;
    situation.missing = found.has_locks ? "no two clients ever wanted the same lock at the same time"
                                        : "no read followed a successful write to the same key";
    situation.remedy = found.has_locks ? R"(add a second client, or use fewer "keys" or a longer "job")"
                                       : R"(let the clients both write and read, or use fewer "keys")";
    // A workload that only writes, or only reads, asks another question.
    if (is_history && !is_named && !is_all_evidence && !(found.has_reads && found.has_writes)) {
      run.list.waive(std::move(id), 0, std::string(situation.missing));
      return true;
    }
  } else if (std::ranges::any_of(faults_of(run.world).state().facts, [&](const FactCount& each) {
               return each.type == situation.fact && each.count >= situation.times;
             })) {
    return false;
  }
  Obligation& own = run.list.count(std::move(id), 0, doubts::property,
                                   fmt::format("{}, so {} could not have failed", situation.missing, claim.info.name),
                                   situation.remedy);
  own.cause = run.lack_of_load();
  own.needs_batch = !is_named && !is_all_evidence;
  return true;
}

}  // namespace orrery::sim
