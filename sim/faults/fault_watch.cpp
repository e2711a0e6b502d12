// Processes each event for the actions that are waiting for their trigger condition, for a target, or for their end.
#include <algorithm>
#include <utility>

#include "sim/faults/director_event.hpp"
#include "sim/faults/faults.hpp"
#include "sim/plan/syscall_trigger.hpp"

namespace orrery::sim {
namespace {

bool selects_trigger(const Nodes& nodes) {
  return std::ranges::any_of(nodes.terms, [](const Term& term) {
    return term.name.text == trigger_name || (term.argument && term.argument->text == trigger_name) ||
           std::ranges::any_of(term.members, selects_trigger);
  });
}

/// Only the events of such an action carry their cause, which is part of the run's digest.
bool aims_at_trigger(const Action& action) {
  const auto is_in = [](const LinkPattern& link) { return selects_trigger(link.from) || selects_trigger(link.to); };
  return selects_trigger(action.nodes) || is_in(action.link) ||
         (action.messages.link && is_in(*action.messages.link)) ||
         std::ranges::any_of(action.groups, selects_trigger) || (action.of && selects_trigger(*action.of));
}

}  // namespace

/// A fault's message ordinals (#k) count from when it was armed.
void Faults::count_messages(const World& world, const Happening& happening) {
  const Evaluator evaluator(world, *plan_, state_);
  state_.messages.count([&](const MessageAtom& atom) { return evaluator.count(atom, happening); },
                        [&](std::uint32_t action) { return actions_[action].armed; });
}

void Faults::take_down(World& world, const Happening& happening) {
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

void Faults::note_delivered(const Type& type) {
  lately_delivered_[type.id % lately_delivered_.size()] = &type;
  if (std::ranges::find(state_.delivered, &type) == state_.delivered.end()) state_.delivered.push_back(&type);
}

void Faults::note_fact(World& world, NodeId node, const Message& fact) {
  if (const auto* reached = trapping_.empty() ? nullptr : fact.as<SyscallReached>())
    world.schedule_fault(world.now(), code_of(DirectorEvent::syscall_reached, reached->trap, node.value));
  const Type* type = &fact.type();
  auto& facts = state_.facts;
  auto count = std::ranges::find_if(facts, [&](const FactCount& each) { return each.type == type; });
  if (count == facts.end()) count = facts.insert(count, {type, 0});
  ++count->count;
  state_.meter->on_fact(world, node, fact);
}

void Faults::watch(World& world, const Happening& happening, bool roles_differ) {
  const Evaluator evaluator(world, *plan_, state_);
  const bool faces = faces_may_differ(world, happening) && !std::exchange(found_nobody_, false);
  const bool changed = !std::exchange(only_armed_, false) && faces;
  const Watchlist::News news{changed, changed && roles_differ};
  std::vector<std::uint32_t> concerned;
  if (!whens_.empty()) concerned = whens_.concerned(evaluator, *plan_, state_, happening, news);
  if (faces && !without_target_.empty()) {
    concerned.insert(concerned.end(), without_target_.begin(), without_target_.end());
    std::ranges::sort(concerned);
    concerned.erase(std::unique(concerned.begin(), concerned.end()), concerned.end());
  }
  for (const std::uint32_t i : concerned) {
    const Action& action = plan_->faults[i];
    ActionState& state = actions_[i];
    if (state.waiting) bind_trigger(i);
    if (state.waiting && faces && (roles_differ || !bound_by_roles_[i]) && may_bind(world, action)) {
      wait_for_target(i, false);
      world.schedule_fault(world.now(), code_of(DirectorEvent::fire, i));
    }
    if (!state.armed) continue;
    const bool now_true = evaluator.holds(*action.when, happening);
    if (now_true && !state.was_true) {
      if (happening.node == no_node) state.trigger = no_node;
      const std::uint32_t cause = happening.node == no_node || !aims_at_trigger(action) ? 0 : happening.node.value + 1;
      world.schedule_fault(world.now() + delay_of(world, action), code_of(DirectorEvent::fire, i, cause));
      if (!action.times || state.fired + 1 >= *action.times) disarm(i);
    }
    state.was_true = now_true && !is_momentary(*action.when);  // each such event triggers separately
  }
  if (!untils_.empty())
    for (const std::uint32_t number : untils_.concerned(evaluator, *plan_, state_, happening, news)) {
      const Instance& instance = instances_.at(number);
      if (!evaluator.holds(*plan_->faults[instance.action].until, happening)) continue;
      for (std::uint32_t unit = 0; unit < instance.units; ++unit)
        world.schedule_fault(world.now(), code_of(DirectorEvent::end_unit, number, unit));
      untils_.remove(number);
    }
  if (has_rolled_) roll(world);
  state_.news.clear();
  if (!plan_->scripts.empty()) scripts_.watch(world, evaluator, happening);
}

}  // namespace orrery::sim
