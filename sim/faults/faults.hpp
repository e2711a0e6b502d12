// Runs the actions of a plan. A fault passes through four parts, each with a header of its own:
//
//   when it fires    FaultTriggers, and SyscallTraps if it then waits for a system call
//   whom it hits     TargetSelector
//   what it does     fault_effects.hpp
//   how it ends      ActiveFaults, whose FaultImpacts say whether it has changed anything
//
// Faults connects them, keeps the RunState that conditions read, and tells the world when liveness deadlines run. An
// action may begin a script of operations, so scripts are kept here too. ScenarioDriver (scenario_driver.hpp) calls it.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <vector>

#include "sim/faults/active_faults.hpp"
#include "sim/faults/fault_targets.hpp"
#include "sim/faults/fault_triggers.hpp"
#include "sim/faults/syscall_traps.hpp"
#include "sim/measure/measure_recorder.hpp"
#include "sim/plan/plan.hpp"
#include "sim/scripting/director_event.hpp"
#include "sim/scripting/evaluate.hpp"
#include "sim/scripting/scripts.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

class Faults {
 public:
  using Happening = Director::Happening;
  using ActionState = FaultTriggers::ActionState;
  using Tally = ActiveFaults::Tally;

  /// `in_time`: events are processed in time order. If not, liveness is not checked before the last fault has begun.
  Faults(std::shared_ptr<const Plan> plan, bool in_time);

  // --- For the director
  /// Call once, before the first node boots.
  void begin(World& world);
  /// Until release(), actions that are due do not start. Call before begin().
  void postpone() { triggers_.postpone(); }
  /// Starts the postponed actions. Does nothing the second time.
  void release(World& world);
  /// Handles one of the director's events that are not about steps.
  void act(World& world, DirectorEvent event, std::uint32_t what, std::uint32_t unit);
  /// Call after each of the director's events. Forgets the faults that are over, and starts or stops quiet time.
  void after_fault_event(World& world);
  /// Call after every event. Counts messages, facts and measurements, and follows the operations of scripts.
  void record_event(World& world, const Happening& happening);
  /// Call after every event. Starts and ends what waits for a condition. `roles_differ`: a node may have taken or left
  /// a role.
  void watch(World& world, const Happening& happening, bool roles_differ);
  /// Whether watch() has anything to do, apart from scripts. It becomes true only in act(), fire() or release().
  [[nodiscard]] bool is_watching() const {
    return triggers_.is_watching() || active_.is_watching() || !state_.news.empty() || found_no_target_ || only_armed_;
  }
  /// Fires an action now, whatever its trigger is. This is how a step starts one.
  void fire(World& world, std::uint32_t action);
  /// Invokes the operation of a step.
  void invoke_script(World& world, std::uint32_t script) { scripts_.ask(world, state_, script); }
  /// With "pace": "steps": a step lets time pass until then.
  void let_move_until(Duration time) { moves_until_ = time; }

  // --- Results
  [[nodiscard]] const Plan& plan() const { return *plan_; }
  [[nodiscard]] const RunState& state() const { return state_; }
  [[nodiscard]] const MeasureRecorder& meter() const { return *state_.meter; }
  /// In the order of Plan::faults.
  [[nodiscard]] const std::vector<ActionState>& actions() const { return triggers_.actions(); }
  /// The action of each start so far, in order.
  [[nodiscard]] const Chunked<std::uint32_t>& starts() const { return triggers_.starts(); }
  /// How often an action hit a target that was up. For a fault of messages, that is the number of messages that it hit.
  [[nodiscard]] std::uint64_t fired(const World& world, std::size_t action) const;
  /// Whether it fired, and changed what happened to a message, a write, or a node that takes part.
  [[nodiscard]] bool had_effect(const World& world, std::size_t action) const {
    return fired(world, action) > 0 && active_.impacts().has_impact(world, *plan_, action);
  }
  [[nodiscard]] Tally tally() const { return active_.tally(); }
  /// How many occurrences of actions have started and not ended.
  [[nodiscard]] std::size_t in_force() const { return active_.size(); }
  /// See FaultTriggers for these two.
  [[nodiscard]] Duration setup_time() const { return triggers_.setup_time(); }
  [[nodiscard]] Duration origin() const { return triggers_.origin(); }
  /// The pending deliveries that match, oldest first. Ordinals count among those.
  [[nodiscard]] std::vector<PendingEvent> in_flight(const World& world, const Messages& messages) const;

 private:
  [[nodiscard]] FaultContext context(World& world) { return {world, state_, scripts_, triggers_}; }
  void schedule_actions(World& world);
  /// Returns whether the instance has started.
  bool start_within_budget(World& world, FaultInstance instance);
  void on_syscall_reached(World& world, std::uint32_t trap, NodeId node);
  void begin_recovery_period(World& world);
  void update_quiet(World& world);
  [[nodiscard]] bool has_healed_fully(const World& world) const;
  void count_messages(const World& world, const Happening& happening);
  void note_delivered(const Type& type);
  void note_fact(World& world, NodeId node, const Message& fact);

  std::shared_ptr<const Plan> plan_;
  FaultTriggers triggers_;
  SyscallTraps traps_;
  ActiveFaults active_;
  Scripts scripts_;
  RunState state_;
  Duration moves_until_{};
  // Two kinds of fault event change no node, so that less is reevaluated after them.
  bool found_no_target_ = false;
  bool only_armed_ = false;
  std::array<const Type*, 16> lately_delivered_{};  // a cache of RunState::delivered, by Type::id
};

}  // namespace orrery::sim
