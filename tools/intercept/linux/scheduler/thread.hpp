// The simulator's record of a traced thread and of its process, and the ways in which a system call handler can answer.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include <sys/types.h>

#include "tools/intercept/linux/containers/credentials.hpp"
#include "tools/intercept/linux/io/descriptor_table.hpp"
#include "tools/intercept/linux/sandbox/fresh_image.hpp"
#include "tools/intercept/linux/scheduler/clock.hpp"
#include "tools/intercept/linux/scheduler/go_monitor.hpp"
#include "tools/intercept/linux/scheduler/memory.hpp"
#include "tools/intercept/linux/scheduler/tracee.hpp"
#include "tools/intercept/linux/syscalls/resource_limits.hpp"

namespace orrery::programs {

/// What a handler makes of a system call.
struct Answer {
  enum class Kind : std::uint8_t {
    result,
    kernel,   ///< the kernel executes the call
    blocked,  ///< the thread waits, and the handler is called again when it wakes; see Thread::block()
  };
  /// Whether the thread keeps the processor.
  enum class Then : std::uint8_t {
    continues,
    competes,  ///< with the other runnable threads
    yields,    ///< it is waiting for another thread, so it goes last
  };
  Kind kind{};
  std::int64_t value = 0;  ///< as the kernel returns it: a negated errno on failure
  Then then = Then::continues;
};
[[nodiscard]] constexpr Answer returns(std::int64_t value, Answer::Then then = Answer::Then::continues) {
  return {Answer::Kind::result, value, then};
}
[[nodiscard]] constexpr Answer fails(int error) { return returns(-error); }
[[nodiscard]] constexpr Answer by_kernel() { return {Answer::Kind::kernel}; }

/// A kind of kernel state for which threads wait without a descriptor. All of them retry when it may have changed.
enum class Resource : std::uint8_t { none, children, file_locks, ipc, unix_listeners };

/// Why a thread is blocked. It wakes when any of the conditions holds.
struct Wait {
  enum class OnSignal : std::uint8_t {
    restart,  ///< if the handler has SA_RESTART; see signal(7)
    always_restart,
    fail,    ///< with EINTR, if a handler runs
    ignore,  ///< uninterruptible, like a wait for the disk
  };
  struct Watch {
    std::shared_ptr<File> file;
    std::uint32_t events = 0;  ///< of poll(2); errors and hangups always count
  };
  struct Futex {
    std::uint64_t address = 0;  ///< 0: none
    std::uint32_t value = 0;
    std::uint32_t bitset = 0;
    bool is_shared = false;
  };

  OnSignal on_signal = OnSignal::restart;
  Deadline deadline{};
  std::vector<Watch> files{};
  Resource resource = Resource::none;
  Futex futex{};
  std::uint64_t awaited_signals = 0;
  std::uint64_t signal_mask_at = 0;  ///< the address of a mask that replaces the thread's during the wait
  std::uint64_t time_left_at = 0;    ///< where to store a timespec if a signal interrupts the wait
};

class SyscallBuffer;
struct Thread;

struct TracedProcess {
  pid_t id = 0;                    ///< in the host's PID namespace
  pid_t own_id = 0;                ///< in the node's
  std::vector<Thread*> threads{};  ///< the main thread first
  std::uint32_t command = 0;       ///< the CommandId that it descends from; 0: the node's main command
  Memory memory{};
  VdsoPatch vdso{};
  std::shared_ptr<SyscallBuffer> buffer{};  ///< null until its first execve()
  GoMonitor go_monitor{};
  DescriptorTable descriptors{};
  ResourceLimits limits = initial_limits();
  Duration cpu_time{};
  std::uint64_t random_draws = 0;
  std::uint64_t last_timestamp = 0;                           ///< of RDTSC
  std::optional<std::array<std::uint64_t, 4>> segv_action{};  ///< as given to rt_sigaction()
  std::uint32_t files_before_libc = 0;                        ///< see sandbox/lock_counting.hpp
  std::unordered_map<std::uint64_t, Duration> call_times{};   ///< by context; see syscall_traps.hpp
  bool is_go = false;
  bool is_build_tool = false;  ///< it sees the real times of the project's files, to know what is out of date
  bool is_dumpable = true;     ///< as prctl() reports it
  bool has_parent_death_signal = false;
  bool has_changed_root = false;
  bool has_probed_output = false;  ///< see io/runtime_buffers.hpp
  bool is_stopped = false;         ///< by a signal, until SIGCONT
  int fatal_signal = 0;            ///< the fault for which the simulator has killed it; see end_init_on_fault()

