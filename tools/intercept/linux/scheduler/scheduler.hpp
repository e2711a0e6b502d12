// The scheduler of one node. Exactly one of the node's threads runs at a time, while the others are stopped under
// ptrace. With one thread running there are no races, so the order of threads is the only choice, and the seed makes
// it.
//
// A thread keeps the processor until it blocks, yields, creates or wakes another thread, or the turn ends. Threads are
// switched only at system calls and in spin loops (spin.hpp), because those are the points that can be found again in
// another run without counting instructions. A race between two instructions is therefore never explored.
//
// No thread blocks in the kernel. A handler that cannot complete a call says what the thread waits for (Wait), and is
// called again when that may have happened. Waking a thread too often is harmless; the handler just blocks it again.
//
// Executing instructions takes no simulated time. So that a busy program cannot stop the clock, the calls that every
// busy program makes take a little, and a thread that polls is charged more and more. A turn ends when all threads are
// blocked or the node's clock is a millisecond ahead of the simulator's, which then delivers what was due meanwhile.
//
// A thread that prints an event, such as a state record, suspends the turn inside that system call. The simulator then
// checks properties and starts faults. Unless one of them interferes, the same thread goes on with the same turn.
//
// Descriptors are checked for readiness only when no thread has work to do. That batches input as a busy server sees
// it, and keeps the cost of a system call independent of the number of blocked threads.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "tools/intercept/linux/scheduler/thread.hpp"
#include "tools/intercept/linux/scheduler/thread_order.hpp"
#include "tools/intercept/linux/scheduler/watchdog.hpp"

namespace orrery::programs {

struct Kernel;

class Scheduler {
 public:
  Scheduler(Kernel& kernel, const ThreadOrder& order) : kernel_(kernel), order_(order) {}

  /// Catches up with the simulator's time, given as an uptime. The clock does not advance during a suspended turn,
  /// unless that turn should have ended by now.
  void advance_to(Duration now);
  /// Runs a turn, or goes on with the suspended one.
  void run_turn(Picker& random);
  /// Whether a thread has printed an event, and has not run since.
  [[nodiscard]] bool is_suspended() const { return printer_ != 0; }
  /// Returns whether a trap that the event has set catches the thread that suspended the turn, which ends that turn.
  [[nodiscard]] bool trap_printer(Picker& random);
  /// When a thread can next run without any input from outside; `forever` if none can.
  [[nodiscard]] Duration next_time() const;

  /// With a `result` the thread's call returns that. Without, its handler is called again.
  void wake(Thread& thread, std::optional<std::int64_t> result = std::nullopt);
  void wake_all(Resource resource);
  /// How a thread goes on after it has woken another.
  [[nodiscard]] Answer::Then after_waking() const {
    return order_.preempts() ? Answer::Then::competes : Answer::Then::continues;
  }

  /// Advances the clock by CPU time that the thread has used.
  void charge(Thread& thread, Duration time);
  /// For a call with which a thread may be busy-waiting. After `free_polls` of them in a row it has to yield, and each
  /// takes more time, up to a quarter of a millisecond.
  [[nodiscard]] Answer::Then count_poll(Thread& thread, std::uint32_t free_polls);
  /// Likewise for a read of a clock. Such a loop often works between the reads, so their time grows to a time slice.
  [[nodiscard]] Answer::Then count_clock_read(Thread& thread);

 private:
  void begin_turn(Picker& random);
  void end_turn();
  [[nodiscard]] Thread* next_thread();
  void wake_by_time();
  void wake_by_readiness();
  void run(Thread& thread);
  /// Handles the thread's current system call. These three return whether the thread keeps the processor.
  bool serve(Thread& thread);
  /// Lets the thread execute until its next stop.
  bool advance(Thread& thread);
  bool handle_stop(Thread& thread);
  [[nodiscard]] Watchdog::Outcome execute(Thread& thread);
  /// If a trap catches the thread, the turn ends, so that the fault starts before any other thread runs.
  [[nodiscard]] bool stop_at_trap(Thread& thread);
  [[nodiscard]] bool stop_at_event(Thread& thread);
  void begin_call(Thread& thread, const SyscallRequest& request);
  /// A busy loop that ignores EOF is a common bug. Each of its reads takes a time slice, so that the run soon ends.
  void slow_down_loop_at_eof(Thread& thread, Answer& answer);
  /// These two are the scheduler's part of syscall_buffer.hpp.
  void offer_calls(Thread& thread);
  void replay_buffered_calls(Thread& thread);
  void requeue(Thread& thread, Answer::Then then);
  void preempt_spinner(Thread& thread);

  Kernel& kernel_;
  ThreadOrder order_;
  Watchdog watchdog_;
  std::vector<Thread*> candidates_;  // kept for its capacity
  Duration turn_end_{};
  pid_t printer_ = 0;  // the thread that has suspended the turn, in the host's PID namespace
  std::uint64_t timed_calls_ = 0;
  std::uint64_t busy_calls_ = 0;  // since all threads were last blocked
  std::uint64_t next_order_ = 0;
  std::uint64_t progress_ = 0;  // how often a thread has run that was not spinning
  // How often a file may have become ready. A file can be ready although a call on it still blocks, as an unconnected
  // Unix socket is for sendto(), and that call must not be retried until something has changed.
  std::uint64_t changes_ = 0;
};

}  // namespace orrery::programs
