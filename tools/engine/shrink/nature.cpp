// A liveness violation has no event that shows its cause, so the reason that it cites is compared instead.
#include "tools/engine/shrink/nature.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/process/assertion_names.hpp"
#include "sim/faults/budget.hpp"
#include "sim/plan/fault_kinds.hpp"
#include "sim/world/citations.hpp"
#include "tools/engine/signature/cause.hpp"
#include "tools/engine/signature/deduplication.hpp"

namespace orrery::tools {

bool is_alike(std::string_view claim, const Nature& found, const Nature& other) {
  // The event in which a program fails says nothing about the cause, but its output does. An assertion names its cause.
  if (!found.output.empty() && !other.output.empty()) {
    if (!is_assertion(claim) && found.output != other.output) return false;
  } else if (!campaign::look_alike(claim, found.signature, other.signature)) {
    return false;
  }
  if ((other.under_fault && !found.under_fault) || (other.over_budget && !found.over_budget) ||
      (other.left_down && !found.left_down))
    return false;
  // A kind of fault that was not needed must not take the place of one that was.
  if (found.needed_faults && !std::ranges::includes(other.faults, *found.needed_faults) &&
      !std::ranges::includes(*found.needed_faults, other.faults))
    return false;
  return found.reason == other.reason;
}

void NatureObserver::on_event(const sim::World& world, const sim::Event& event) {
  signature_.on_event(world, event);
  if (std::exchange(has_new_fault_, false) && !sim::servers_within_budget(world, plan_)) nature_.over_budget = true;
}

void NatureObserver::on_fault(const sim::World&, const FaultNote& note) {
  if (!note.once) in_force_ += note.start ? 1 : -1;
  // Among steps, a crashed node is no worse off than one that gets no messages. Only lasting damage counts there.
  const sim::FaultKind* const kind = sim::find_fault_kind(note.verb);
  if (kind != nullptr && !kind->is(sim::FaultKind::benign)) nature_.faults.insert(campaign::kind_of_fault(kind->verb));
  if (note.start && kind != nullptr && kind->budget != sim::BudgetUse::none && kind->budget != sim::BudgetUse::clocks)
    has_new_fault_ = has_new_fault_ || !plan_.steps_only || kind->is(sim::FaultKind::kept_as_step);
}

void NatureObserver::on_violation(const sim::World& world, const sim::Violation& violation) {
  signature_.on_violation(world, violation);
  const auto is_down = [&](NodeId node) { return world.node(node).status == sim::Status::crashed; };
  nature_.left_down = plan_.system->runs_programs && std::ranges::any_of(plan_.system_setup.servers, is_down);
  nature_.reason = violation.cites.reason;
  if (violation.node != no_node) return;
  nature_.under_fault = in_force_ > 0;
  nature_.reason = sim::citations_of(world, violation).reason;
}

Nature NatureObserver::nature(std::string_view output) const {
  Nature nature = nature_;
  nature.signature = signature_.signature();
  nature.output = output;
  return nature;
}

}  // namespace orrery::tools
