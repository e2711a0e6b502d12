// ScenarioDriver executes a plan in a world. It passes each event to its components: faults (which own the scripts),
// steps, questions and the properties defined in the scenario. It is part of the world's state, so a fork gets its own
// copy.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "sim/driver/early_end.hpp"
#include "sim/driver/exposure.hpp"
#include "sim/driver/phase_follower.hpp"
#include "sim/driver/recovery_watch.hpp"
#include "sim/driver/watched_questions.hpp"
#include "sim/driver/written_claims.hpp"
#include "sim/faults/faults.hpp"
#include "sim/plan/plan.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

class ScenarioDriver final : public Director {
 public:
  /// `in_time`: events are processed in time order, starting with the first.
  explicit ScenarioDriver(std::shared_ptr<const Plan> plan, bool in_time = true);

  void begin(World& world) override;
  void act(World& world, std::uint64_t code) override;
  void after(World& world, const Happening& happening) override;
  void settle(World& world) override;
  [[nodiscard]] std::unique_ptr<Director> clone() const override { return std::make_unique<ScenarioDriver>(*this); }

  [[nodiscard]] const Plan& plan() const { return *plan_; }
  [[nodiscard]] const Faults& faults() const { return faults_; }
  [[nodiscard]] const std::vector<WrittenClaims::State>& written() const { return written_.states(); }
  [[nodiscard]] const std::vector<QuestionState>& questions() const { return questions_.states(); }
  [[nodiscard]] const EarlyEnd& early_end() const { return early_end_; }
  [[nodiscard]] const RecoveryWatch& recovery() const { return recovery_; }
  [[nodiscard]] const Exposure& exposure() const { return exposure_; }
  [[nodiscard]] std::uint64_t checks(const World& world) const { return checks_so_far(world, written_); }
  [[nodiscard]] std::uint64_t checks_after_fault(const World& world) const {
    return exposure_.checks_after_fault(world, faults_, written_);
  }

  // --- for the step follower
  /// Codes of the events that begin a step: to watch its condition, to do it.
  [[nodiscard]] static std::uint64_t watch_step(std::uint64_t step) { return code_of(DirectorEvent::watch_step, step); }
  [[nodiscard]] static std::uint64_t take_step(std::uint64_t step) { return code_of(DirectorEvent::take_step, step); }
  /// Whether the condition that was last watched has come true since.
  [[nodiscard]] bool watched_came_true() const { return !watched_ && came_true_; }

 private:
  void begin_step(World& world, const Step& step);
  void watch(const Condition& condition);
  /// The checks that need the whole run, however it has ended.
  void check_whole_run(World& world);
  void refresh_roles(const World& world);
  void watch_conditions(World& world, const Happening& happening);
  /// Called once after every event while a condition is watched.
  [[nodiscard]] bool roles_may_differ(const World& world, const Happening& happening);

  std::shared_ptr<const Plan> plan_;
  Faults faults_;
  PhaseFollower phases_;
  WatchedQuestions questions_;
  WrittenClaims written_;
  RecoveryWatch recovery_;
  EarlyEnd early_end_;
  Exposure exposure_;
  std::vector<std::uint64_t> held_;     // by node: a bit for each role that it holds
  const Condition* watched_ = nullptr;  // owned by the plan: what the current step waits for
  bool came_true_ = false;
  bool only_faults_ = false;    // nothing else in the plan has conditions
  bool held_is_stale_ = false;  // events have passed since `held_` was updated
};

/// The director of a world that was made from a plan. REQUIRES: it was.
[[nodiscard]] const ScenarioDriver& driver_of(const World& world);
[[nodiscard]] inline const Faults& faults_of(const World& world) { return driver_of(world).faults(); }

}  // namespace orrery::sim