  /// Whether it is PID 1, as the command of a container is.
  [[nodiscard]] bool is_init() const { return own_id == 1; }
};

struct Thread {
  enum class State : std::uint8_t {
    runnable,
    blocked,   ///< see `wait`
    spinning,  ///< in a loop that only another thread can end
    asleep,    ///< really blocked in the kernel, in a call that the simulator does not model
    zombie,    ///< a main thread that has exited before the others
    gone,
  };
  /// The intercepted system call that the thread has made and not yet returned from.
  struct Call {
    SyscallRequest request{};
    std::optional<Answer> answer{};      ///< decided, but the thread has not run since
    std::optional<Deadline> deadline{};  ///< fixed when the call first blocks
    std::uint64_t progress = 0;          ///< bytes transferred before it blocked
    bool is_retry = false;
    bool was_trapped = false;
    std::uint64_t retried_at = 0;  ///< the scheduler's count of changes when a retry last achieved nothing
  };

  Thread(pid_t host_id, TracedProcess& owner) : tracee(host_id), process(&owner) {}

  [[nodiscard]] pid_t id() const { return tracee.id(); }
  [[nodiscard]] int number() const { return call.request.number; }
  [[nodiscard]] std::uint64_t argument(std::size_t index) const { return call.request.arguments[index]; }
  [[nodiscard]] int int_argument(std::size_t index) const { return static_cast<int>(argument(index)); }
  [[nodiscard]] const Memory& memory() const { return process->memory; }
  [[nodiscard]] bool loops_at_eof() const { return reads_at_eof >= 100; }
  /// Has the kernel execute the thread's call now. REQUIRES: it cannot block.
  std::int64_t execute() { return tracee.execute(call.request); }

  [[nodiscard]] Answer block(Wait until) {
    wait = std::move(until);
    return {Answer::Kind::blocked};
  }
  /// The deadline of the current call, which times out `timeout` after it was first made.
  const Deadline& deadline_after(const Clock& clock, Duration timeout) {
    if (!call.deadline) call.deadline = clock.after(timeout);
    return *call.deadline;
  }

  Tracee tracee;
  TracedProcess* process;
  pid_t own_id = 0;  ///< in the node's PID namespace
  State state = State::runnable;
  bool is_in_call = false;
  bool is_restarting = false;  ///< the next call is the last one again, after a signal that ran no handler
  Call call{};
  Wait wait{};

  std::uint64_t order = 0;  ///< when it became runnable or blocked, relative to other threads
  bool has_yielded = false;
  bool has_priority = false;  ///< it was chosen to take a signal, which any thread that runs earlier would take instead
  bool may_have_signals = true;
  std::uint32_t repeats = 0;       ///< how many calls before this one had the same number
  std::uint32_t idle_polls = 0;    ///< clock reads, yields and empty polls since it last did anything else
  std::uint32_t reads_at_eof = 0;  ///< in a row, in a busy loop
  std::uint64_t calls_since_exec = 0;
  std::uint32_t timestamp_reads = 0;
  std::uint32_t spin_period = 0;             ///< in instructions, if it was preempted in a loop
  std::uint64_t spin_progress = 0;           ///< the scheduler's count of progress when that happened
  std::uint32_t recent_calls = 0;            ///< the numbers of the last two that showed work, 16 bits each
  std::optional<std::uint64_t> paused_by{};  ///< the key of the fault that keeps it from running

  Duration started{};  ///< the node's uptime when the thread was created
  Duration cpu_time{};
  int nice = 0;
  Credentials credentials{};
  std::uint64_t clear_on_exit = 0;  ///< from set_tid_address()
  pid_t vfork_parent = 0;
};

}  // namespace orrery::programs
