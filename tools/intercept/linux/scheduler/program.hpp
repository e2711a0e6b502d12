// One start of a node's command: all of its processes, from the first system call until they end or the node crashes.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/intercept/linux/scheduler/kernel.hpp"

namespace orrery::programs {

/// For messages: "waits in read for a pipe".
[[nodiscard]] std::string wait_of(const Thread& thread);

class Program {
 public:
  /// `uptime`: how long the node's kernel has been running. `sandbox` and `disk` must outlive it. Throws NotAllowed.
  Program(Surroundings surroundings, Duration uptime, Sandbox& sandbox, NodeDisk& disk,
          std::optional<Network::Orphans> orphans = {});
  Program(const Program&) = delete;
  Program& operator=(const Program&) = delete;
  /// Kills its processes.
  ~Program();

  /// Sends SIGKILL without waiting, so that several programs can end in parallel. Only the destructor may follow.
  void begin_end() const { kernel_.processes.send_sigkill_to_all(); }
  /// Kills its processes and closes their sockets, as `kill -9` does.
  void kill();

  /// Sends the node's command a signal at the start of the next turn, which next_time() makes due at once.
  void signal_command(int signal) { signal_to_send_ = signal; }

  /// Resumes the thread that the fault with this key has paused, if there is one.
  void resume_thread(std::uint64_t key);
  [[nodiscard]] bool has_paused_thread() const;

  /// Runs one turn, or up to the next event in its log. Runs nothing while an earlier event has yet to be taken from
  /// there. `now`: the time since this start. `wall`: the time of day.
  void run(Monotonic now, Wall wall, Picker& random);
  /// Whether it has stopped at an event in its log, and is to go on as soon as the simulator has seen that.
  [[nodiscard]] bool is_at_event() { return kernel_.scheduler.is_suspended() || streams().log().has_event(); }
  /// Call before run(). Returns whether a fault that the event has triggered catches the thread that printed it.
  [[nodiscard]] bool trap_printer(Picker& random) { return kernel_.scheduler.trap_printer(random); }
  /// Takes note of a jump of the time of day, which may bring deadlines forward.
  void set_time_of_day(Monotonic now, Wall wall);
  [[nodiscard]] Wall time_of_day(Monotonic now) const;
  /// When a thread can next run without any input; max if none can.
  [[nodiscard]] Monotonic next_time() const;

  /// Starts `sh -c line` beside the node's command, with its directory, environment, user and network. Like
  /// kill_command(), this takes effect in the next turn, which next_time() makes due at once. Commands that are running
  /// when the node's own command ends are killed, and not reported as ended.
  CommandId start_command(const std::string& line, CommandOutput output) {
    return kernel_.commands.start(line, output);
  }
  [[nodiscard]] std::vector<EndedCommand> take_ended_commands() { return kernel_.commands.take_ended(); }
  /// Kills the command and all of its descendants. It is not reported as ended.
  void kill_command(CommandId id) { kernel_.commands.kill(id); }

  /// For debugging; a run needs only the other functions.
  [[nodiscard]] Kernel& kernel() { return kernel_; }
  [[nodiscard]] Network& network() { return kernel_.network; }
  [[nodiscard]] StandardStreams& streams() { return kernel_.streams; }
  [[nodiscard]] FileCalls& file_calls() { return kernel_.file_calls; }
  /// The calls that have failed for the first time since these were last called.
  [[nodiscard]] std::vector<UnknownCall> take_unsupported_calls() {
    return std::exchange(kernel_.unsupported_calls, {});
  }
  [[nodiscard]] std::vector<RefusedCall> take_refused_calls() { return std::exchange(kernel_.refused_calls, {}); }
  [[nodiscard]] std::vector<FailedProcess> take_failed_processes() {
    return std::exchange(kernel_.failed_processes, {});
  }

  /// `id` is a PID in the node's namespace.
  [[nodiscard]] bool has_process(int id) const { return kernel_.processes.find(id) != nullptr; }
  /// Whether a thread waits for a descriptor, and not just for time or for another thread.
  [[nodiscard]] bool is_waiting_for_input() const;
  /// If threads wait for each other and nothing can wake any thread, says what each waits for. Otherwise empty.
  [[nodiscard]] std::string deadlock() const;
  /// As a shell reports it; nothing while it runs.
  [[nodiscard]] const std::optional<int>& exit_code() const { return kernel_.exit_code; }

 private:
  /// Whether the node's command has ended, and no other is left to run.
  [[nodiscard]] bool is_finished() const;

  Kernel kernel_;
  Duration uptime_at_start_;
  int signal_to_send_ = 0;
  bool has_run_ = false;
};

}  // namespace orrery::programs
