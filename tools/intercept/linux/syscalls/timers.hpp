// Timers that expire whether or not a thread waits for them: timerfds, POSIX timers, and those of setitimer() and
// alarm().
#pragma once

#include <csignal>
#include <cstdint>
#include <ctime>
#include <memory>
#include <string>
#include <vector>

#include "tools/intercept/linux/io/file.hpp"

namespace orrery::programs {

/// The schedule of one timer.
struct Countdown {
  Deadline next{};
  Duration interval{};  ///< 0: it expires once

  /// The time until it expires, and the interval; all 0 if it is disarmed.
  [[nodiscard]] itimerspec setting(const Clock& clock) const;
  void set(const Clock& clock, const itimerspec& setting, bool is_absolute, bool is_time_of_day);
  /// How often it has expired since the last call.
  [[nodiscard]] std::uint64_t take_expirations(const Clock& clock);
};

class TimerFile final : public SimulatedFile {
 public:
  explicit TimerFile(bool is_time_of_day) : is_time_of_day_(is_time_of_day) {}

  [[nodiscard]] std::uint32_t events(Kernel& kernel, Thread& thread) override;
  [[nodiscard]] Answer read(Kernel& kernel, Thread& thread, const Transfer& transfer) override;
  [[nodiscard]] Answer write(Kernel& kernel, Thread& thread, const Transfer& transfer) override;
  [[nodiscard]] std::string description() const override { return "a timerfd"; }
  void release() override { countdown_ = {}; }

  [[nodiscard]] const Countdown& countdown() const { return countdown_; }
  void set(const Clock& clock, const itimerspec& setting, bool is_absolute);
  void update(const Clock& clock);

 private:
  bool is_time_of_day_;
  Countdown countdown_;
  std::uint64_t expirations_ = 0;
};

struct SignalTimer {
  TracedProcess* process = nullptr;
  int id = 0;  ///< of a POSIX timer; for setitimer(), -1 - ITIMER_*
  bool is_time_of_day = false;
  bool counts_cpu_time = false;
  pid_t thread = 0;  ///< that gets the signal, as the node numbers it; 0: the process
  siginfo_t signal{};
  Countdown countdown{};
  int overruns = 0;

  /// The clock on which it runs.
  [[nodiscard]] Clock clock(const Clock& node_clock) const {
    return counts_cpu_time ? Clock{process->cpu_time} : node_clock;
  }
};

class Timers {
 public:
  void add(const std::shared_ptr<TimerFile>& file) { files_.push_back(file); }
  SignalTimer& add(const SignalTimer& timer) { return signal_timers_.emplace_back(timer); }
  /// Null if there is none.
  [[nodiscard]] SignalTimer* find(const TracedProcess& process, int id);
  /// One above the highest that the process uses.
  [[nodiscard]] int free_id(const TracedProcess& process) const;
  /// As on Linux, each timer counts against RLIMIT_SIGPENDING.
  [[nodiscard]] bool is_full() const { return signal_timers_.size() >= 16'384; }
  void remove(const TracedProcess& process, int id);
  /// execve() keeps only the timers of setitimer().
  void forget_posix_timers(const TracedProcess& process);
  void forget_all(const TracedProcess& process);

  [[nodiscard]] Duration next_time(const Clock& clock) const;
  void fire(Kernel& kernel);

 private:
  std::vector<std::weak_ptr<TimerFile>> files_;
  std::vector<SignalTimer> signal_timers_;
};

}  // namespace orrery::programs
