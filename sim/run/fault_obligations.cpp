// The fault injector has counted; what is left is to say why a count is zero.
#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "sim/driver/scenario_driver.hpp"
#include "sim/language/words.hpp"
#include "sim/run/obligation_parts.hpp"

namespace orrery::sim {
namespace {

/// Systems do not declare their call sites, so only a run can reveal a misspelled one.
bool is_unused_pin(const ObligationCollector& run, const Action& action) {
  if (action.verb != Verb::pin) return false;
  const auto node = std::ranges::find(run.plan.nodes, action.pin.node, &NodeSetup::name) - run.plan.nodes.begin();
  return run.world.has_unused_pin({static_cast<std::uint32_t>(node)}, Site(action.pin.site));
}

bool lacked_target(const Faults::ActionState& state) {
  return !state.had_target && (state.skipped > 0 || state.waiting);
}

/// The reason and the remedy. Of the reasons that a campaign cannot replay it shows the first in alphabetical order, so
/// it blames the chance only if no run had the fault.
std::pair<std::string, std::string_view> explain_unmet_fault(const ObligationCollector& run, std::size_t index) {
  const Action& action = run.plan.faults[index];
  const Faults::ActionState& state = faults_of(run.world).actions()[index];
  if (!state.in_run) return {R"(was left out by its "chance")", R"(run more seeds, or raise its "chance")"};
  if (is_unused_pin(run, action)) return {"had no effect: the node never made that random choice", "correct its name"};
  if (state.fired > 0)
    return {fmt::format("had no effect: {}",
                        why_no_effect(run.world, run.plan, action, run.result.faults[index].fired > 0)),
            "change its target, its time or its parameters"};
  const std::string_view remedy = action.chance ? R"(run more seeds, or change its time, its target or "budget")" : "";
  if (lacked_target(state)) return {"never fired: it never had a target", remedy};
  return {state.skipped > 0 ? R"(never fired: it exceeded "budget")" : "never fired", remedy};
}

void list_fault(ObligationCollector& run, std::size_t index) {
  const Action& action = run.plan.faults[index];
  const Faults::ActionState& state = faults_of(run.world).actions()[index];
  const FaultReport& fault = run.result.faults[index];
  const std::uint64_t met = fault.is_idle || is_unused_pin(run, action) ? 0 : fault.fired;
  std::string id = obligation_id(topics::fault, action.id);
  if (run.list.is_open(id)) return;  // the system has reported why it had no effect
  if (met > 0) return run.list.waive(std::move(id), met, "");
  const auto [what, remedy] = explain_unmet_fault(run, index);
  std::string reason = fmt::format(R"(the fault "{}" {})", action.id, what);
  // The few seeds of `run` need not fire what they might as well have left out. A campaign has to.
  const bool is_owed = run.plan.is_fuzzed() || (state.in_run && !action.is_optional());
  if (!is_owed || run.plan.is_minimized) return run.list.waive(std::move(id), 0, std::move(reason));
  Obligation& own = run.list.count(std::move(id), 0, doubts::fault, std::move(reason), remedy);
  own.needs_batch = action.is_optional();
  own.cause = run.first_open({state.had_target || !state.in_run ? "" : run.first_open_about(topics::pattern),
                              lacked_target(state) ? run.stalled : "",
                              run.plan.faults.size() > 1 ? doubts::no_faults.name : ""});
}

}  // namespace

void list_fault_obligations(ObligationCollector& run) {
  for (std::size_t i = 0; i < run.plan.faults.size(); ++i) {
    const Action& action = run.plan.faults[i];
    if (is_unused_pin(run, action)) {
      std::string warning = fmt::format(R"(a pin of "{}.{}" had no effect: the node never made that random choice)",
                                        action.pin.node, action.pin.site);
      if (!contains(run.result.remarks.warnings, warning)) run.result.remarks.warnings.push_back(std::move(warning));
    }
    if (!action.is_step || counts_as_fault(action)) list_fault(run, i);
  }
}

}  // namespace orrery::sim
