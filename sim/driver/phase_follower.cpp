// An alarm is an event that does nothing, so that after() is called at that time.
#include "sim/driver/phase_follower.hpp"

#include <algorithm>
#include <utility>

#include "sim/scripting/director_event.hpp"

namespace orrery::sim {
namespace {

/// During the setup: the time by which that has to end.
Duration end_of_test(const Plan& plan, const Faults& faults) {
  return plan.duration - plan.overtime + faults.setup_time();
}

void report_overdue(World& world, const Plan& plan, std::optional<Phases::Overdue> overdue) {
  if (!overdue) return;
  const bool is_ignored = std::ranges::any_of(
      plan.claims, [&](const ClaimSetup& each) { return each.name == overdue->property && each.ignored; });
  if (is_ignored) return;
  world.fail(
      {std::string(overdue->property), overdue->node, world.now(), world.events(), std::move(overdue->evidence)});
}

}  // namespace

void PhaseFollower::begin(World& world, const Plan& plan, Faults& faults) {
  Phases* const phases = world.setup().parts.phases.get();
  if (phases == nullptr || !phases->is_active()) return;
  phases_ = phases;
  faults.postpone();
  if (plan.duration != Duration::max())
    world.schedule_fault(end_of_test(plan, faults), code_of(DirectorEvent::alarm, 0));
}

bool PhaseFollower::after(World& world, const Plan& plan, Faults& faults) {
  if (phases_ == nullptr || !all_have_booted(world)) return false;
  // A permanent fault never heals, but it has to have started.
  const bool healed = faults.state().healed && std::ranges::all_of(faults.actions(), &Faults::ActionState::exhausted);
  const bool has_started = faults.tally().started > 0;
  if (healed && !recovery_end_) {
    const Duration recovery = has_started ? plan.calm - plan.overtime : Duration(0);
    recovery_end_ = std::min(world.now() + recovery, end_of_test(plan, faults));
  }
  Phases::Requests requests = phases_->advance(world, {world.now(), healed, world.now() >= end_of_test(plan, faults),
                                                       recovery_end_.value_or(Duration::max()), has_started});
  for (const NodeId node : requests.wake) world.wake_machine(node);
  report_overdue(world, plan, std::move(requests.overdue));
  if (!phases_->is_setting_up()) {
    const Duration end = end_of_test(plan, faults);
    faults.release(world);
    if (end_of_test(plan, faults) != end)
      world.schedule_fault(end_of_test(plan, faults), code_of(DirectorEvent::alarm, 0));
  }
  if (const Duration next = phases_->next_time(); std::exchange(alarm_, next) != next && next != Duration::max())
    world.schedule_fault(std::max(next, world.now()), code_of(DirectorEvent::alarm, 0));
  return phases_->is_over();
}

void PhaseFollower::settle(World& world, const Plan& plan) {
  Phases* const phases = world.setup().parts.phases.get();
  if (phases == nullptr) return;
  if (!world.stopped()) report_overdue(world, plan, phases->finish(world, world.now()));
  if (world.violation() == nullptr) report_overdue(world, plan, phases->check_whole_run(world));
}

}  // namespace orrery::sim
