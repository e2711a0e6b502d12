// System calls that send signals or wait for them. The kernel sends; scheduler/signal_delivery.hpp wakes the receivers.
#include <cerrno>
#include <csignal>

#include <sys/syscall.h>

#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/lifecycle.hpp"
#include "tools/intercept/linux/scheduler/signal_delivery.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

/// The sender must not run before a receiver in its own process, or it would take the signal itself.
Answer after_signaling(Kernel& kernel, Thread& sender, const Thread* receiver) {
  if (receiver == &sender) sender.has_priority = false;
  if (receiver == nullptr || receiver == &sender) return returns(0);
  return returns(0, receiver->process == sender.process ? Answer::Then::competes : kernel.scheduler.after_waking());
}

void end_killed_processes(Kernel& kernel) {
  for (const std::unique_ptr<TracedProcess>& process : kernel.processes.processes())
    if (was_killed(*process)) end_process(kernel, *process);
}

}  // namespace

/// kill, rt_sigqueueinfo and pidfd_send_signal.
Answer sys_kill(Kernel& kernel, Thread& thread) {
  const int signal = thread.int_argument(1);
  const bool names_process = thread.number() != SYS_pidfd_send_signal && thread.int_argument(0) > 0;
  const Thread* const target = names_process ? kernel.processes.find(thread.int_argument(0)) : nullptr;
  if (thread.number() == SYS_kill && thread.int_argument(0) == -1 && !kernel.sandbox.has(CLONE_NEWPID))
    return fails(EPERM);
  const std::int64_t result = thread.execute();
  if (signal == SIGKILL) end_killed_processes(kernel);
  if (result != 0 || signal == 0 || signal == SIGKILL) return returns(result);
  if (target != nullptr) return after_signaling(kernel, thread, route_process_signals(kernel, *target->process));
  route_pending_signals(kernel);
  return returns(0, Answer::Then::competes);
}

/// tkill, tgkill and rt_tgsigqueueinfo.
Answer sys_tkill(Kernel& kernel, Thread& thread) {
  const std::size_t first = thread.number() == SYS_tkill ? 0 : 1;
  const int signal = thread.int_argument(first + 1);
  Thread* const target = kernel.processes.find(thread.int_argument(first));
  const std::int64_t result = thread.execute();
  if (result != 0 || signal == 0 || target == nullptr) return returns(result);
  if (signal != SIGKILL) return after_signaling(kernel, thread, route_thread_signals(kernel, *target));
  if (!target->process->is_init()) end_process(kernel, *target->process);
  return returns(0);
}

/// Only for SIGSEGV, whose action the simulation of RDTSC may have to restore.
Answer sys_rt_sigaction(Kernel&, Thread& thread) {
  if (const auto action = thread.memory().get<std::array<std::uint64_t, 4>>(thread.argument(1)))
    thread.process->segv_action = action;
  return by_kernel();
}

/// rt_sigsuspend and pause.
Answer sys_sigsuspend(Kernel&, Thread& thread) {
  const std::uint64_t mask_at = thread.number() == SYS_pause ? 0 : thread.argument(0);
  if (thread.number() != SYS_pause && !thread.memory().get<std::uint64_t>(mask_at)) return fails(EFAULT);
  thread.may_have_signals = true;
  return thread.block({.on_signal = Wait::OnSignal::fail, .signal_mask_at = mask_at});
}

Answer sys_rt_sigtimedwait(Kernel& kernel, Thread& thread) {
  const std::optional<std::uint64_t> awaited = thread.memory().get<std::uint64_t>(thread.argument(0));
  const std::optional<timespec> timeout = thread.memory().get<timespec>(thread.argument(2));
  if (!awaited || (timeout && !is_valid(*timeout))) return fails(awaited ? EINVAL : EFAULT);
  thread.may_have_signals = true;  // the kernel raises some unnoticed, such as SIGPIPE
  if ((pending_signals(thread) & *awaited & ~signal_bit(SIGSTOP)) != 0) return by_kernel();
  const Deadline deadline = thread.deadline_after(kernel.clock, timeout ? to_duration(*timeout) : forever);
  if (kernel.clock.has_passed(deadline)) return fails(EAGAIN);
  return thread.block({.on_signal = Wait::OnSignal::fail, .deadline = deadline, .awaited_signals = *awaited});
}

Answer sys_signalfd(Kernel& kernel, Thread& thread) {
  const std::int64_t result = thread.execute();
  if (const std::shared_ptr<File> file =
          result < 0 ? nullptr : kernel.files.find(kernel, thread, static_cast<int>(result)))
    if (auto* const signals = file->as<SignalFile>()) signals->reload_mask();
  return returns(result);
}

}  // namespace orrery::programs
