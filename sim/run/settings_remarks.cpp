// A doubt is the best place for them, because it is reported only if no other seed makes up for it.
#include <algorithm>
#include <span>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/driver/exposure.hpp"
#include "sim/run/obligation_parts.hpp"

namespace orrery::sim {
namespace {

bool violates_liveness(const RunResult& result) {
  return result.violation && std::ranges::any_of(result.claims, [&](const ClaimReport& each) {
           return each.info.name == result.violation->claim && each.info.kind == ClaimKind::eventually;
         });
}

bool is_about_progress(const ObligationCollector& run, const Obligation& obligation) {
  if (obligation.doubt.name == doubts::liveness.name) return true;
  const LoadCounts load = load_so_far(run.world);
  if (obligation.id == doubts::no_load.name) return load.attempted > 0 && load.succeeded == 0;
  const std::string_view topic = topic_of(obligation.id);
  if (topic == topics::operation || topic == topics::workload) return load.succeeded < load.attempted;
  return topic == topics::property && std::ranges::any_of(run.result.claims, [&](const ClaimReport& each) {
           return each.info.name == sim::subject_of(obligation.id) && each.info.kind == ClaimKind::eventually;
         });
}

/// The doubt under which reports list this one: the last in its chain of open causes, or the lowest ID of a cycle.
Obligation& headline_of(ObligationCollector& run, Obligation& obligation) {
  std::vector<Obligation*> chain{&obligation};
  while (run.list.is_open(chain.back()->cause)) {
    Obligation& cause = *std::ranges::find(run.result.remarks.obligations, chain.back()->cause, &Obligation::id);
    if (const auto cycle = std::ranges::find(chain, &cause); cycle != chain.end())
      return **std::ranges::min_element(cycle, chain.end(), {}, &Obligation::id);
    chain.push_back(&cause);
  }
  return *chain.back();
}

/// If no fault fired, the settings are the first thing to look at.
void add_to_doubt(const ObligationCollector& run, Doubt& doubt) {
  std::span<const std::string> settings = run.plan.unsuitable_settings;
  if (run.result.remarks.evidence.faults_fired == 0) {
    doubt.reason = fmt::format("{}; {}", settings.front(), doubt.reason);
    settings = settings.subspan(1);
  }
  const std::string advice =
      settings.empty() ? "change that setting" : fmt::format("check the settings: {}", fmt::join(settings, "; "));
  doubt.remedy = doubt.remedy.empty() ? advice : fmt::format("{}; or {}", advice, doubt.remedy);
}

/// Whether operations fail although the system has started and no fault has fired, or else most of them fail. A
/// campaign asks only the latter: among its many seeds, some lose an operation by chance.
bool operations_fail(const ObligationCollector& run) {
  Duration first_fault = Duration::max();
  for (const FaultReport& fault : run.result.faults)
    first_fault = std::min(first_fault, fault.started.value_or(first_fault));
  Duration first_success = Duration::max();
  std::uint64_t succeeded = 0;
  std::uint64_t failed = 0;
  for (std::size_t i = 0; i < run.world.history().size(); ++i) {
    const OperationRecord& each = run.world.history()[i];
    if (!each.done || each.stream >= run.plan.streams.size()) continue;  // a script may mean to fail
    if (each.outcome == Outcome::ok) {
      first_success = std::min(first_success, each.finished);
      ++succeeded;
    } else if (!run.plan.is_fuzzed() && each.invoked > first_success && each.finished < first_fault) {
      return true;
    } else {
      ++failed;
    }
  }
  return failed > succeeded;
}

/// Then the scenario has said how much may fail. Limits on several runs are checked only after the last.
bool meets_own_limits(const ObligationCollector& run) {
  return !run.plan.expect.statistics.empty() && run.result.as_expected && !run.plan.has_other_runs();
}

}  // namespace

void name_unsuitable_settings(ObligationCollector& run) {
  const std::vector<std::string>& settings = run.plan.unsuitable_settings;
  Remarks& remarks = run.result.remarks;
  if (settings.empty() || !run.plan.mutants.empty() || run.result.cut_short) return;
  if (run.result.outcome != RunOutcome::pass) {
    if (violates_liveness(run.result)) remarks.clues.insert(remarks.clues.end(), settings.begin(), settings.end());
    return;
  }
  const auto symptom = std::ranges::find_if(remarks.obligations, [&](const Obligation& each) {
    return each.met == 0 && each.level != ObligationLevel::waived && is_about_progress(run, each);
  });
  if (symptom != remarks.obligations.end()) return add_to_doubt(run, headline_of(run, *symptom).doubt);
  if (meets_own_limits(run) || !operations_fail(run)) return;
  const std::span named(settings.data(),
                        run.plan.is_fuzzed() ? 1 : settings.size());  // a campaign lists each combination
  remarks.warnings.push_back(fmt::format("operations failed, and {}", fmt::join(named, "; ")));
}

}  // namespace orrery::sim
