// When a fault fires. Each action of a plan waits for a time (`at`), an interval (`every`) or a condition (`when`), and
// then perhaps for a target. FaultTriggers turns these into `fire` events, and counts the occurrences of each action
// until it is exhausted. It never changes a node or a link.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "algorithms/process/shared.hpp"
#include "sim/plan/plan.hpp"
#include "sim/scripting/evaluate.hpp"
#include "sim/scripting/scripts.hpp"
#include "sim/scripting/watchlist.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// Whether the action ends by the recovery period at the latest. With no end and no recovery period, it is permanent.
[[nodiscard]] bool is_temporary(const Plan& plan, const Action& action);

/// An `index` is a position in Plan::faults.
class FaultTriggers {
 public:
  struct ActionState {
    bool in_run = true;                ///< its `chance` put it into this run
    bool armed = false;                ///< its condition is watched
    bool waiting = false;              ///< it is due, but has no target
    bool was_true = false;             ///< its condition, when last evaluated
    bool exhausted = false;            ///< it will not start again
    std::uint64_t fired = 0;           ///< how often it started
    std::uint64_t skipped = 0;         ///< how often it had no target, no budget or no effect
    std::uint64_t without_effect = 0;  ///< these are among both `fired` and `skipped`
    bool had_target = false;           ///< its selector matched at least once when it was due
    NodeId trigger = no_node;          ///< whose event last made its condition true

    [[nodiscard]] std::uint64_t occurrences() const { return fired + skipped - without_effect; }
  };
  /// What an event may have changed for the actions that wait.
  struct Changes {
    Watchlist::News for_conditions;
    Watchlist::News for_targets;
  };

  /// Liveness checks wait for all temporary actions, and without `in_time` for the others too. See awaited().
  FaultTriggers(std::shared_ptr<const Plan> plan, bool in_time);

  [[nodiscard]] const std::vector<ActionState>& actions() const { return actions_; }
  /// The action of each start so far, in order.
  [[nodiscard]] const Chunked<std::uint32_t>& starts() const { return starts_; }
  /// How many of the actions that liveness checks wait for are not exhausted.
  struct Awaited {
    std::uint32_t faults = 0;
    std::uint32_t steps = 0;  ///< those that a step of the scenario starts
  };
  [[nodiscard]] Awaited awaited() const { return awaited_; }

  // --- The setup phase of a system
  /// Until release(), actions that become due do not fire.
  void postpone() { postponed_.emplace(); }
  [[nodiscard]] bool is_postponing() const { return postponed_.has_value(); }
  /// The setup has ended. Returns the actions that became due, for schedule_postponed(). REQUIRES: is_postponing().
  [[nodiscard]] std::vector<std::uint32_t> release(Duration now);
  void schedule_postponed(World& world, std::uint32_t index) const;
  /// In a run with final checks, the scenario's times for the end of the faults and of the test are later by this much.
  [[nodiscard]] Duration setup_time() const { return setup_time_; }
  /// The time from which the scenario's `at`, `from` and `until` count.
  [[nodiscard]] Duration origin() const { return plan_->counts_from_setup ? setup_time_ : Duration(0); }

  // --- Times and conditions
  /// Schedules the action's first event. Returns true instead if it is due at once, before the first node boots.
  [[nodiscard]] bool schedule(World& world, std::uint32_t index);
  /// Its `arm` event: the condition is watched from now on.
  void arm(std::uint32_t index);
  /// Its `fire` event, which `cause` may have triggered. Schedules the next one, and returns whether it fires now.
  [[nodiscard]] bool on_due(World& world, std::uint32_t index, NodeId cause = no_node);
  /// Whether watch() has anything to do.
  [[nodiscard]] bool is_watching() const { return !conditions_.empty() || !without_target_.empty(); }
  /// Call after every event. Schedules the actions whose condition has become true, or that may now find a target.
  void watch(World& world, RunState& run, const Scripts& scripts, const Director::Happening& happening,
             const Changes& changes);
  /// Lets the selector `trigger` mean the node whose event triggered this action.
  void bind_trigger(RunState& run, std::uint32_t index) const;

  // --- What came of firing
  /// A recurring action skips this occurrence, and any other waits for a target.
  void note_no_target(std::uint32_t index);
  void note_target(std::uint32_t index);
  /// With `lacks_effect`, it also counts as skipped until note_effect().
  void note_start(std::uint32_t index, bool lacks_effect);
  void note_effect(std::uint32_t index);
  void note_skip(std::uint32_t index) { ++actions_[index].skipped; }
  /// Exhausts the action if it has occurred as often as it may.
  void exhaust_if_done(std::uint32_t index);
  /// The recovery period begins.
  void exhaust_all();

 private:
  void check_condition(World& world, const Evaluator& evaluator, const Director::Happening& happening,
                       std::uint32_t index);
  void set_waiting(std::uint32_t index, bool waiting);
  void disarm(std::uint32_t index);
  void exhaust(std::uint32_t index);
  /// The counter of awaited() that includes the action, or null.
  [[nodiscard]] std::uint32_t* awaited_counter(const Action& action);

  std::shared_ptr<const Plan> plan_;
  std::vector<ActionState> actions_;
  Chunked<std::uint32_t> starts_;
  Watchlist conditions_;                                 // of the actions that are armed
  std::vector<std::uint32_t> without_target_;            // the actions that are `waiting`, ascending
  std::vector<bool> targets_follow_roles_;               // by action
  std::optional<std::vector<std::uint32_t>> postponed_;  // the actions that became due during the setup
  Duration setup_time_{};
  Awaited awaited_;
  bool in_time_;
  bool has_own_trigger_ = false;  // the scenario gives the name `trigger` to something else
};

}  // namespace orrery::sim
