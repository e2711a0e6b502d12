#include "sim/faults/faults.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

#include "sim/faults/message_faults.hpp"
#include "sim/plan/backend.hpp"
#include "sim/plan/fault_kinds.hpp"
#include "sim/plan/syscall_trigger.hpp"

namespace orrery::sim {
namespace {

constexpr Site site_choose("fault.choose");

}  // namespace

Faults::Faults(std::shared_ptr<const Plan> plan, bool in_time)
    : plan_(std::move(plan)), triggers_(plan_, in_time), active_(plan_), scripts_(plan_) {
  state_.meter.emplace(plan_);
  state_.messages = MessageCounts(*plan_);
}

// --- The beginning of a run

void Faults::begin(World& world) {
  for (const Action& action : plan_->faults) state_.faults[action.id];
  if (!plan_->counts_from_setup) schedule_actions(world);
  const bool waits_for_setup = triggers_.is_postponing() && plan_->overtime > Duration(0);  // see release()
  if (plan_->calm > Duration(0) && plan_->duration != Duration::max() && !waits_for_setup)
    world.schedule_fault(plan_->duration - plan_->calm, code_of(DirectorEvent::calm, 0));
  scripts_.begin(world);
  update_quiet(world);
}

void Faults::release(World& world) {
  if (!triggers_.is_postponing()) return;
  const std::vector<std::uint32_t> due = triggers_.release(world.now());
  if (plan_->overtime > Duration(0))
    world.schedule_fault(setup_time() + plan_->duration - plan_->calm, code_of(DirectorEvent::calm, 0));
  if (plan_->counts_from_setup) {
    schedule_actions(world);
    update_quiet(world);  // `chance` may have left no fault at all
  }
  for (const std::uint32_t action : due) triggers_.schedule_postponed(world, action);
}

void Faults::schedule_actions(World& world) {
  for (std::uint32_t action = 0; action < plan_->faults.size(); ++action)
    if (triggers_.schedule(world, action) && triggers_.on_due(world, action)) fire(world, action);
}

// --- The life of a fault

void Faults::act(World& world, DirectorEvent event, std::uint32_t what, std::uint32_t unit) {
  switch (event) {
    case DirectorEvent::arm:
      only_armed_ = true;
      return triggers_.arm(what);
    case DirectorEvent::fire:
      if (triggers_.on_due(world, what, unit > 0 ? NodeId{unit - 1} : no_node)) fire(world, what);
      return;
    case DirectorEvent::syscall_reached:
      return on_syscall_reached(world, what, {unit});
    case DirectorEvent::begin_unit:
      return active_.on_unit_begins(context(world), what, unit);
    case DirectorEvent::end_unit:
      return active_.on_unit_ends(context(world), what, unit);
    case DirectorEvent::calm:
      return begin_recovery_period(world);
    case DirectorEvent::operation:
      return invoke_script(world, what);
    case DirectorEvent::watch_step:
    case DirectorEvent::take_step:
    case DirectorEvent::alarm:
      return;  // handled by the director itself
  }
}

void Faults::fire(World& world, std::uint32_t index) {
  const Action& action = plan_->faults[index];
  traps_.cancel(world, index);
  triggers_.bind_trigger(state_, index);
  const Draw draw = [&](std::uint32_t count) { return world.pick(site_choose, action.key, count); };
  std::optional<FaultTargets> targets = TargetSelector(world, *plan_, state_, scripts_).select(action, draw);
  if (!targets) {
    found_no_target_ = true;
    return triggers_.note_no_target(index);
  }
  triggers_.note_target(index);
  FaultInstance instance{index, std::move(*targets)};
  if (waits_for_syscall(action))
    traps_.set(world, action, std::move(instance));
  else
    start_within_budget(world, std::move(instance));
}

void Faults::on_syscall_reached(World& world, std::uint32_t trap, NodeId node) {
  std::optional<FaultInstance> instance = traps_.spring(world, trap, node);
  if (!instance) return;
  const bool holds_thread = fault_kind(plan_->faults[instance->action].verb).is(FaultKind::holds_thread);
  if (holds_thread) instance->targets.nodes = {node};
  const bool has_started = start_within_budget(world, std::move(*instance));
  if (!has_started || !holds_thread) remove_trap(world, trap, node);
}

bool Faults::start_within_budget(World& world, FaultInstance instance) {
  const std::uint32_t index = instance.action;
  const bool fits = active_.fits_budget(context(world), instance);
  if (fits) {
    instance.lacks_effect = fault_kind(plan_->faults[index].verb).target != FaultTarget::messages;  // see fired()
    triggers_.note_start(index, instance.lacks_effect);
    active_.start(context(world), std::move(instance));
  } else {
    triggers_.note_skip(index);
  }
  triggers_.exhaust_if_done(index);
  return fits;
}

void Faults::begin_recovery_period(World& world) {
  triggers_.exhaust_all();
  for (std::uint32_t action = 0; action < plan_->faults.size(); ++action) traps_.cancel(world, action);
  active_.end_all(context(world));
}

void Faults::after_fault_event(World& world) {
  active_.tidy(context(world));
  update_quiet(world);
}

// --- Quiet time

/// Liveness is checked only while no temporary fault is active and none can still start. The time limit restarts when a
/// permanent fault begins.
void Faults::update_quiet(World& world) {
  const FaultTriggers::Awaited awaited = triggers_.awaited();
  const bool more_to_come = awaited.faults + awaited.steps > 0;
  const bool in_force = active_.any_temporary_in_force(world);
  if (const bool healed = !more_to_come && !in_force; std::exchange(state_.healed, healed) != healed)
    state_.news.push_back(RunState::healing);
  // With "pace": "steps", progress is expected only while a step lets time pass. What later steps cause does not count
  // as progress.
  const bool undisturbed = plan_->steps_only ? world.now() < moves_until_ && awaited.faults == 0 : !more_to_come;
  const bool quiet = undisturbed && !in_force && (plan_->budget.kind != Budget::Kind::none || has_healed_fully(world));
  const bool permanent_began = active_.take_permanent_began();
  if (!quiet)
    world.set_quiet_since(Duration::max());
  else if (permanent_began || world.quiet_since() > world.now())
    world.set_quiet_since(world.now(), permanent_began);
}

/// Without a budget, a permanent fault or a lost disk may rightly keep a system from making progress. The built-in
/// systems promise no liveness at all then.
bool Faults::has_healed_fully(const World& world) const {
  if (!backend_of(*plan_->system).runs_binaries) return false;
  for (std::size_t i = 0; i < plan_->faults.size(); ++i)
    if (plan_->faults[i].verb == Verb::replace && actions()[i].fired > 0) return false;
  return !active_.any_in_force(world) && std::ranges::none_of(plan_->system_setup.servers, [&](NodeId server) {
    return world.node(server).disk.damaged();
  });
}

// --- After every event

void Faults::record_event(World& world, const Happening& happening) {
  if (!state_.messages.empty()) count_messages(world, happening);
  if (happening.event != nullptr && happening.event->kind == EventKind::deliver) {
    const Type& type = happening.event->message.type();
    if (lately_delivered_[type.id % lately_delivered_.size()] != &type) note_delivered(type);
  }
  if (faces_may_differ(world, happening)) state_.meter->after(world, happening);
  for (const Effect& effect : happening.effects)
    if (const auto* observed = std::get_if<Observe>(&effect)) [[unlikely]]
      note_fact(world, happening.node, observed->fact);
  if (!plan_->scripts.empty()) scripts_.follow(world, state_, happening);
}

/// A fault's message ordinals (#k) count from when it was armed.
void Faults::count_messages(const World& world, const Happening& happening) {
  const Evaluator evaluator(world, *plan_, state_);
  state_.messages.count([&](const MessageAtom& atom) { return evaluator.count(atom, happening); },
                        [&](std::uint32_t action) { return actions()[action].armed; });
}

void Faults::note_delivered(const Type& type) {
  lately_delivered_[type.id % lately_delivered_.size()] = &type;
  if (std::ranges::find(state_.delivered, &type) == state_.delivered.end()) state_.delivered.push_back(&type);
}

void Faults::note_fact(World& world, NodeId node, const Message& fact) {
  if (const auto* reached = traps_.empty() ? nullptr : fact.as<SyscallReached>())
    world.schedule_fault(world.now(), code_of(DirectorEvent::syscall_reached, reached->trap, node.value));
  auto count = std::ranges::find(state_.facts, &fact.type(), &FactCount::type);
  if (count == state_.facts.end()) count = state_.facts.insert(count, {&fact.type(), 0});
  ++count->count;
  state_.meter->on_fact(world, node, fact);
}

void Faults::watch(World& world, const Happening& happening, bool roles_differ) {
  const bool targets_differ = faces_may_differ(world, happening) && !std::exchange(found_no_target_, false);
  const bool conditions_differ = !std::exchange(only_armed_, false) && targets_differ;
  const FaultTriggers::Changes changes{.for_conditions = {conditions_differ, conditions_differ && roles_differ},
                                       .for_targets = {targets_differ, targets_differ && roles_differ}};
  if (triggers_.is_watching()) triggers_.watch(world, state_, scripts_, happening, changes);
  if (active_.is_watching()) active_.watch(context(world), happening, changes.for_conditions);
  state_.news.clear();
  if (!plan_->scripts.empty()) scripts_.watch(world, Evaluator(world, *plan_, state_), happening);
}

// --- Results

std::uint64_t Faults::fired(const World& world, std::size_t action) const {
  if (fault_kind(plan_->faults[action].verb).target == FaultTarget::messages)
    return active_.messages_hit(world, action);
  return actions()[action].fired - actions()[action].without_effect;
}

std::vector<PendingEvent> Faults::in_flight(const World& world, const Messages& messages) const {
  return messages_in_flight(world, Evaluator(world, *plan_, state_), messages);
}

}  // namespace orrery::sim
