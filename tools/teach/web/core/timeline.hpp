// A run that can be stepped forward and backward. The simulation state can be copied, so going back means taking the
// last snapshot before the target and replaying from there.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"
#include "sim/run/run_driver.hpp"
#include "sim/trace/account.hpp"
#include "sim/trace/recorder.hpp"
#include "sim/world/world.hpp"
#include "tools/teach/web/core/outline.hpp"

namespace orrery::web {

using trace::Account;
using trace::Flight;
using trace::Happening;
using trace::Index;
using trace::nowhere;
using trace::Told;

/// The account's index of the event with this number. What precedes the first event counts as part of it.
[[nodiscard]] inline Index happening_of(std::uint64_t event) { return event == 0 ? 0 : static_cast<Index>(event - 1); }

/// A position in a run: after the nodes start (0), after each event, and at the end.
struct Stop {
  std::uint64_t event = 0;  ///< the number of the last event
  Duration at{};
  std::uint32_t steps = 0;  ///< steps of the scenario that are done
};

/// The stops at which a question's conditions became true. Nullopt if they have not yet, or if a fixed time is used.
struct QuestionStops {
  std::optional<std::uint32_t> came_true;  ///< its `when`
  std::optional<std::uint32_t> judged;
};

class Timeline {
 public:
  /// Boots the nodes. Throws OptionError when the system's options contradict each other, and EnsureFailure when the
  /// code under test can't even boot.
  Timeline(std::shared_ptr<const sim::Plan> plan, std::uint64_t seed, const Showing& showing);
  Timeline(const Timeline&) = delete;
  Timeline& operator=(const Timeline&) = delete;

  /// Simulates up to `events` further events. Returns false if the run is over.
  bool go_on(std::uint32_t events);
  [[nodiscard]] const std::optional<sim::RunResult>& ending() const { return ending_; }

  [[nodiscard]] const std::vector<Stop>& stops() const { return stops_; }
  /// The last stop at or before an event, or a time.
  [[nodiscard]] std::uint32_t stop_at_event(std::uint64_t event) const;
  [[nodiscard]] std::uint32_t stop_at_time(Duration time) const;
  /// The simulation state at a stop, valid until the next call. REQUIRES: stop < stops().size(). Replays at most a few
  /// hundred events, or 1/128 of a long run.
  [[nodiscard]] const sim::World& at(std::uint32_t stop);

  [[nodiscard]] const sim::Plan& plan() const { return *plan_; }
  [[nodiscard]] std::uint64_t seed() const { return seed_; }
  [[nodiscard]] const Account& account() const { return account_; }
  [[nodiscard]] const Outline& outline() const { return outline_; }
  /// The results of the scenario's questions so far.
  [[nodiscard]] std::vector<sim::QuestionReport> questions() const { return front_->driver.questions(front_->world); }
  /// One entry for each question of the plan, in order.
  [[nodiscard]] const std::vector<QuestionStops>& question_stops() const { return question_stops_; }

 private:
  struct Frame {
    sim::World world;
    sim::RunDriver driver;
    std::uint32_t stop = 0;
  };
  void take(const trace::TraceRecord& record);
  void add_stop();
  void watch_questions();

  std::shared_ptr<const sim::Plan> plan_;
  std::uint64_t seed_;
  Outline outline_;
  Account account_;
  trace::Recorder recorder_;
  std::optional<Frame> front_;  // the furthest point simulated, with observers
  std::vector<Frame> kept_;
  std::uint32_t distance_;       // stops between two snapshots
  std::optional<Frame> cursor_;  // the most recently requested point
  std::vector<Stop> stops_;
  std::vector<QuestionStops> question_stops_;
  std::optional<sim::RunResult> ending_;
};

}  // namespace orrery::web
