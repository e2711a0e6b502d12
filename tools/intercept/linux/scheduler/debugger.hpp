// The points at which the scheduler consults a debugger. They take no simulated time and cause no switch of threads, so
// a run with breakpoints is the same run.
#pragma once

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

class Debugger {
 public:
  virtual ~Debugger() = default;

  /// Whether the thread is to execute only one instruction.
  [[nodiscard]] virtual bool is_stepping(const Thread& thread) const = 0;
  /// For a thread that is about to receive SIGTRAP. Returns whether the debugger caused it, by a breakpoint or a step.
  [[nodiscard]] virtual bool take_trap(Thread& thread) = 0;
  /// For a thread that is about to receive any other signal.
  virtual void on_signal(Thread& thread) = 0;
  virtual void on_exec(const TracedProcess& process) = 0;
  /// `status`: from wait(2).
  virtual void on_exit(const TracedProcess& process, int status) = 0;
};

}  // namespace orrery::programs
