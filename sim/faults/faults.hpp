// Faults: the actions of a plan. It arms those that wait for a time or a condition, binds selectors when one starts,
// keeps to the budget and ends what has a duration. An action may begin a script of operations, so scripts are kept
// here. The largest part of the director (plan_director.hpp).
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/faults/budget.hpp"
#include "sim/faults/director_event.hpp"
#include "sim/faults/evaluate.hpp"
#include "sim/faults/fault_effects.hpp"
#include "sim/faults/scripts.hpp"
#include "sim/faults/watchlist.hpp"
#include "sim/measure/measure_recorder.hpp"
#include "sim/plan/plan.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// Whether one of the selectors that say whom the action means is so.
template <class Is>
[[nodiscard]] bool any_selector(const Action& action, Is&& is) {
  const auto end = [&](const LinkPattern& link) { return is(link.from) || is(link.to); };
  return is(action.nodes) || end(action.link) || (action.messages.link && end(*action.messages.link)) ||
         (action.of && is(*action.of)) || std::ranges::any_of(action.groups, is);
}

class Faults {
 public:
  using Happening = Director::Happening;

  /// `in_time`: events come in the order of time. Else nothing that comes true eventually is judged before the last
  /// fault has begun.
  Faults(std::shared_ptr<const Plan> plan, bool in_time);

  // --- for the director
  /// Once, before the first node boots.
  void begin(World& world);
  /// Until release(), actions that are due do not start. Call before begin().
  void postpone() { postponed_.emplace(); }
  /// Starts the postponed actions. Does nothing the second time.
  void release(World& world);
  /// In a run with final checks, the scenario's times for the end of the faults and of the test are later by this much.
  [[nodiscard]] Duration setup_time() const { return setup_time_; }
  /// The time from which the scenario's `at`, `from` and `until` count.
  [[nodiscard]] Duration origin() const { return plan_->counts_from_setup ? setup_time_ : Duration(0); }
  /// One of the director's events that are not about steps.
  void act(World& world, DirectorEvent event, std::uint32_t what, std::uint32_t unit);
  /// After each event of the director's: what is over leaves, and it may be quiet now.
  void tidy(World& world);
  // fault_watch.cpp
  /// After every event: counts messages, facts and measures, and follows the operations of scripts.
  void take_down(World& world, const Happening& happening);
  /// After every event: starts and ends what waits for a condition. `roles_differ`: somebody may have taken or left
  /// one.
  void watch(World& world, const Happening& happening, bool roles_differ);
  /// Whether watch() has anything to do, apart from scripts. It becomes true only in act(), fire() or release().
  [[nodiscard]] bool is_watching() const {
    return !whens_.empty() || !untils_.empty() || !without_target_.empty() || !state_.news.empty() || has_rolled_ ||
           found_nobody_ || only_armed_;
  }
  /// A step's action starts.
  void fire(World& world, std::uint32_t action);
  /// A step's operation is asked for.
  void ask(World& world, std::uint32_t script) { scripts_.ask(world, state_, script); }
  /// Where the pace is "steps": a step lets everything move until then.
  void let_move_until(Duration time) { moves_until_ = time; }

  // --- what came of it
  struct ActionState {
    bool in_run = true;      ///< its chance put it into this run
    bool armed = false;      ///< its condition is watched
    bool waiting = false;    ///< its selector was empty
    bool was_true = false;   ///< its condition, when last asked
    bool exhausted = false;  ///< it will not start again
    std::uint64_t fired = 0;           ///< how often it started
    std::uint64_t skipped = 0;         ///< how often it had no target, no budget or no effect
    std::uint64_t without_effect = 0;  ///< these are among both `fired` and `skipped`
    bool had_target = false;           ///< its selector matched at least once when it was due
    NodeId trigger = no_node;  ///< whose event last made its condition true

    [[nodiscard]] std::uint64_t occurrences() const { return fired + skipped - without_effect; }
  };
  [[nodiscard]] const std::vector<ActionState>& actions() const { return actions_; }
  /// How often an action had an effect: a message rule only counts once a message met it.
  [[nodiscard]] std::uint64_t fired(const World& world, std::size_t action) const;
  /// Counts the faults that break something.
  struct Tally {
    std::uint32_t started = 0;
    std::uint32_t ended = 0;
    bool operator==(const Tally&) const = default;
  };
  [[nodiscard]] Tally tally() const { return tally_; }
  [[nodiscard]] const Plan& plan() const { return *plan_; }
  /// How many actions are in force.
  [[nodiscard]] std::size_t in_force() const { return instances_.size(); }
  [[nodiscard]] const RunState& state() const { return state_; }
  [[nodiscard]] const MeasureRecorder& meter() const { return *state_.meter; }

  /// The deliveries in waiting that are meant, oldest first; ordinals count among them.
  [[nodiscard]] std::vector<PendingEvent> in_flight(const World& world, const Messages& messages) const;

 private:
  using Instance = FaultInstance;

