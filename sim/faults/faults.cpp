// Starts and ends the scenario's fault actions, and begins the recovery period.
#include "sim/faults/faults.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/process/visit.hpp"
#include "sim/faults/director_event.hpp"
#include "sim/faults/fault_notes.hpp"
#include "sim/plan/backend.hpp"
#include "sim/plan/fault_kinds.hpp"
#include "sim/plan/syscall_trigger.hpp"

namespace orrery::sim {
namespace {

constexpr Site site_chance("fault.chance");
constexpr Site site_at("fault.at");
constexpr Site site_every("fault.every");
constexpr Site site_after("fault.after");
constexpr Site site_lasting("fault.for");
constexpr Site site_stagger("fault.stagger");
constexpr Site site_choose("fault.choose");
constexpr Site site_heal("fault.heal_order");

/// Whether the seed decides if, when or where the action happens. The fault budget may skip such an action.
bool is_random(const Action& action) {
  return action.every || action.chance || any_selector(action, leaves_to_luck) ||
         (action.verb == Verb::partition && action.shape != PartitionShape::groups);
}

bool has_room_to_crash(const World& world, std::span<const NodeId> nodes) {
  const auto is_running = [&](NodeId node) { return world.node(node).status != Status::crashed; };
  return static_cast<std::uint32_t>(std::ranges::count_if(nodes, is_running)) <= world.room_for_crashes();
}

}  // namespace

Faults::Faults(std::shared_ptr<const Plan> plan, bool in_time) : plan_(std::move(plan)), scripts_(plan_) {
  state_.meter.emplace(plan_);
  actions_.resize(plan_->faults.size());
  state_.messages = MessageCounts(*plan_);
  for (const Action& action : plan_->faults) {
    has_own_trigger_ = has_own_trigger_ || action.as == trigger_name;
    bound_by_roles_.push_back(is_bound_by_roles(action));
    awaited_.push_back(!in_time || ends(action));
    if (awaited_.back()) ++(action.is_step ? awaited_steps_ : awaited_faults_);
  }
  down_.resize(plan_->nodes.size());
  acted_.resize(plan_->faults.size());
}

Draw Faults::draw_for(World& world, const Action& action) const {
  return [&world, key = action.key](std::uint32_t count) { return world.pick(site_choose, key, count); };
}

Duration Faults::delay_of(World& world, const Action& action) {
  return action.after ? draw_duration(world, *action.after, action.key, site_after) : Duration(0);
}

void Faults::schedule_actions(World& world) {
  for (std::uint32_t i = 0; i < plan_->faults.size(); ++i) {
    const Action& action = plan_->faults[i];
    if (action.is_step) continue;
    const Duration delay = origin() + delay_of(world, action);
    if (action.chance && world.pick(site_chance, action.key, billion) < billion - *action.chance) {
      actions_[i].in_run = false;
      exhaust(i);
    } else if (action.when) {
      world.schedule_fault(origin() + action.from, code_of(DirectorEvent::arm, i));
    } else if (action.at) {
      world.schedule_fault(std::max(action.from, draw_duration(world, *action.at, action.key, site_at)) + delay,
                           code_of(DirectorEvent::fire, i));
    } else if (action.every) {
      world.schedule_fault(action.from + draw_duration(world, *action.every, action.key, site_every) + delay,
                           code_of(DirectorEvent::fire, i));
    } else if (action.from + delay > Duration(0) || fault_kind(action.verb).is(FaultKind::after_boot)) {
      world.schedule_fault(action.from + delay, code_of(DirectorEvent::fire, i));
    } else {
      trigger(world, i);  // in force before the first node boots
    }
  }
}

void Faults::begin(World& world) {
  for (const Action& action : plan_->faults) state_.faults[action.id];
  if (!plan_->counts_from_setup) schedule_actions(world);
  const bool waits_for_setup = postponed_ && plan_->overtime > Duration(0);  // see release()
  if (plan_->calm > Duration(0) && plan_->duration != Duration::max() && !waits_for_setup)
    world.schedule_fault(plan_->duration - plan_->calm, code_of(DirectorEvent::calm, 0));
  scripts_.begin(world);
  update_quiet(world);
}

Faults::Instance* Faults::find(std::uint32_t number) {
  const auto found = instances_.find(number);
  return found == instances_.end() || found->second.over ? nullptr : &found->second;
}

void Faults::act(World& world, DirectorEvent event, std::uint32_t what, std::uint32_t unit) {
  switch (event) {
    case DirectorEvent::arm:
      actions_[what].armed = only_armed_ = true;
      whens_.add(what, *plan_->faults[what].when);
      break;
    case DirectorEvent::fire:
      if (unit > 0) actions_[what].trigger = {unit - 1};
      trigger(world, what);
      break;
    case DirectorEvent::begin_unit:
      if (Instance* instance = find(what)) begin_unit(world, *instance, unit);
      break;
    case DirectorEvent::end_unit:
      if (Instance* instance = find(what)) end_unit(world, *instance, unit);
      break;
    case DirectorEvent::syscall_reached:
      on_syscall_reached(world, what, {unit});
      break;
    case DirectorEvent::calm:
      end_all(world);
      break;
    case DirectorEvent::operation:
      scripts_.ask(world, state_, what);
      break;
    case DirectorEvent::watch_step:
    case DirectorEvent::take_step:
    case DirectorEvent::alarm:
      break;  // handled by the director itself
  }
}

void Faults::tidy(World& world) {
  for (const std::uint32_t number : std::exchange(over_, {})) instances_.erase(number);
  for (auto& [number, instance] : instances_) look_for_effect(world, instance);  // a node may have restarted
  update_quiet(world);
}

void Faults::release(World& world) {
  if (!postponed_) return;
  const std::vector<std::uint32_t> due = *std::exchange(postponed_, std::nullopt);
  if (plan_->overtime > Duration(0)) {
    setup_time_ = world.now();
    world.schedule_fault(setup_time_ + plan_->duration - plan_->calm, code_of(DirectorEvent::calm, 0));
  }
  if (plan_->counts_from_setup) {
    schedule_actions(world);
    update_quiet(world);  // `chance` may have left no fault at all
  }
  for (const std::uint32_t index : due) {
    // A recurring action starts its interval anew, or every run would begin with all of them at once.
    const Action& action = plan_->faults[index];
    const Duration delay = action.every ? draw_duration(world, *action.every, action.key, site_every) : Duration(0);
    world.schedule_fault(world.now() + delay, code_of(DirectorEvent::fire, index));
  }
}

/// The action's time or condition has triggered it: it fires now, or after its delay.
void Faults::trigger(World& world, std::uint32_t index) {
  const Action& action = plan_->faults[index];
  ActionState& state = actions_[index];
  if (calm_ || state.exhausted) return;
  if (postponed_) return postponed_->push_back(index);
  if (action.every) {
    if (action.until_time && world.now() >= origin() + *action.until_time) return exhaust(index);
    const Duration next =
        world.now() + std::max(Duration(1), draw_duration(world, *action.every, action.key, site_every));
    if (!action.times || state.occurrences() + 1 < *action.times)
      world.schedule_fault(next, code_of(DirectorEvent::fire, index));
  }
  fire(world, index);
}

void Faults::bind_trigger(std::uint32_t index) {
  if (!plan_->faults[index].when || has_own_trigger_) return;
  const NodeId node = actions_[index].trigger;
  state_.bound[std::string(trigger_name)].assign(node == no_node ? 0 : 1, node);
}

void Faults::fire(World& world, std::uint32_t index) {
  const Action& action = plan_->faults[index];
  ActionState& state = actions_[index];
  cancel_trap(world, index);
  bind_trigger(index);
  Instance instance;
  instance.action = index;
  if (!bind(world, action, draw_for(world, action), instance)) {
    wait_for_target(index, !action.every);
    found_nobody_ = true;
    if (action.every) {
      ++state.skipped;
      count_firing(index);
    }
    return;
  }
  state.had_target = true;
  wait_for_target(index, false);
  if (waits_for_syscall(action))
    set_trap(world, std::move(instance));
  else
    start_within_budget(world, std::move(instance));
}

bool Faults::start_within_budget(World& world, Instance instance) {
  const std::uint32_t index = instance.action;
  const Action& action = plan_->faults[index];
  const bool starts = !is_limited(action) || (within_budget(world, *plan_, harm_of(world, action, instance)) &&
                                              (action.verb != Verb::crash || has_room_to_crash(world, instance.nodes)));
  ActionState& state = actions_[index];
  ++(starts ? state.fired : state.skipped);
  // Of a rule for messages, fired() counts the messages instead.
  instance.lacks_effect = starts && fault_kind(action.verb).target != FaultTarget::messages;
  if (instance.lacks_effect) {
    ++state.skipped;
    ++state.without_effect;
  }
  if (starts) start(world, std::move(instance));
  count_firing(index);
  return starts;
}

void Faults::count_effect(Instance& instance) {
  instance.lacks_effect = false;
  --actions_[instance.action].skipped;
  --actions_[instance.action].without_effect;
}

void Faults::look_for_effect(World& world, Instance& instance) {
  for (std::uint32_t unit = 0; instance.lacks_effect && unit < instance.units; ++unit)
    if (instance.states[unit] == Instance::Unit::active && is_taking_effect(injection(world, instance, unit)))
      count_effect(instance);
}

bool Faults::is_limited(const Action& action) const {
  return !action.is_step && counts_against_budget(action) && is_random(action);
}

void Faults::count_firing(std::uint32_t index) {
  const Action& action = plan_->faults[index];
  ActionState& state = actions_[index];
  const std::uint64_t limit = action.times ? *action.times : (action.every ? ~std::uint64_t{0} : 1);
  if (state.occurrences() >= limit) exhaust(index);
}

void Faults::disarm(std::uint32_t index) {
  actions_[index].armed = false;
  whens_.remove(index);
}

void Faults::exhaust(std::uint32_t index) {
  disarm(index);
  if (std::exchange(actions_[index].exhausted, true) || !awaited_[index]) return;
  --(plan_->faults[index].is_step ? awaited_steps_ : awaited_faults_);
}

void Faults::wait_for_target(std::uint32_t index, bool waits) {
  if (std::exchange(actions_[index].waiting, waits) == waits) return;
  const auto at = std::lower_bound(without_target_.begin(), without_target_.end(), index);
  if (waits)
    without_target_.insert(at, index);
  else
    without_target_.erase(at);
}

void Faults::start(World& world, Instance instance) {
  const Action& action = plan_->faults[instance.action];
  const Duration now = world.now();
  if (!action.as.empty()) {
    auto& bound = state_.bound[action.as];
    bound = instance.nodes;
    std::ranges::sort(bound);
  }
  const std::uint32_t number = started_++;
  instance.number = number;
  instance.states.resize(instance.units);
  instance.released = action.is_rolling() ? 1 : instance.units;  // roll() schedules the others
  has_rolled_ = has_rolled_ || action.is_rolling();
  std::vector<Duration> begins(instance.released, now);
  for (std::uint32_t unit = 1; unit < instance.released; ++unit)
    begins[unit] = begins[unit - 1] + draw_duration(world, action.stagger, action.key, site_stagger);
  std::vector<Duration> ends(instance.units, Duration::max());
  if (action.lasting) {
    const Duration lasting = draw_duration(world, *action.lasting, action.key, site_lasting);
    std::vector<std::uint32_t> broken;  // units that have begun and do not heal before this one starts
    std::uint32_t next = 0;
    for (const Duration begin : begins) {
      const Duration heals = begin + lasting;
      for (; next < begins.size() && (begins[next] <= begin || begins[next] < heals); ++next) broken.push_back(next);
      const auto choices = static_cast<std::uint32_t>(broken.size());
      const auto chosen = broken.begin() + (action.heal_shuffled ? world.pick(site_heal, action.key, choices) : 0);
      ends[*chosen] = heals;
      broken.erase(chosen);
    }
  } else if (action.until_time) {
    std::ranges::fill(ends, std::max(now, origin() + *action.until_time));
  }
  auto& fault = state_.faults[action.id];
  if (!fault.started) {
    fault.started = now;
    state_.news.emplace_back(action.id);
    note_counts(world, action.id, fault);
  }
  ++fault.active;
  if (!fault_kind(action.verb).is(FaultKind::benign)) ++tally_.started;
  if (action.until) untils_.add(number, *action.until);
  // The size of a clock jump is chosen before the jump is reported; for nodes that jump later, it is chosen then.
  if (action.verb == Verb::clock_jump)
    for (std::uint32_t unit = 0; unit < begins.size() && begins[unit] == now; ++unit)
      instance.handles.push_back(static_cast<std::uint64_t>(draw_jump(world, action, instance.nodes[unit]).count()));
  if (action.verb == Verb::pause)
    for (std::uint32_t unit = 0; unit < begins.size() && begins[unit] == now; ++unit)
      if (const NodeId node = instance.nodes[unit]; !world.up(node) && world.node(node).status != Status::paused)
        instance.missed.push_back(node);
  Instance& started = instances_.emplace(number, std::move(instance)).first->second;
  report_fault(world, *plan_, started, true);
  for (std::uint32_t unit = 0; unit < begins.size(); ++unit) {
    if (begins[unit] == now)
      begin_unit(world, started, unit);
    else
      world.schedule_fault(begins[unit], code_of(DirectorEvent::begin_unit, number, unit));
    if (ends[unit] != Duration::max()) world.schedule_fault(ends[unit], code_of(DirectorEvent::end_unit, number, unit));
  }
}

/// Like an operator, it does not go on while the budget has no room for another stopped node.
void Faults::roll(World& world) {
  for (auto& [number, instance] : instances_) {
    const std::uint32_t unit = instance.released;
    if (instance.over || unit == instance.units || instance.states[unit - 1] != Instance::Unit::ended) continue;
    const Action& action = plan_->faults[instance.action];
    const NodeId last = instance.nodes[unit - 1];
    const NodeMachine* const machine = world.machine_of(last);
    if (!world.up(last) || (machine != nullptr && !machine->is_ready())) continue;
    if (is_limited(action) && !within_budget(world, *plan_, harm_of(world, action, instance))) continue;
    ++instance.released;
    const Duration begin = world.now() + draw_duration(world, action.stagger, action.key, site_stagger);
    world.schedule_fault(begin, code_of(DirectorEvent::begin_unit, number, unit));
    world.schedule_fault(begin + draw_duration(world, *action.lasting, action.key, site_lasting),
                         code_of(DirectorEvent::end_unit, number, unit));
  }
}

/// When a fault first begins, saves the counters of the statistics that are measured after it.
void Faults::note_counts(const World& world, const std::string& id, RunState::FaultState& fault) const {
  for (const std::string& wanted : wanted_statistics(*plan_))
    if (const StatisticName name = parse_statistic(wanted); name.after == id)
      if (const auto count = statistic_now(*plan_, world, state_.facts, name.base))
        fault.counted_before[name.base] = *count;
}

/// An instantaneous action is over once it has reached its last node.
void Faults::begin_unit(World& world, Instance& instance, std::uint32_t unit) {
  if (instance.states[unit] == Instance::Unit::ended) return;  // the recovery period began first
  const Action& action = plan_->faults[instance.action];
  const Injection fault = injection(world, instance, unit);
  if (instance.lacks_effect && !action.lasts() && would_take_effect(fault)) count_effect(instance);
  start_effect(fault);
  instance.states[unit] = Instance::Unit::active;
  stays_since_now_ = stays_since_now_ || !ends(action);
  if (action.lasts())
    look_for_effect(world, instance);
  else
    finish_unit(world, instance, unit);
}

/// Undoes what is in force; a unit that never began never will.
void Faults::end_unit(World& world, Instance& instance, std::uint32_t unit) {
  const Instance::Unit state = instance.states[unit];
  if (state == Instance::Unit::ended) return;
  instance.states[unit] = Instance::Unit::ended;
  if (state == Instance::Unit::active) {
    end_effect(injection(world, instance, unit));
    reapply(world, instance, unit);
  }
  finish_unit(world, instance, unit);
}

void Faults::reapply(World& world, const Instance& ended, std::uint32_t unit) {
  const Action& action = plan_->faults[ended.action];
  const Verb verb = action.verb;
  if (!fault_kind(verb).is(FaultKind::overrides)) return;
  for (auto at = instances_.rbegin(); at != instances_.rend(); ++at) {
    Instance& other = at->second;
    if (plan_->faults[other.action].verb != verb || plan_->faults[other.action].workload != action.workload) continue;
    for (std::uint32_t i = 0; i < other.units; ++i)
      if ((other.nodes.empty() || other.nodes[i] == ended.nodes[unit]) && other.states[i] == Instance::Unit::active)
        return start_effect(injection(world, other, i));
  }
}

void Faults::finish_unit(World& world, Instance& instance, std::uint32_t unit) {
  instance.states[unit] = Instance::Unit::ended;
  if (++instance.ended < instance.units) return;
  instance.over = true;
  over_.push_back(instance.number);
  untils_.remove(instance.number);
  state_.news.emplace_back(plan_->faults[instance.action].id);
  auto& fault = state_.faults[plan_->faults[instance.action].id];
  --fault.active;
  if (!fault_kind(plan_->faults[instance.action].verb).is(FaultKind::benign)) ++tally_.ended;
  fault.ended = true;
  if (plan_->faults[instance.action].lasts()) report_fault(world, *plan_, instance, false);
}

/// Begins the recovery period: no more faults start, and all active ones end, except those with "stays".
void Faults::end_all(World& world) {
  calm_ = true;
  for (std::uint32_t i = 0; i < actions_.size(); ++i) {
    exhaust(i);
    wait_for_target(i, false);
    cancel_trap(world, i);
  }
  for (auto& [number, instance] : instances_) {
    const std::uint32_t units = instance.over ? 0 : instance.units;
    const bool stays = plan_->faults[instance.action].stays;
    for (std::uint32_t unit = 0; unit < units; ++unit)
      if (!stays || instance.states[unit] == Instance::Unit::to_come) end_unit(world, instance, unit);
  }
}

/// Whether the action ends by the recovery period at the latest. With no end and no recovery period, it is permanent,
/// as if it had "stays".
bool Faults::ends(const Action& action) const {
  const bool calm_comes = plan_->calm > Duration(0) && plan_->duration != Duration::max() && !plan_->steps_only;
  return !action.lasts() || action.has_end() || (calm_comes && !action.stays);
}

/// Whether the action is still in effect. Another action may have undone a crash or a pause that has no end.
bool Faults::holds_on(const World& world, const Instance& instance) const {
  const Action& action = plan_->faults[instance.action];
  if (instance.over) return false;
  if (action.has_end() || !fault_kind(action.verb).is(FaultKind::until_reboot)) return true;
  for (std::uint32_t unit = 0; unit < instance.units; ++unit)
    if (instance.states[unit] == Instance::Unit::to_come ||
        (instance.states[unit] == Instance::Unit::active &&
         world.node(instance.nodes[unit]).boot == instance.handles[unit]))
      return true;
  return false;
}

/// Without a budget, a permanent fault or a lost disk may rightly keep a system from making progress. The built-in
/// systems promise no liveness at all then.
bool Faults::has_healed_fully(const World& world) const {
  if (!backend_of(*plan_->system).runs_binaries) return false;
  for (std::size_t i = 0; i < actions_.size(); ++i)
    if (plan_->faults[i].verb == Verb::replace && actions_[i].fired > 0) return false;
  return std::ranges::none_of(instances_, [&](const auto& each) { return holds_on(world, each.second); }) &&
         std::ranges::none_of(plan_->system_setup.servers,
                              [&](NodeId each) { return world.node(each).disk.damaged(); });
}

/// Liveness is checked only while no temporary fault is active and none can still start. The time limit restarts when a
/// permanent fault begins.
void Faults::update_quiet(World& world) {
  const bool more = awaited_faults_ + awaited_steps_ > 0;
  const bool active = std::ranges::any_of(instances_, [&](const auto& each) {
    return ends(plan_->faults[each.second.action]) && holds_on(world, each.second);
  });
  // With "pace": "steps", progress is expected only while a step lets time pass. What later steps cause does not count
  // as progress.
  const bool undisturbed = plan_->steps_only ? world.now() < moves_until_ && awaited_faults_ == 0 : !more;
  const bool quiet = undisturbed && !active && (plan_->budget.kind != Budget::Kind::none || has_healed_fully(world));
  const bool stays = std::exchange(stays_since_now_, false);
  if (const bool healed = !more && !active; std::exchange(state_.healed, healed) != healed)
    state_.news.push_back(RunState::healing);
  if (!quiet)
    world.set_quiet_since(Duration::max());
  else if (stays || world.quiet_since() == Duration::max() || world.quiet_since() > world.now())
    world.set_quiet_since(world.now(), stays);
}

}  // namespace orrery::sim
