#include "sim/faults/fault_triggers.hpp"

#include <algorithm>
#include <limits>
#include <string>
#include <utility>

#include "sim/faults/fault_targets.hpp"
#include "sim/plan/fault_kinds.hpp"
#include "sim/scripting/director_event.hpp"

namespace orrery::sim {
namespace {

constexpr Site site_chance("fault.chance");
constexpr Site site_at("fault.at");
constexpr Site site_every("fault.every");
constexpr Site site_after("fault.after");

/// What the action's `after` adds.
Duration draw_delay(World& world, const Action& action) {
  return action.after ? draw_duration(world, *action.after, action.key, site_after) : Duration(0);
}

/// REQUIRES: action.every.
Duration draw_interval(World& world, const Action& action) {
  return draw_duration(world, *action.every, action.key, site_every);
}

void schedule_fire(World& world, Duration at, std::uint32_t index, NodeId cause = no_node) {
  world.schedule_fault(at, code_of(DirectorEvent::fire, index, cause == no_node ? 0 : cause.value + 1));
}

bool selects_trigger(const Nodes& nodes) {
  return std::ranges::any_of(nodes.terms, [](const Term& term) {
    return term.name.text == trigger_name || (term.argument && term.argument->text == trigger_name) ||
           std::ranges::any_of(term.members, selects_trigger);
  });
}

}  // namespace

bool is_temporary(const Plan& plan, const Action& action) {
  const bool has_recovery_period = plan.calm > Duration(0) && plan.duration != Duration::max() && !plan.steps_only;
  return !action.lasts() || action.has_end() || (has_recovery_period && !action.stays);
}

FaultTriggers::FaultTriggers(std::shared_ptr<const Plan> plan, bool in_time)
    : plan_(std::move(plan)), actions_(plan_->faults.size()), in_time_(in_time) {
  for (const Action& action : plan_->faults) {
    has_own_trigger_ = has_own_trigger_ || action.as == trigger_name;
    targets_follow_roles_.push_back(targets_follow_roles(action));
    if (std::uint32_t* const counter = awaited_counter(action)) ++*counter;
  }
}

std::uint32_t* FaultTriggers::awaited_counter(const Action& action) {
  if (in_time_ && !is_temporary(*plan_, action)) return nullptr;
  return action.is_step ? &awaited_.steps : &awaited_.faults;
}

// --- The setup phase of a system

std::vector<std::uint32_t> FaultTriggers::release(Duration now) {
  if (plan_->overtime > Duration(0)) setup_time_ = now;
  return *std::exchange(postponed_, std::nullopt);
}

/// A recurring action starts its interval anew, or every run would begin with all of them at once.
void FaultTriggers::schedule_postponed(World& world, std::uint32_t index) const {
  const Action& action = plan_->faults[index];
  schedule_fire(world, world.now() + (action.every ? draw_interval(world, action) : Duration(0)), index);
}

// --- Times and conditions

bool FaultTriggers::schedule(World& world, std::uint32_t index) {
  const Action& action = plan_->faults[index];
  if (action.is_step) return false;
  const Duration delay = origin() + draw_delay(world, action);
  if (action.chance && world.pick(site_chance, action.key, billion) < billion - *action.chance) {
    actions_[index].in_run = false;
    exhaust(index);
  } else if (action.when) {
    world.schedule_fault(origin() + action.from, code_of(DirectorEvent::arm, index));
  } else if (action.at) {
    schedule_fire(world, std::max(action.from, draw_duration(world, *action.at, action.key, site_at)) + delay, index);
  } else if (action.every) {
    schedule_fire(world, action.from + draw_interval(world, action) + delay, index);
  } else if (action.from + delay > Duration(0) || fault_kind(action.verb).is(FaultKind::after_boot)) {
    schedule_fire(world, action.from + delay, index);
  } else {
    return true;
  }
  return false;
}

void FaultTriggers::arm(std::uint32_t index) {
  actions_[index].armed = true;
  conditions_.add(index, *plan_->faults[index].when);
}

bool FaultTriggers::on_due(World& world, std::uint32_t index, NodeId cause) {
  const Action& action = plan_->faults[index];
  ActionState& state = actions_[index];
  if (cause != no_node) state.trigger = cause;
  if (state.exhausted) return false;
  if (postponed_) {
    postponed_->push_back(index);
    return false;
  }
  if (!action.every) return true;
  if (action.until_time && world.now() >= origin() + *action.until_time) {
    exhaust(index);
    return false;
  }
  const Duration next = world.now() + std::max(Duration(1), draw_interval(world, action));
  if (!action.times || state.occurrences() + 1 < *action.times) schedule_fire(world, next, index);
  return true;
}

void FaultTriggers::watch(World& world, RunState& run, const Scripts& scripts, const Director::Happening& happening,
                          const Changes& changes) {
  const Evaluator evaluator(world, *plan_, run);
  std::vector<std::uint32_t> concerned;
  if (!conditions_.empty())
    concerned = conditions_.concerned(evaluator, *plan_, run, happening, changes.for_conditions);
  if (changes.for_targets.faces && !without_target_.empty()) {
    concerned.insert(concerned.end(), without_target_.begin(), without_target_.end());
    std::ranges::sort(concerned);
    concerned.erase(std::unique(concerned.begin(), concerned.end()), concerned.end());
  }
  for (const std::uint32_t index : concerned) {
    if (actions_[index].waiting) {
      bind_trigger(run, index);
      const bool may_differ = targets_follow_roles_[index] ? changes.for_targets.roles : changes.for_targets.faces;
      if (may_differ && TargetSelector(world, *plan_, run, scripts).may_find_target(plan_->faults[index])) {
        set_waiting(index, false);
        schedule_fire(world, world.now(), index);
      }
    }
    if (actions_[index].armed) check_condition(world, evaluator, happening, index);
  }
}

/// Conditions are edge-triggered. One that is true only during an event triggers for each such event.
void FaultTriggers::check_condition(World& world, const Evaluator& evaluator, const Director::Happening& happening,
                                    std::uint32_t index) {
  const Action& action = plan_->faults[index];
  ActionState& state = actions_[index];
  const bool is_true = evaluator.holds(*action.when, happening);
  if (is_true && !state.was_true) {
    if (happening.node == no_node) state.trigger = no_node;
    // The cause is part of the run's digest, so an event carries it only if a selector needs it.
    const NodeId cause = any_selector(action, selects_trigger) ? happening.node : no_node;
    schedule_fire(world, world.now() + draw_delay(world, action), index, cause);
    if (!action.times || state.fired + 1 >= *action.times) disarm(index);
  }
  state.was_true = is_true && !is_momentary(*action.when);
}

void FaultTriggers::bind_trigger(RunState& run, std::uint32_t index) const {
  if (!plan_->faults[index].when || has_own_trigger_) return;
  const NodeId node = actions_[index].trigger;
  run.bound[std::string(trigger_name)].assign(node == no_node ? 0 : 1, node);
}

// --- What came of firing

void FaultTriggers::note_no_target(std::uint32_t index) {
  const bool recurs = plan_->faults[index].every.has_value();
  set_waiting(index, !recurs);
  if (!recurs) return;
  note_skip(index);
  exhaust_if_done(index);
}

void FaultTriggers::note_target(std::uint32_t index) {
  actions_[index].had_target = true;
  set_waiting(index, false);
}

void FaultTriggers::note_start(std::uint32_t index, bool lacks_effect) {
  ActionState& state = actions_[index];
  ++state.fired;
  starts_.push_back(index);
  if (!lacks_effect) return;
  ++state.skipped;
  ++state.without_effect;
}

void FaultTriggers::note_effect(std::uint32_t index) {
  --actions_[index].skipped;
  --actions_[index].without_effect;
}

void FaultTriggers::exhaust_if_done(std::uint32_t index) {
  const Action& action = plan_->faults[index];
  const std::uint64_t default_limit = action.every ? std::numeric_limits<std::uint64_t>::max() : 1;
  if (actions_[index].occurrences() >= (action.times ? *action.times : default_limit)) exhaust(index);
}

void FaultTriggers::exhaust_all() {
  for (std::uint32_t index = 0; index < actions_.size(); ++index) {
    exhaust(index);
    set_waiting(index, false);
  }
}

void FaultTriggers::set_waiting(std::uint32_t index, bool waiting) {
  if (std::exchange(actions_[index].waiting, waiting) == waiting) return;
  const auto position = std::ranges::lower_bound(without_target_, index);
  if (waiting)
    without_target_.insert(position, index);
  else
    without_target_.erase(position);
}

void FaultTriggers::disarm(std::uint32_t index) {
  actions_[index].armed = false;
  conditions_.remove(index);
}

void FaultTriggers::exhaust(std::uint32_t index) {
  disarm(index);
  if (std::exchange(actions_[index].exhausted, true)) return;
  if (std::uint32_t* const counter = awaited_counter(plan_->faults[index])) --*counter;
}

}  // namespace orrery::sim
