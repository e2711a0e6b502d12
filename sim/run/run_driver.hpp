// RunDriver runs a plan in its world until the run ends, is interrupted, or is found to hang. It executes the plan's
// steps, if any, and asks questions at their times. Its state is separate from the world's: copy both to fork a run.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/run/exercise_questions.hpp"
#include "sim/run/finish.hpp"
#include "sim/run/run.hpp"
#include "sim/run/scheduler.hpp"
#include "sim/run/step_follower.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

class RunDriver {
 public:
  /// `scheduler` chooses the next event; null means time order. REQUIRES: it is null if the plan has steps.
  explicit RunDriver(const std::shared_ptr<const Plan>& plan, Scheduler* scheduler = nullptr)
      : follower_(plan), questions_(plan), scheduler_(scheduler) {}

  /// Processes events until `end` or until one of the `limits`, whichever comes first. The callbacks in `limits` affect
  /// only where the run stops. REQUIRES: as advance().
  [[nodiscard]] RunEnding drive(World& world, Duration end, const RunLimits& limits);
  /// Processes the next event. Returns false if there is none before `end` (the world's time is then `end`), if the run
  /// is over, or if it is stuck(). REQUIRES: `world` was made from the plan, and nothing else advances it.
  bool advance(World& world, Duration end);
  /// Why the current step cannot be executed; empty if it can.
  [[nodiscard]] const std::string& stuck() const { return follower_.stuck(); }
  /// Steps of the plan that are done.
  [[nodiscard]] std::size_t steps_done() const { return follower_.done(); }
  [[nodiscard]] std::vector<QuestionReport> questions(const World& world) const { return questions_.reports(world); }
  /// For finish_run(), once advance() has returned false. `limit` says which limit has stopped the run, if any.
  [[nodiscard]] RunEnding ending(const World& world, RunEnding limit = {}) const;

 private:
  StepFollower follower_;
  ExerciseQuestions questions_;
  Scheduler* scheduler_;
};

/// Runs a world that has no plan, in time order.
[[nodiscard]] RunEnding drive(World& world, Duration end, const RunLimits& limits);

}  // namespace orrery::sim
