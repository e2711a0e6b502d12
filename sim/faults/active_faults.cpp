#include "sim/faults/active_faults.hpp"

#include <algorithm>
#include <span>
#include <string>

#include "sim/faults/fault_notes.hpp"
#include "sim/plan/fault_kinds.hpp"
#include "sim/scripting/director_event.hpp"

namespace orrery::sim {
namespace {

constexpr Site site_lasting("fault.for");
constexpr Site site_stagger("fault.stagger");
constexpr Site site_heal("fault.heal_order");

/// When the first `units` units start: the first one now, and each other after a stagger.
std::vector<Duration> draw_start_times(World& world, const Action& action, std::uint32_t units) {
  std::vector<Duration> starts(units, world.now());
  for (std::uint32_t unit = 1; unit < units; ++unit)
    starts[unit] = starts[unit - 1] + draw_duration(world, action.stagger, action.key, site_stagger);
  return starts;
}

/// When those units end; max() if no time says so. With `for`, one unit ends that long after each start: the oldest
/// active one, or with `heal_shuffled` any of them.
std::vector<Duration> draw_end_times(World& world, const Action& action, std::span<const Duration> starts,
                                     Duration origin) {
  std::vector<Duration> ends(starts.size(), Duration::max());
  if (!action.lasting) {
    if (action.until_time) std::ranges::fill(ends, std::max(world.now(), origin + *action.until_time));
    return ends;
  }
  const Duration lasting = draw_duration(world, *action.lasting, action.key, site_lasting);
  std::vector<std::uint32_t> active;
  std::uint32_t next = 0;
  for (const Duration start : starts) {
    const Duration end = start + lasting;
    for (; next < starts.size() && (starts[next] <= start || starts[next] < end); ++next) active.push_back(next);
    const auto count = static_cast<std::uint32_t>(active.size());
    const auto chosen = active.begin() + (action.heal_shuffled ? world.pick(site_heal, action.key, count) : 0);
    ends[*chosen] = end;
    active.erase(chosen);
  }
  return ends;
}

/// How long the action lasts at most, if it starts now.
Duration longest_duration(const Plan& plan, const FaultTriggers& triggers, const Action& action, Duration now) {
  Duration end = plan.duration - (action.stays ? Duration(0) : plan.calm - triggers.setup_time());
  if (action.lasting) end = std::min(end, now + action.lasting->upper());
  if (action.until_time) end = std::min(end, triggers.origin() + *action.until_time);
  return std::max(end - now, Duration(0));
}

}  // namespace

ActiveFaults::ActiveFaults(std::shared_ptr<const Plan> plan)
    : plan_(std::move(plan)),
      crashes_(plan_->nodes.size()),
      messages_hit_(plan_->faults.size()),
      impacts_(plan_->faults.size()) {}

FaultInstance* ActiveFaults::find(std::uint32_t number) {
  const auto found = instances_.find(number);
  return found == instances_.end() || found->second.is_over() ? nullptr : &found->second;
}

Injection ActiveFaults::injection(const FaultContext& context, FaultInstance& instance, std::uint32_t unit) {
  const NodeId node = instance.targets.nodes.empty() ? no_node : instance.targets.nodes[unit];
  return {context.world, plan_,       action_of(instance), instance, unit,
          node,          context.run, context.scripts,     crashes_, messages_hit_[instance.action]};
}

// --- The budget

bool ActiveFaults::fits_budget(const FaultContext& context, const FaultInstance& instance) const {
  const Action& action = action_of(instance);
  if (!is_limited_by_budget(*plan_, action)) return true;
  return within_budget(context.world, *plan_, harm_of(context, instance)) &&
         (action.verb != Verb::crash || has_room_to_crash(context.world, instance.targets.nodes));
}

/// Of a rolling action, only the next node counts.
Harm ActiveFaults::harm_of(const FaultContext& context, const FaultInstance& instance) const {
  const Action& action = action_of(instance);
  const FaultTargets& targets = instance.targets;
  const BudgetUse use = fault_kind(action.verb).budget;
  if (use == BudgetUse::clocks)
    return clock_harm(action, targets.nodes, longest_duration(*plan_, context.triggers, action, context.world.now()));
  Harm harm;
  if (action.is_rolling())
    harm.nodes = {targets.nodes[instance.scheduled]};
  else if (harms_nodes(*plan_, action.verb))
    harm.nodes = targets.nodes;
  if (use == BudgetUse::links) harm.cuts = targets.links;
  for (const auto& [number, other] : instances_)
    if (harms_nodes(*plan_, action_of(other).verb))
      for (std::uint32_t unit = 0; unit < other.scheduled; ++unit)
        if (other.states[unit] == Unit::to_come) harm.nodes.push_back(other.targets.nodes[unit]);
  return harm;
}

// --- Starting

void ActiveFaults::start(const FaultContext& context, FaultInstance fresh) {
  World& world = context.world;
  const std::uint32_t number = next_number_++;
  FaultInstance& instance = instances_.emplace(number, std::move(fresh)).first->second;
  const Action& action = action_of(instance);
  instance.number = number;
  instance.states.resize(instance.units());
  instance.scheduled = action.is_rolling() ? 1 : instance.units();  // roll() schedules the others
  has_rolled_ = has_rolled_ || action.is_rolling();
  if (action.until) end_conditions_.add(number, *action.until);
  record_start(context, instance);

  const std::vector<Duration> starts = draw_start_times(world, action, instance.scheduled);
  const std::vector<Duration> ends = draw_end_times(world, action, starts, context.triggers.origin());
  for (std::uint32_t unit = 0; unit < starts.size() && starts[unit] == world.now(); ++unit)
    prepare_effect(injection(context, instance, unit));
  report_fault(world, *plan_, instance, true);
  for (std::uint32_t unit = 0; unit < starts.size(); ++unit) {
    if (starts[unit] == world.now())
      begin_unit(context, instance, unit);
    else
      world.schedule_fault(starts[unit], code_of(DirectorEvent::begin_unit, number, unit));
    if (ends[unit] != Duration::max()) world.schedule_fault(ends[unit], code_of(DirectorEvent::end_unit, number, unit));
  }
}

/// Records what conditions and statistics may ask about the fault.
void ActiveFaults::record_start(const FaultContext& context, const FaultInstance& instance) {
  const Action& action = action_of(instance);
  RunState& run = context.run;
  bool divides_outages = !fault_kind(action.verb).is(FaultKind::benign);
  if (divides_outages) ++tally_.started;
  if (fault_kind(action.verb).is(FaultKind::stresses)) ++tally_.others;
  if (!action.as.empty()) std::ranges::sort(run.bound[action.as] = instance.targets.nodes);
  RunState::FaultState& fault = run.faults[action.id];
  if (!fault.started) {
    fault.started = context.world.now();
    run.news.emplace_back(action.id);
    for (const std::string& wanted : wanted_statistics(*plan_))
      if (const StatisticName name = parse_statistic(wanted); name.after == action.id) {
        divides_outages = true;
        if (const auto count = statistic_now(*plan_, context.world, run.facts, name.base))
          fault.counted_before[name.base] = *count;
      }
  }
  if (divides_outages) run.fault_starts.push_back(context.world.now());
  ++fault.active;
}

void ActiveFaults::on_unit_begins(const FaultContext& context, std::uint32_t number, std::uint32_t unit) {
  if (FaultInstance* const instance = find(number)) begin_unit(context, *instance, unit);
}

void ActiveFaults::begin_unit(const FaultContext& context, FaultInstance& instance, std::uint32_t unit) {
  if (instance.states[unit] == Unit::ended) return;  // the recovery period began first
  const Action& action = action_of(instance);
  const bool is_instant = !action.lasts();
  if (is_instant) look_for_effect(context, instance, unit);
  impacts_.on_start(injection(context, instance, unit));
  start_effect(injection(context, instance, unit));
  instance.states[unit] = is_instant ? Unit::ended : Unit::active;
  permanent_began_ = permanent_began_ || !is_temporary(*plan_, action);
  if (is_instant)
    count_ended_unit(context, instance);
  else
    look_for_effect(context, instance);
}

void ActiveFaults::look_for_effect(const FaultContext& context, FaultInstance& instance, std::uint32_t unit) {
  if (!instance.lacks_effect || !has_effect(injection(context, instance, unit))) return;
  instance.lacks_effect = false;
  context.triggers.note_effect(instance.action);
}

void ActiveFaults::look_for_effect(const FaultContext& context, FaultInstance& instance) {
  for (std::uint32_t unit = 0; instance.lacks_effect && unit < instance.units(); ++unit)
    if (instance.states[unit] == Unit::active) look_for_effect(context, instance, unit);
}

/// Like an operator, it goes on only when the last node is ready again, and the budget has room for another.
void ActiveFaults::roll(const FaultContext& context, FaultInstance& instance) {
  World& world = context.world;
  const std::uint32_t unit = instance.scheduled;
  if (instance.is_over() || unit == instance.units() || instance.states[unit - 1] != Unit::ended) return;
  const Action& action = action_of(instance);
  const NodeId last = instance.targets.nodes[unit - 1];
  const NodeMachine* const machine = world.machine_of(last);
  if (!world.up(last) || (machine != nullptr && !machine->is_ready())) return;
  if (is_limited_by_budget(*plan_, action) && !within_budget(world, *plan_, harm_of(context, instance))) return;
  ++instance.scheduled;
  const Duration start = world.now() + draw_duration(world, action.stagger, action.key, site_stagger);
  const Duration end = start + draw_duration(world, *action.lasting, action.key, site_lasting);
  world.schedule_fault(start, code_of(DirectorEvent::begin_unit, instance.number, unit));
  world.schedule_fault(end, code_of(DirectorEvent::end_unit, instance.number, unit));
}

// --- Ending

void ActiveFaults::watch(const FaultContext& context, const Director::Happening& happening,
                         const Watchlist::News& news) {
  World& world = context.world;
  if (!end_conditions_.empty()) {
    const Evaluator evaluator(world, *plan_, context.run);
    for (const std::uint32_t number : end_conditions_.concerned(evaluator, *plan_, context.run, happening, news)) {
      const FaultInstance& instance = instances_.at(number);
      if (!evaluator.holds(*action_of(instance).until, happening)) continue;
      for (std::uint32_t unit = 0; unit < instance.units(); ++unit)
        world.schedule_fault(world.now(), code_of(DirectorEvent::end_unit, number, unit));
      end_conditions_.remove(number);
    }
  }
  if (has_rolled_)
    for (auto& [number, instance] : instances_) roll(context, instance);
}

void ActiveFaults::on_unit_ends(const FaultContext& context, std::uint32_t number, std::uint32_t unit) {
  if (FaultInstance* const instance = find(number)) end_unit(context, *instance, unit);
}

void ActiveFaults::end_all(const FaultContext& context) {
  for (auto& [number, instance] : instances_)
    for (std::uint32_t unit = 0; unit < instance.units(); ++unit)
      if (!action_of(instance).stays || instance.states[unit] == Unit::to_come) end_unit(context, instance, unit);
}

void ActiveFaults::end_unit(const FaultContext& context, FaultInstance& instance, std::uint32_t unit) {
  const Unit before = std::exchange(instance.states[unit], Unit::ended);
  if (before == Unit::ended) return;
  if (before == Unit::active) {
    impacts_.on_end(injection(context, instance, unit));
    end_effect(injection(context, instance, unit));
    restore_overridden(context, instance, unit);
  }
  count_ended_unit(context, instance);
}

/// Of the faults of the same kind that are still active on the same target, the latest applies again.
void ActiveFaults::restore_overridden(const FaultContext& context, const FaultInstance& ended, std::uint32_t unit) {
  const Action& action = action_of(ended);
  if (!fault_kind(action.verb).is(FaultKind::overrides)) return;
  for (auto each = instances_.rbegin(); each != instances_.rend(); ++each) {
    FaultInstance& other = each->second;
    if (action_of(other).verb != action.verb || action_of(other).workload != action.workload) continue;
    const std::vector<NodeId>& nodes = other.targets.nodes;
    for (std::uint32_t i = 0; i < other.units(); ++i)
      if (other.states[i] == Unit::active && (nodes.empty() || nodes[i] == ended.targets.nodes[unit]))
        return start_effect(injection(context, other, i));
  }
}

void ActiveFaults::count_ended_unit(const FaultContext& context, FaultInstance& instance) {
  ++instance.ended;
  if (!instance.is_over()) return;
  const Action& action = action_of(instance);
  end_conditions_.remove(instance.number);
  if (!fault_kind(action.verb).is(FaultKind::benign)) ++tally_.ended;
  if (fault_kind(action.verb).is(FaultKind::stresses)) ++tally_.others;
  RunState::FaultState& fault = context.run.faults[action.id];
  --fault.active;
  fault.ended = true;
  context.run.news.emplace_back(action.id);
  if (action.lasts()) report_fault(context.world, *plan_, instance, false);
}

void ActiveFaults::tidy(const FaultContext& context) {
  std::erase_if(instances_, [](const auto& each) { return each.second.is_over(); });
  for (auto& [number, instance] : instances_) look_for_effect(context, instance);  // a node may have restarted
}

// --- What is in force

/// Another action may have undone a crash or a pause that has no end.
bool ActiveFaults::is_in_force(const World& world, const FaultInstance& instance) const {
  const Action& action = action_of(instance);
  if (instance.is_over()) return false;
  if (action.has_end() || !fault_kind(action.verb).is(FaultKind::until_reboot)) return true;
  for (std::uint32_t unit = 0; unit < instance.units(); ++unit) {
    if (instance.states[unit] == Unit::to_come) return true;
    const std::uint32_t boot = world.node(instance.targets.nodes[unit]).boot;
    if (instance.states[unit] == Unit::active && boot == instance.handles[unit]) return true;
  }
  return false;
}

bool ActiveFaults::any_in_force(const World& world) const {
  return std::ranges::any_of(instances_, [&](const auto& each) { return is_in_force(world, each.second); });
}

bool ActiveFaults::any_temporary_in_force(const World& world) const {
  return std::ranges::any_of(instances_, [&](const auto& each) {
    return is_temporary(*plan_, action_of(each.second)) && is_in_force(world, each.second);
  });
}

std::uint64_t ActiveFaults::messages_hit(const World& world, std::size_t action) const {
  std::uint64_t count = messages_hit_[action];
  for (const auto& [number, instance] : instances_)
    if (instance.action == action && !instance.is_over() && !instance.handles.empty())
      if (const MessageRule* const rule = world.network().rule(instance.handles.front())) count += rule->acted;
  return count;
}

}  // namespace orrery::sim
