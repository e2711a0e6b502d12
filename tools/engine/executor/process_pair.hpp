// A process pair, for work that runs many trials of code that may kill its process. The primary works at full speed.
// The backup is a recent fork of it, and waits. When a trial kills the primary, the backup resumes from where it was
// forked and repeats the same steps, except that it is told how that trial ended. A death costs a few milliseconds, and
// a trial that survives costs nothing.
//
// The work must therefore be repeatable: it may depend only on the results of its trials and on now().
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "sim/shrink/trials.hpp"
#include "tools/engine/executor/supervision.hpp"

namespace orrery::tools {

class Child;
class ChildChannel;

/// `time` is for one trial. Once `interrupted` returns true, now() returns the largest time.
struct PairLimits : ProcessLimits {
  PairLimits() {
    time = std::chrono::seconds(15);
    memory = std::uint64_t{4} << 30U;
  }
  bool counts_children = false;                           ///< now() includes the CPU time of binaries that trials ran
  std::function<void(std::string_view what)> progress{};  ///< receives what say() is given
};

/// The cause of death of a trial that exceeded its time limit.
inline constexpr const char* hang = "hang";

class ProcessPair final : public sim::Trials {
 public:
  explicit ProcessPair(PairLimits limits);

  struct Answer {
    std::string text;   ///< what the work returned
    std::string death;  ///< what killed it outside of any trial; empty if it returned
  };
  /// Runs the work in a pair of processes. Throws std::system_error if they cannot be started, and Nondeterminism
  /// if the work does. REQUIRES: this process has one thread.
  [[nodiscard]] Answer play(const std::function<std::string()>& work);

  // For the work to call:
  [[nodiscard]] sim::TrialProgress& progress() override;
  void set_trial_time(std::chrono::nanoseconds time);
  /// The CPU time that the work has used, including that of processes that died.
  [[nodiscard]] std::chrono::nanoseconds now();
  /// Advances now() to the time at which other processes finished a part of the work.
  void wait_until(std::chrono::nanoseconds time);
  /// Reports progress to the caller of play().
  void say(std::string_view what);

 private:
  using Clock = std::chrono::steady_clock;
  struct ReplayLog;

  [[nodiscard]] const std::string* take(const std::function<void()>& work) override;
  void monitor(const std::function<std::string()>& work, Channel& caller);
  void be_primary(const std::function<std::string()>& work, ChildChannel& channel);
  [[nodiscard]] bool promote_backup(Child& primary, const Death& death);
  [[nodiscard]] const std::string* death_of(std::uint64_t trial);
  [[nodiscard]] bool needs_backup() const;
  void make_backup();
  [[nodiscard]] std::chrono::nanoseconds time_used() const;

  PairLimits limits_;
  ReplayLog* log_ = nullptr;         // null outside of play()
  ChildChannel* channel_ = nullptr;  // from the primary to the monitor
  int wake_ = -1;                    // the backup waits for a byte on this pipe
  std::uint64_t trial_ = 0;
  std::string death_{};  // of the last trial that died
  // The backup, as the primary sees it.
  int backup_ = 0;
  Clock::time_point made_{};
  std::chrono::nanoseconds interval_{};
  // now(). Its results are logged, so that a backup gets the same ones.
  std::chrono::nanoseconds time_{};
  std::chrono::nanoseconds before_{};  // time used before this process began
  Clock::time_point looked_{};
  std::uint64_t asked_ = 0;
};

}  // namespace orrery::tools
