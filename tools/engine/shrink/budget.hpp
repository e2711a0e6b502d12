// Budget runs the attempts of one minimization and decides when to stop. Work is counted in simulated events, so the
// result is the same on every machine and with any number of processes. CPU time is only an upper limit.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>

#include "sim/shrink/trials.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/engine/executor/process_pair.hpp"
#include "tools/engine/shrink/shrink.hpp"

namespace orrery::tools {

using trace::Json;

/// A run with more events than this is shortened before it is minimized.
inline constexpr std::uint64_t long_run_events = 5'000;

class Budget final : public sim::Trials {
 public:
  /// Must be created and used within `pair`, which ends a trial after `trial_time`.
  Budget(ProcessPair& pair, const ShrinkRequest& request, std::chrono::nanoseconds trial_time);

  [[nodiscard]] sim::TrialProgress& progress() override { return pair_.progress(); }
  void charge(std::uint64_t events) override { spent_.events += events; }
  /// Trials that also die at the time limit, unless they are brief. They are for replays of acts, which slow down as
  /// undelivered messages pile up.
  [[nodiscard]] sim::Trials& replays() { return replays_; }

  /// The number of events that all attempts together may take.
  [[nodiscard]] std::uint64_t events() const { return events_; }
  [[nodiscard]] std::uint64_t attempts() const { return spent_.attempts; }
  [[nodiscard]] bool is_used_up() { return spent_.events >= events_ || is_out_of_time(); }
  /// Whether a run of this length is long, and the whole budget pays for too few of them to minimize it step by step.
  [[nodiscard]] bool is_costly(std::uint64_t events) const;
  /// Whether the time limit is near, or the user has interrupted.
  [[nodiscard]] bool is_out_of_time() { return is_past(time_); }
  /// Whether time has cut any work short, which makes the result depend on the machine.
  [[nodiscard]] bool timed_out() const { return spent_.timed_out; }
  /// A function that returns true once this percentage of what is left now has been used.
  [[nodiscard]] std::function<bool()> part(std::uint64_t percent);

  /// Adds a quarter to the budget, for the last passes. What was overspent before does not count against it.
  void add_reserve();

  /// Sets aside as much time as has been used so far, for the last attempt and the summary. Call it after the failing
  /// run has been recorded.
  void reserve_time();
  /// Shortens the time after which an attempt counts as a hang.
  void set_hang_time(std::chrono::nanoseconds time);
  /// Sets the description of the current work, which is reported now and repeated with the budget's state.
  void report(std::string work);

  /// Independent pieces of work, by index.
  struct Jobs {
    std::size_t count = 0;
    bool are_long = false;                          ///< long enough to pay for starting processes
    std::function<Json(std::size_t)> work{};        ///< may run in another process, and must have no other effect
    std::function<bool(std::size_t, Json)> take{};  ///< receives the results in order; true: skip the rest
    std::function<bool()> is_over{};                ///< asked before each result is taken
  };
  /// Has the effect of doing one job after another, but may do several at once. Each job sees the budget as it was
  /// before the first, and only the jobs that are taken are charged. A job whose process dies has a null result.
  void run_in_order(const Jobs& jobs);

 private:
  struct Spent {
    std::uint64_t events = 0;
    std::uint64_t attempts = 0;
    bool timed_out = false;
  };

  class Replays final : public sim::Trials {
   public:
    explicit Replays(Budget& budget) : budget_(budget) {}
    [[nodiscard]] sim::TrialProgress& progress() override { return budget_.progress(); }
    void charge(std::uint64_t events) override { budget_.charge(events); }

   private:
    [[nodiscard]] const std::string* take(const std::function<void()>& work) override {
      return budget_.take_in_time(work);
    }

    Budget& budget_;
  };

  [[nodiscard]] const std::string* take(const std::function<void()>& work) override;
  [[nodiscard]] const std::string* take_in_time(const std::function<void()>& work);
  [[nodiscard]] std::chrono::nanoseconds time_used();
  [[nodiscard]] bool is_past(std::chrono::nanoseconds time);
  void run_in_parallel(const Jobs& jobs);
  void repeat_report();

  ProcessPair& pair_;
  unsigned processes_;
  std::uint64_t events_per_second_;
  std::uint64_t events_;
  std::chrono::nanoseconds time_;
  std::chrono::nanoseconds trial_time_;
  Replays replays_{*this};
  std::chrono::nanoseconds hang_time_ = std::chrono::seconds(1);
  Spent spent_;
  std::chrono::nanoseconds time_offset_{};  // makes the pair's CPU time that of the jobs that were taken
  std::string work_;                        // empty in a worker, which reports nothing
  std::chrono::steady_clock::time_point reported_{};
};

}  // namespace orrery::tools
