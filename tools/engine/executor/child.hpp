// The supervisor: one child process with its limits, its messages, its captured output and its death record.
// supervise(), WorkerPool and ProcessPair are three ways to use it. Internal to the executor.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <sys/types.h>

#include "tools/base/input/files.hpp"
#include "tools/engine/executor/captured_output.hpp"
#include "tools/engine/executor/child_channel.hpp"
#include "tools/engine/executor/shared_memory.hpp"
#include "tools/engine/executor/supervision.hpp"
#include "tools/engine/executor/thrown.hpp"

namespace orrery::tools {

/// CPU time since the process began; 0 once it is gone.
[[nodiscard]] std::chrono::nanoseconds cpu_time_of(pid_t process);

class Child {
 public:
  using Body = std::function<void(ChildChannel& parent)>;

  /// Forks a process that runs `body` and dies with this one. Throws std::system_error. REQUIRES: this process has one
  /// thread.
  Child(ProcessLimits limits, const Body& body);
  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;
  /// Kills the process if it is still running.
  ~Child();

  [[nodiscard]] pid_t pid() const { return pid_; }
  /// Sends a request for ChildChannel::next_request(). Earlier output is left out of a later death record. Returns
  /// false if the child is gone.
  [[nodiscard]] bool request(std::string_view bytes);
  /// Lets the child continue if update() has found it in wait_for_parent().
  void resume();

  /// Passes on new messages and output, and enforces the time limit. Does not block. Returns false once the child has
  /// ended; all its messages have then been received.
  [[nodiscard]] bool update(const Receive& receive);
  /// Blocks until there may be something for update() to do, or for `timeout`.
  void wait(std::chrono::microseconds timeout);
  /// The same for several children. Returns for each whether it has sent something or is ending.
  static std::vector<bool> wait_for_any(std::span<Child* const> children, std::chrono::microseconds timeout);

  // After update() has returned false:
  /// Nothing if the body returned.
  [[nodiscard]] std::optional<Death> death() const;
  [[nodiscard]] const std::optional<Thrown>& thrown() const { return thrown_; }
  [[nodiscard]] bool was_killed_from_outside() const;
  /// The task that was running; 0: none.
  [[nodiscard]] std::uint64_t task() const { return state_->task; }
  [[nodiscard]] std::chrono::nanoseconds time_limit() const { return std::chrono::nanoseconds(state_->time_limit_ns); }
  /// Supervises a fork of the dead child in its place. REQUIRES: that process is now a child of this one.
  void adopt(pid_t successor);

 private:
  using Clock = std::chrono::steady_clock;

  /// The clocks when a time limit started.
  struct Stopwatch {
    Clock::time_point started{};
    std::chrono::nanoseconds cpu_time_then{};

    /// `cpu_time` reads the child's clock. A process that only sleeps gets ten times as long.
    [[nodiscard]] bool has_reached(std::chrono::nanoseconds limit,
                                   const std::function<std::chrono::nanoseconds()>& cpu_time) const;
  };

  /// Also passes on new output. Returns whether there was something to read.
  bool read_socket(const Receive& receive);
  void add_received(std::string_view bytes, const Receive& receive);
  void pass_on_output();
  void enforce_time_limits();
  /// These two restart their stopwatch if the child has made progress.
  [[nodiscard]] bool is_task_late();
  [[nodiscard]] bool is_event_late();
  [[nodiscard]] bool has_exited();
  [[nodiscard]] std::string cause_of_death() const;

  ProcessLimits limits_;
  SharedMemory<ChildState> state_;
  CapturedOutput output_;
  std::optional<Descriptor> socket_;
  pid_t pid_ = 0;
  std::optional<int> wait_status_;
  bool socket_closed_ = false;
  bool is_waiting_ = false;

  std::string partial_message_;
  std::uint64_t received_ = 0;  // bytes of the message stream
  std::optional<Thrown> thrown_;
  std::uint64_t output_passed_on_ = 0;
  std::uint64_t output_begin_ = 0;  // for the death record

  // What the child was doing at the last update.
  std::uint64_t timed_task_ = 0;
  Duration simulated_time_then_{};
  std::uint64_t event_then_ = 0;
  bool has_left_event_ = true;
  Stopwatch task_watch_;
  Stopwatch event_watch_;
  std::optional<std::chrono::nanoseconds> exceeded_limit_;
  Clock::time_point kill_at_{};  // if a limit was exceeded
};

}  // namespace orrery::tools
