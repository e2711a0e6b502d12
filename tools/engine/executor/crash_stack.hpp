// The stack trace of a child process that dies of a signal. The child only stores addresses, in shared memory. Its
// parent has the same memory map, and turns them into functions and lines.
#pragma once

#include <array>
#include <string>

namespace orrery::tools {

class CrashStack {
 public:
  /// Installs handlers that fill this object and then let the signal kill the process. One that hangs gets SIGABRT.
  void record_on_fatal_signal();
  /// Fills it now, without the frame of the caller.
  void record_callers();
  /// One line for each frame, down to the simulator's event loop; empty if nothing was recorded.
  [[nodiscard]] std::string text() const;

 private:
  static void record(int signal);

  std::array<void*, 32> frames_{};
  int size_ = 0;
};

/// Whether gdb or lldb is attached to this process.
[[nodiscard]] bool is_under_debugger();

}  // namespace orrery::tools
