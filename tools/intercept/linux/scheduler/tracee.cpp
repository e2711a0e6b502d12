// A request to a thread that was killed fails with ESRCH. That is ignored: the next wait reports it as exiting.
#include "tools/intercept/linux/scheduler/tracee.hpp"

#include <cerrno>
#include <csignal>
#include <optional>
#include <span>

#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

namespace orrery::programs {
namespace {

constexpr std::uint64_t no_call = ~std::uint64_t{0};  // in orig_rax: skip the call, and do not restart it
constexpr std::uint64_t syscall_instruction_size = 2;
constexpr int boundary_signal = SIGTRAP | 0x80;

/// With a `timer`, only the signals of that POSIX timer count.
std::uint64_t queued_signals(pid_t id, unsigned flags, std::optional<int> timer = std::nullopt) {
  std::array<siginfo_t, 16> queued;  // NOLINT(cppcoreguidelines-init-variables): read only as far as it is filled
  __ptrace_peeksiginfo_args range{0, flags, static_cast<std::int32_t>(queued.size())};
  std::uint64_t signals = 0;
  for (long count = range.nr; count == range.nr; range.off += queued.size()) {
    count = ptrace(PTRACE_PEEKSIGINFO, id, &range, queued.data());
    if (count <= 0) break;
    for (const siginfo_t& each : std::span(queued).first(static_cast<std::size_t>(count)))
      if (!timer || (each.si_code == SI_TIMER && each.si_timerid == *timer)) signals |= signal_bit(each.si_signo);
  }
  return signals;
}

}  // namespace

bool would_block(std::int64_t result) { return is_restart_code(result) || result == -EINTR; }

bool Tracee::attach(pid_t process) {
  constexpr long options = PTRACE_O_TRACESECCOMP | PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK |
                           PTRACE_O_TRACEVFORK | PTRACE_O_TRACEEXEC | PTRACE_O_TRACEEXIT | PTRACE_O_EXITKILL;
  return ptrace(PTRACE_SEIZE, process, nullptr, options) == 0;
}

pid_t Tracee::child() const {
  unsigned long child = 0;
  ptrace(PTRACE_GETEVENTMSG, id_, nullptr, &child);
  return static_cast<pid_t>(child);
}

SyscallRequest Tracee::request() const {
  const user_regs_struct& r = registers_;
  return {static_cast<int>(r.orig_rax), {r.rdi, r.rsi, r.rdx, r.r10, r.r8, r.r9}};
}

const user_regs_struct& Tracee::load_registers() {
  ptrace(PTRACE_GETREGS, id_, nullptr, &registers_);
  has_other_registers_ = false;
  return registers_;
}

void Tracee::store_registers(const user_regs_struct& registers) {
  ptrace(PTRACE_SETREGS, id_, nullptr, &registers);
  has_other_registers_ = true;
}

void Tracee::resume(int signal) {
  ptrace(PTRACE_CONT, id_, nullptr, long{signal});
  stop_ = Stop::running;
}

void Tracee::resume_to_boundary(int signal) {
  ptrace(PTRACE_SYSCALL, id_, nullptr, long{signal});
  stop_ = Stop::running;
}

void Tracee::resume_for_one_instruction(int signal) {
  ptrace(PTRACE_SINGLESTEP, id_, nullptr, long{signal});
  stop_ = Stop::running;
}

void Tracee::step() {
  resume_for_one_instruction(0);
  wait_forever();
  if (stop_ == Stop::signal && signal_ == SIGTRAP) stop_ = Stop::paused;
}

void Tracee::request_pause() const { ptrace(PTRACE_INTERRUPT, id_, nullptr, nullptr); }

void Tracee::note(int status) {
  signal_ = 0;
  if (!WIFSTOPPED(status)) {
    exit_status_ = status;
    stop_ = Stop::exiting;
    return;
  }
  switch (status >> 16) {
    case PTRACE_EVENT_SECCOMP:
      stop_ = Stop::call;
      break;
    case PTRACE_EVENT_CLONE:
    case PTRACE_EVENT_FORK:
      stop_ = Stop::cloned;
      break;
    case PTRACE_EVENT_VFORK:
      stop_ = Stop::vforked;
      break;
    case PTRACE_EVENT_EXEC:
      stop_ = Stop::executed;
      break;
    case PTRACE_EVENT_EXIT:
      stop_ = Stop::exiting;
      break;
    case PTRACE_EVENT_STOP:
      stop_ = WSTOPSIG(status) == SIGTRAP ? Stop::paused : Stop::group_stop;
      break;
    default:
      stop_ = WSTOPSIG(status) == boundary_signal ? Stop::call_boundary : Stop::signal;
      if (stop_ == Stop::signal) signal_ = WSTOPSIG(status);
  }
}

bool Tracee::wait_for(int options) {
  int status = exit_status_;  // stands if the thread has been reaped already
  const pid_t found = waitpid(id_, &status, options | __WALL);
  if (found == 0 || (found < 0 && errno == EINTR)) return false;
  note(status);
  return true;
}

bool Tracee::wait() { return wait_for(0); }

void Tracee::wait_forever() {
  while (!wait()) {
  }
}

bool Tracee::poll() { return wait_for(WNOHANG); }

int Tracee::reap() {
  for (;;) {
    resume();
    int status = 0;
    const pid_t found = waitpid(id_, &status, __WALL);
    if (found < 0 && errno != EINTR) break;
    if (found > 0 && !WIFSTOPPED(status)) {
      exit_status_ = status;
      break;
    }
  }
  stop_ = Stop::exiting;
  return exit_status_;
}

bool Tracee::is_leaving_call() const {
  __ptrace_syscall_info info{};
  ptrace(PTRACE_GET_SYSCALL_INFO, id_, sizeof info, &info);
  return info.op == PTRACE_SYSCALL_INFO_EXIT;
}

void Tracee::enter_call(std::uint64_t instruction) {
  if (stop_ == Stop::call || stop_ == Stop::exiting) return;
  const std::uint64_t mask = blocked_signals();
  block_signals(~std::uint64_t{0});
  user_regs_struct entry = registers_;
  entry.rip = instruction;
  entry.rax = SYS_times;  // any call that the filter always intercepts; it is replaced at the stop
  entry.orig_rax = no_call;
  store_registers(entry);
  bool missed_stop_signal = false;  // SIGSTOP cannot be blocked
  do {
    resume();
    wait_forever();
    missed_stop_signal = missed_stop_signal || signal_ == SIGSTOP;
  } while (stop_ != Stop::call && stop_ != Stop::exiting);
  block_signals(mask);
  if (missed_stop_signal) syscall(SYS_tkill, id_, SIGSTOP);
}

std::int64_t Tracee::run_call(const SyscallRequest& request, bool may_block) {
  if (stop_ == Stop::exiting) return -ESRCH;
  user_regs_struct r = registers_;
  r.orig_rax = static_cast<unsigned>(request.number);
  r.rdi = request.arguments[0];
  r.rsi = request.arguments[1];
  r.rdx = request.arguments[2];
  r.r10 = request.arguments[3];
  r.r8 = request.arguments[4];
  r.r9 = request.arguments[5];
  store_registers(r);
  // A pause that is requested now stays pending during the call, where it counts as a signal. The stop at the exit of
  // the call then cancels it.
  if (!may_block) request_pause();
  resume_to_boundary();
  wait_forever();
  if (stop_ != Stop::call_boundary) return -ESRCH;
  ptrace(PTRACE_GETREGS, id_, nullptr, &r);
  return static_cast<std::int64_t>(r.rax);
}

std::int64_t Tracee::execute(const SyscallRequest& request) {
  enter_call(registers_.rip - syscall_instruction_size);
  return run_call(request, true);
}

std::int64_t Tracee::execute_without_blocking(const SyscallRequest& request) {
  enter_call(registers_.rip - syscall_instruction_size);
  return run_call(request, false);
}

std::int64_t Tracee::inject(std::uint64_t instruction, const SyscallRequest& request) {
  load_registers();
  enter_call(instruction);
  const std::int64_t result = run_call(request, true);
  store_registers(registers_);
  return result;
}

void Tracee::set_result(std::int64_t result) {
  // The kernel restarts the call whose number is in orig_rax, but at the entry only an invalid number skips the call.
  if (is_restart_code(result) && stop_ == Stop::call) execute({SYS_getpid});
  user_regs_struct done = registers_;
  done.rax = static_cast<std::uint64_t>(result);
  if (!is_restart_code(result)) done.orig_rax = no_call;
  store_registers(done);
}

void Tracee::pass_to_kernel() {
  enter_call(registers_.rip - syscall_instruction_size);
  if (has_other_registers_) store_registers(registers_);
}

void Tracee::join_group_stop(bool is_in_call) {
  if (is_in_call) set_result(0);
  resume();
  wait_forever();
}

std::uint64_t Tracee::blocked_signals() const {
  std::uint64_t mask = 0;
  ptrace(PTRACE_GETSIGMASK, id_, sizeof mask, &mask);
  return mask;
}

void Tracee::block_signals(std::uint64_t mask) const { ptrace(PTRACE_SETSIGMASK, id_, sizeof mask, &mask); }

std::uint64_t Tracee::own_signals() const { return queued_signals(id_, 0); }

std::uint64_t Tracee::shared_signals() const { return queued_signals(id_, PTRACE_PEEKSIGINFO_SHARED); }

bool Tracee::has_signal_of_timer(int timer, bool is_shared) const {
  return queued_signals(id_, is_shared ? unsigned{PTRACE_PEEKSIGINFO_SHARED} : 0U, timer) != 0;
}

bool Tracee::is_fault() const {
  siginfo_t info{};
  return (signal_ == SIGSEGV || signal_ == SIGBUS || signal_ == SIGILL || signal_ == SIGFPE || signal_ == SIGTRAP) &&
         ptrace(PTRACE_GETSIGINFO, id_, nullptr, &info) == 0 && info.si_code > 0;
}

bool Tracee::is_protection_fault() const {
  siginfo_t info{};
  return signal_ == SIGSEGV && ptrace(PTRACE_GETSIGINFO, id_, nullptr, &info) == 0 && info.si_code == SI_KERNEL;
}

bool Tracee::is_breakpoint_trap() const {
  siginfo_t info{};
  return signal_ == SIGTRAP && ptrace(PTRACE_GETSIGINFO, id_, nullptr, &info) == 0 && info.si_code == SI_KERNEL;
}

}  // namespace orrery::programs
