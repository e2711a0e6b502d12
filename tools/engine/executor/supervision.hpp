// Runs work in a child process, because code under test may segfault, overflow its stack, call exit() or never return.
// The child sends messages as it goes. Whatever ends it, the parent gets every message that was sent and learns in
// which event it happened.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "sim/world/crash_context.hpp"

namespace orrery::tools {

/// How a process ended before its work did.
struct Death {
  std::string how;            ///< `signal 11 (segmentation fault)`, `status 1`, `threw: ...`, `took longer than 5 s`
  std::string output;         ///< the end of what it printed, cleaned by readable_words()
  std::string unread_output;  ///< what it printed since its last call of new_output(); empty if it never called that
  sim::CrashContext at;       ///< `doing` is `nothing` if no code under test was running

  [[nodiscard]] bool timed_out() const { return how.starts_with("took longer"); }
  /// Such a death depends on the machine and on the observers, not only on the run.
  [[nodiscard]] bool exceeded_limit() const { return timed_out() || how == "out of memory"; }
};

struct ProcessLimits {
  /// CPU time for one task (a run, a job, a trial), so that a busy machine makes no task late. A task that only sleeps
  /// is killed after ten times as long. 0: no limit.
  std::chrono::nanoseconds time{0};
  std::uint64_t memory = 0;             ///< bytes of address space; 0: no limit. Ignored under sanitizers
  bool memory_is_extra = false;         ///< `memory` is in addition to the address space that the child inherits
  std::function<bool()> interrupted{};  ///< polled; once it returns true the work is abandoned
  bool captures_stdout = false;         ///< stderr is always captured
  bool forwards_signals = false;        ///< the child handles SIGINT, SIGTERM and SIGHUP; otherwise it ignores them
  bool in_process = false;              ///< no child, so that a debugger sees the crash
  bool allows_slow_runs = false;        ///< `time` restarts whenever simulated time has advanced by a second
  std::function<void(std::string_view)> on_output{};  ///< receives captured output as it is printed
  bool shows_stack = false;                           ///< after a fatal signal, `on_output` also receives a stack trace
  bool times_events = false;                          ///< `time` is for each event of the code under test instead

  /// Sets a limit for the whole task, however much progress it makes.
  void set_total_time(std::chrono::nanoseconds total) {
    time = total;
    allows_slow_runs = false;
  }
};

/// No limits, and nothing that the code under test prints reaches the terminal.
[[nodiscard]] inline ProcessLimits silent_process() { return {.captures_stdout = true}; }

/// The child's connection to its parent.
class Channel {
 public:
  Channel() = default;
  Channel(const Channel&) = delete;
  Channel& operator=(const Channel&) = delete;
  virtual ~Channel() = default;

  /// Queues a message, which arrives even if this process dies next. REQUIRES: `kind` is from 1 to 126.
  virtual void send(char kind, std::string_view bytes) = 0;
  /// Delivers the queued messages now.
  virtual void flush() = 0;
  /// Restarts the time limit.
  virtual void begin_task() = 0;
  /// Lifts the time limit until the next begin_task().
  virtual void end_task() = 0;
  /// Blocks until the parent has received all messages and output, and begins a new task. Nothing from before is part
  /// of a later Death. Without a child process there is nothing to wait for.
  virtual void wait_for_parent() {}
};

using SupervisedWork = std::function<void(Channel& parent)>;
using Receive = std::function<void(char kind, std::string_view bytes)>;

/// Runs `work` in a child process and calls `receive` here for each message, in order. Returns nothing if the work
/// finished or was interrupted. An exception from `work` is rethrown here, unless the code under test threw it: that is
/// a death. An exception from `receive` kills the child. REQUIRES: this process has one thread.
std::optional<Death> supervise(const SupervisedWork& work, const Receive& receive, const ProcessLimits& limits = {});

/// In a supervised child, returns what was captured since the last call. Unlike new_output(), it changes nothing else.
[[nodiscard]] std::string output_since_last_look();

/// In a supervised child, restarts the time limit of the running task. Elsewhere does nothing.
void restart_time_limit();

/// In a supervised child, returns what was printed since the last call; the first call starts capturing stdout.
/// Elsewhere returns nothing.
[[nodiscard]] std::string new_output();

}  // namespace orrery::tools
