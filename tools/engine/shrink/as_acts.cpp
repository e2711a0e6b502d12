// The pass that shrinks the run of a system with fault rules, as a list of its events with their random choices.
#include <optional>
#include <utility>

#include "sim/shrink/act_passes.hpp"
#include "sim/world/pending_events.hpp"
#include "tools/engine/shrink/act_steps.hpp"
#include "tools/engine/shrink/passes.hpp"

namespace orrery::tools {
namespace {

/// A run of the model checker keeps to no times. It may have only the kinds of fault that it already has.
std::optional<FaultRules> rules_for(const Recorded& recorded) {
  const sim::Plan& plan = recorded.plan;
  if (!plan.written_claims.empty()) return std::nullopt;
  if (plan.steps_only && !plan.steps.empty() && plan.steps.front().kind == sim::Step::Kind::freeze)
    return FaultRules{
        .crashes = true, .duplicates = true, .loss = true, .any_order = true, .ordered = plan.network.ordered};
  return plan.system->bind(plan.system_setup).fault_rules;
}

/// Without their times, the events of a run that ended after the faults often fit into the period of the faults.
/// If they do not, they may after some have been removed.
bool start_from(sim::BestRun& best, const Recorded& recorded) {
  sim::Acts acts = recorded.acts;
  for (explore::Act& act : acts) {  // within the rules each act is one event, and only a choice says what a crash loses
    act.lose = sim::Lose::unsynced;
    if (act.is(explore::Move::Kind::persist)) act.hash = 0;
  }
  if (recorded.eventual)
    acts.push_back({.move = {explore::Move::Kind::wait, {0}}, .span = sim::beyond(recorded.within)});
  sim::Acts untimed = acts;
  for (explore::Act& act : untimed) act.at = {};
  const sim::ReplaySetup setup{.servers = static_cast<std::uint32_t>(recorded.plan.nodes.size())};
  for (const bool may_outlast_faults : {false, true}) {
    const sim::ReplayVariation variation{.events_max = 4 * acts.size() + 16, .may_outlast_faults = may_outlast_faults};
    if (best.adopt(best.attempt(setup, untimed, variation)) || best.adopt(best.attempt(setup, acts, variation)))
      return true;
  }
  return false;
}

}  // namespace

void pass::shrink_acts(Reduction& reduction) {
  const Recorded& recorded = reduction.recorded();
  const std::optional<FaultRules> rules = rules_for(recorded);
  if (!rules) return;
  const Json empty = file_for_rules(recorded.document, recorded.plan, *rules);
  const sim::Plan plan = plan_with_seed(*recorded.plan.system, with_acts(empty, recorded.plan, {}), 1);
  const auto boot = [&](const sim::ReplaySetup&, std::span<const explore::Act> boots) {
    return sim::ActReplay(world_after_boots(plan, plan.seed, boots), *rules);
  };
  sim::BestRun best({sim::BestRun::Goal::fewest_events, recorded.failure, boot, [&] { return reduction.is_over(); }},
                    reduction.budget());
  if (!start_from(best, recorded)) return;
  const bool is_minimal = sim::minimize_events(best);
  if (best.run().outlasts_faults) return;
  const Json file = with_acts(empty, plan, best.acts());
  std::optional<Fell> fell = reduction.task().acceptance.failure_in(file, 1, {});
  if (fell) reduction.offer({file, 1, *std::move(fell), is_minimal});
}

}  // namespace orrery::tools
