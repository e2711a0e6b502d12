// One thread under ptrace(2). The seccomp filter stops it at the entry of every system call that the simulator models.
// There the simulator can supply the result, let the kernel execute the call, or execute calls of its own in the
// thread.
#pragma once

#include <array>
#include <cstdint>

#include <sys/types.h>
#include <sys/user.h>

namespace orrery::programs {

struct SyscallRequest {
  int number = 0;
  std::array<std::uint64_t, 6> arguments{};
};

/// Kernel-internal results of an interrupted system call (include/linux/errno.h). The kernel either restarts the call
/// or turns them into EINTR when it delivers the signal.
inline constexpr std::int64_t restart_if_sa_restart = -512;  // ERESTARTSYS
inline constexpr std::int64_t restart_always = -513;         // ERESTARTNOINTR
inline constexpr std::int64_t restart_if_no_handler = -514;  // ERESTARTNOHAND
[[nodiscard]] constexpr bool is_restart_code(std::int64_t result) { return result <= -512 && result >= -516; }

[[nodiscard]] constexpr std::uint64_t signal_bit(int signal) { return std::uint64_t{1} << (signal - 1); }

class Tracee {
 public:
  enum class Stop : std::uint8_t {
    running,
    call,           ///< at the entry of an intercepted system call
    call_boundary,  ///< at the entry or exit of any system call, after resume_to_boundary()
    signal,         ///< about to receive signal()
    paused,         ///< stopped by the simulator, or new
    group_stop,     ///< stopped by SIGSTOP or a similar signal
    cloned,         ///< has created the thread or process child()
    vforked,        ///< likewise, and waits until the child calls execve() or exits
    executed,       ///< has just loaded a new program
    exiting,
  };

  /// Attaches to a process and, from then on, to all of its descendants. Returns false and sets errno on failure.
  [[nodiscard]] static bool attach(pid_t process);

  explicit Tracee(pid_t id) : id_(id) {}

  /// In the host's PID namespace.
  [[nodiscard]] pid_t id() const { return id_; }
  /// A thread that calls execve() takes over the ID of its process.
  void rename(pid_t id) { id_ = id; }
  [[nodiscard]] Stop stop() const { return stop_; }
  [[nodiscard]] int signal() const { return signal_; }
  void discard_signal() { stop_ = Stop::paused; }
  [[nodiscard]] pid_t child() const;
  /// As of the last `call` stop or load_registers(). Injected calls do not change them.
  [[nodiscard]] const user_regs_struct& registers() const { return registers_; }
  [[nodiscard]] SyscallRequest request() const;
  const user_regs_struct& load_registers();
  void store_registers(const user_regs_struct& registers);

  void resume(int signal = 0);
  /// Also stops at every entry to and exit from a system call.
  void resume_to_boundary(int signal = 0);
  /// Also stops with SIGTRAP after the next instruction.
  void resume_for_one_instruction(int signal);
  /// Executes one instruction. The stop is `paused` unless something else has happened.
  void step();
  void request_pause() const;
  /// Waits for the next stop. Returns false if the watchdog's tick came first.
  [[nodiscard]] bool wait();
  void wait_forever();
  /// Returns false if the thread is still running.
  [[nodiscard]] bool poll();
  /// Waits until a dying thread is gone. Returns its wait status.
  int reap();
  /// Whether a `call_boundary` stop is an exit.
  [[nodiscard]] bool is_leaving_call() const;

  // The following apply between a `call` stop and the resume() that ends the call.

  /// The call will return `result`, or be interrupted if that is a restart code and a signal is pending.
  void set_result(std::int64_t result);
  /// The kernel will execute the call.
  void pass_to_kernel();
  /// Executes a call and returns its result, a negated errno on failure. REQUIRES: it cannot block.
  std::int64_t execute(const SyscallRequest& request);
  /// Executes a call as if a signal were pending, so it returns where it would sleep: see would_block().
  std::int64_t execute_without_blocking(const SyscallRequest& request);
  /// Runs into the group stop that another thread has begun. The call can still be ended afterwards.
  void join_group_stop(bool is_in_call);

  /// Executes a call at any other stop. `instruction`: the address of a `syscall` instruction.
  std::int64_t inject(std::uint64_t instruction, const SyscallRequest& request);

  [[nodiscard]] std::uint64_t blocked_signals() const;
  void block_signals(std::uint64_t mask) const;
  /// Signals that are pending for this thread alone, and for its whole process.
  [[nodiscard]] std::uint64_t own_signals() const;
  [[nodiscard]] std::uint64_t shared_signals() const;
  /// Whether a signal of that POSIX timer is pending: for the process if `is_shared`, else for this thread.
  [[nodiscard]] bool has_signal_of_timer(int timer, bool is_shared) const;
  /// Whether signal() comes from an instruction that the processor has refused.
  [[nodiscard]] bool is_fault() const;
  /// Whether signal() comes from a general protection fault.
  [[nodiscard]] bool is_protection_fault() const;
  /// Whether signal() comes from an INT3 instruction.
  [[nodiscard]] bool is_breakpoint_trap() const;

 private:
  void note(int status);
  bool wait_for(int options);
  /// Makes the thread stop at the entry of a system call, without running any signal handler on the way.
  void enter_call(std::uint64_t instruction);
  std::int64_t run_call(const SyscallRequest& request, bool may_block);

  pid_t id_;
  Stop stop_ = Stop::running;
  int signal_ = 0;
  int exit_status_ = 0;
  bool has_other_registers_ = false;  // the thread's differ from `registers_`
  user_regs_struct registers_{};
};

/// Whether execute_without_blocking() ended because the call would have slept.
[[nodiscard]] bool would_block(std::int64_t result);

}  // namespace orrery::programs
