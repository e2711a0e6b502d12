// The pass that shrinks the run of a system with fault rules, as a list of its events with their random choices.
#include <algorithm>
#include <optional>
#include <utility>

#include "sim/shrink/act_shrinker.hpp"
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

}  // namespace

void pass::shrink_acts(Reduction& reduction) {
  const Recorded& recorded = reduction.recorded();
  const std::optional<FaultRules> rules = rules_for(recorded);
  if (!rules) return;
  std::vector<explore::Act> acts = recorded.events;
  if (recorded.eventual)
    acts.push_back({.move = {explore::Move::Kind::wait, {0}}, .span = sim::beyond(recorded.within)});
  sim::ActShrinker shrinker(*rules, recorded.failure, boot_for_acts(recorded.document, recorded.plan, *rules),
                            reduction.budget(), [&] { return reduction.is_over(); });
  if (!shrinker.start_from(std::move(acts))) return;
  const bool is_minimal = shrinker.shorten();
  const Json file = file_of_acts(recorded.document, recorded.plan, *rules, shrinker.acts());
  std::optional<Fell> fell = reduction.task().acceptance.failure_in(file, 1, {});
  if (fell) reduction.offer({file, 1, *std::move(fell), is_minimal});
}

}  // namespace orrery::tools