  [[nodiscard]] Draw draw_for(World& world, const Action& action) const;
  /// What its `after` adds.
  [[nodiscard]] static Duration delay_of(World& world, const Action& action);
  /// Schedules the first firing of each action.
  void schedule_actions(World& world);
  void trigger(World& world, std::uint32_t action);
  /// Lets the selector `trigger` mean the node that triggered this action.
  void bind_trigger(std::uint32_t action);
  /// Whom the action means now; false: nobody, it waits.
  bool bind(const World& world, const Action& action, const Draw& choose, Instance& instance) const;
  void bind_partition(const World& world, const Action& action, const Draw& choose, Instance& instance) const;
  /// Whether the action may mean somebody now; only luck could still say that it doesn't.
  [[nodiscard]] bool may_bind(const World& world, const Action& action) const;
  /// Whether whom the action may mean changes only with who is in which role, or by other faults.
  [[nodiscard]] static bool is_bound_by_roles(const Action& action);
  /// Whether it breaks something, or sets clocks apart where the budget says how far.
  [[nodiscard]] bool counts_against_budget(const Action& action) const;
  /// What the action breaks, together with what those in force are still going to.
  [[nodiscard]] Harm harm_of(const World& world, const Action& action, const Instance& instance) const;
  [[nodiscard]] Harm shifts_of(const World& world, const Action& action, const Instance& instance) const;
  /// Whether the fault budget may skip the action.
  [[nodiscard]] bool is_limited(const Action& action) const;
  /// Counts the action as fired or skipped. Returns whether it has started.
  bool start_within_budget(World& world, Instance instance);
  void start(World& world, Instance instance);
  /// Schedules the next node of each rolling action whose last node is ready again.
  void roll(World& world);
  /// Null: it is over.
  [[nodiscard]] Instance* find(std::uint32_t number);
  void end_all(World& world);
  void note_counts(const World& world, const std::string& id, RunState::FaultState& fault) const;
  void begin_unit(World& world, Instance& instance, std::uint32_t unit);
  void end_unit(World& world, Instance& instance, std::uint32_t unit);
  void finish_unit(World& world, Instance& instance, std::uint32_t unit);
  /// REQUIRES: instance.lacks_effect.
  void count_effect(Instance& instance);
  /// Counts the instance as fired if one of its active units has an effect now.
  void look_for_effect(World& world, Instance& instance);
  void count_firing(std::uint32_t action);
  void disarm(std::uint32_t action);
  /// It will not start again.
  void exhaust(std::uint32_t action);
  void wait_for_target(std::uint32_t action, bool waits);
  /// Where another action of the same verb is in force on the node, it holds again.
  void reapply(World& world, const Instance& ended, std::uint32_t unit);
  [[nodiscard]] Injection injection(World& world, Instance& instance, std::uint32_t unit);
  [[nodiscard]] bool ends(const Action& action) const;
  [[nodiscard]] bool holds_on(const World& world, const Instance& instance) const;
  [[nodiscard]] bool has_healed_fully(const World& world) const;
  void update_quiet(World& world);

  void count_messages(const World& world, const Happening& happening);
  void note_delivered(const Type& type);
  void note_fact(World& world, NodeId node, const Message& fact);
  // fault_traps.cpp
  /// Makes the instance wait for a system call. REQUIRES: no other instance of its action does.
  void set_trap(World& world, Instance instance);
  void cancel_trap(World& world, std::uint32_t index);
  void on_syscall_reached(World& world, std::uint32_t trap, NodeId node);

  std::shared_ptr<const Plan> plan_;
  RunState state_;
  std::vector<ActionState> actions_;
  std::map<std::uint32_t, Instance> instances_;  // by number; those that are over leave at the end of the event
  std::vector<std::uint32_t> over_;              // those
  std::uint32_t started_ = 0;                    // instances, ever
  Watchlist whens_;                              // by action: those that are armed
  Watchlist untils_;                             // by number of instance: those that a condition will end
  std::vector<std::uint32_t> without_target_;    // actions whose selector was empty, ascending
  std::uint32_t awaited_faults_ = 0;             // actions to come whose end is awaited: those that no step begins,
  std::uint32_t awaited_steps_ = 0;              // and the others
  std::map<std::uint32_t, Instance> trapping_;   // by action: those that wait for a system call
  std::uint32_t traps_set_ = 0;
  Scripts scripts_;
  bool found_nobody_ = false;         // the present event is a fault whose selector was empty: nothing has changed
  bool only_armed_ = false;           // the present event did no more than begin to watch a condition
  std::vector<bool> bound_by_roles_;  // by action
  std::vector<bool> awaited_;         // by action: what comes true eventually waits for its end
  bool stays_since_now_ = false;      // the present event began a fault that is not awaited
  std::vector<std::uint64_t> acted_;  // by action: messages that rules which are over have met
  std::vector<std::uint32_t> down_;   // by node that is down: how many actions hold it there
  std::optional<std::vector<std::uint32_t>> postponed_;  // the actions that became due during the setup
  Duration setup_time_{};
  Tally tally_;
  bool has_own_trigger_ = false;  // the scenario gives the name `trigger` to something else
  bool calm_ = false;
  bool has_rolled_ = false;                         // a rolling action has started
  Duration moves_until_{};                          // where the pace is "steps": a `run` lets time pass until then
  std::array<const Type*, 16> lately_delivered_{};  // a cache of RunState::delivered, by Type::id
};

}  // namespace orrery::sim
