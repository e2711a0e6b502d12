// The faults that are in force, and how they end: after a duration (`for`), at a time or on a condition (`until`), or
// when the recovery period begins. ActiveFaults decides when each unit of an instance starts and ends, and
// fault_effects.hpp says what that does to the world.
//
// Invariant: a unit goes from to_come through active to ended, or straight to ended. Only an active one is undone.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "sim/faults/budget.hpp"
#include "sim/faults/fault_effects.hpp"
#include "sim/faults/fault_impacts.hpp"
#include "sim/faults/fault_instance.hpp"
#include "sim/faults/fault_triggers.hpp"
#include "sim/plan/plan.hpp"
#include "sim/scripting/evaluate.hpp"
#include "sim/scripting/scripts.hpp"
#include "sim/scripting/watchlist.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// What faults act on and report to. It is lent for one call.
struct FaultContext {
  World& world;
  RunState& run;
  Scripts& scripts;
  FaultTriggers& triggers;
};

class ActiveFaults {
 public:
  /// Counts the faults that break something, and the starts and ends of those that only count as such.
  struct Tally {
    std::uint32_t started = 0;
    std::uint32_t ended = 0;
    std::uint32_t others = 0;
    bool operator==(const Tally&) const = default;
  };

  explicit ActiveFaults(std::shared_ptr<const Plan> plan);

  /// Whether the fault budget lets the instance start, together with what those in force are still going to break.
  [[nodiscard]] bool fits_budget(const FaultContext& context, const FaultInstance& instance) const;
  /// Starts the units that are due now, and schedules the other starts and the ends.
  void start(const FaultContext& context, FaultInstance instance);
  /// The events that start() has scheduled for the instance with this number. It may be over by now.
  void on_unit_begins(const FaultContext& context, std::uint32_t number, std::uint32_t unit);
  void on_unit_ends(const FaultContext& context, std::uint32_t number, std::uint32_t unit);
  /// The recovery period begins. All faults end, except the active units of those with "stays".
  void end_all(const FaultContext& context);

  /// Whether watch() has anything to do.
  [[nodiscard]] bool is_watching() const { return !end_conditions_.empty() || has_rolled_; }
  /// Call after every event. Schedules the ends whose condition is true, and the next node of a rolling action.
  void watch(const FaultContext& context, const Director::Happening& happening, const Watchlist::News& news);
  /// Call after every fault event. Forgets the instances that are over, and notes those that have an effect by now.
  void tidy(const FaultContext& context);

  /// How many instances there are. Those that are over count until tidy().
  [[nodiscard]] std::size_t size() const { return instances_.size(); }
  [[nodiscard]] Tally tally() const { return tally_; }
  [[nodiscard]] const FaultImpacts& impacts() const { return impacts_; }
  [[nodiscard]] bool any_in_force(const World& world) const;
  [[nodiscard]] bool any_temporary_in_force(const World& world) const;
  /// Whether a permanent fault has begun since the last call.
  [[nodiscard]] bool take_permanent_began() { return std::exchange(permanent_began_, false); }
  /// How many messages an action has dropped, delayed, duplicated or held.
  [[nodiscard]] std::uint64_t messages_hit(const World& world, std::size_t action) const;

 private:
  using Unit = FaultInstance::Unit;

  [[nodiscard]] const Action& action_of(const FaultInstance& instance) const { return plan_->faults[instance.action]; }
  /// Null if the instance is over.
  [[nodiscard]] FaultInstance* find(std::uint32_t number);
  [[nodiscard]] Injection injection(const FaultContext& context, FaultInstance& instance, std::uint32_t unit);
  [[nodiscard]] Harm harm_of(const FaultContext& context, const FaultInstance& instance) const;
  [[nodiscard]] bool is_in_force(const World& world, const FaultInstance& instance) const;
  void record_start(const FaultContext& context, const FaultInstance& instance);
  void begin_unit(const FaultContext& context, FaultInstance& instance, std::uint32_t unit);
  void end_unit(const FaultContext& context, FaultInstance& instance, std::uint32_t unit);
  void restore_overridden(const FaultContext& context, const FaultInstance& ended, std::uint32_t unit);
  void count_ended_unit(const FaultContext& context, FaultInstance& instance);
  void look_for_effect(const FaultContext& context, FaultInstance& instance, std::uint32_t unit);
  void look_for_effect(const FaultContext& context, FaultInstance& instance);
  void roll(const FaultContext& context, FaultInstance& instance);

  std::shared_ptr<const Plan> plan_;
  std::map<std::uint32_t, FaultInstance> instances_;  // by number
  std::uint32_t next_number_ = 0;
  Watchlist end_conditions_;                 // by the number of an instance
  std::vector<std::uint32_t> crashes_;       // by node: how many faults keep it down
  std::vector<std::uint64_t> messages_hit_;  // by action, not counting its active rules
  FaultImpacts impacts_;
  Tally tally_;
  bool has_rolled_ = false;  // a rolling action has started
  bool permanent_began_ = false;
};

}  // namespace orrery::sim
