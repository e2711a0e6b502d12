// The kernel queues even ignored signals for a traced process. They interrupt a call too, which then restarts with its
// deadline and progress intact, so the program notices nothing.
#include "tools/intercept/linux/scheduler/signal_delivery.hpp"

#include <algorithm>

#include <sys/syscall.h>
#include <unistd.h>

#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

/// The signals that a thread takes now: those it does not block, and those it waits for.
std::uint64_t wanted_signals(const Thread& thread) {
  const Wait& wait = thread.wait;
  const bool is_blocked = thread.state == Thread::State::blocked;
  if (thread.state == Thread::State::zombie || thread.state == Thread::State::asleep ||
      (is_blocked && wait.on_signal == Wait::OnSignal::ignore))
    return 0;
  const std::optional<std::uint64_t> during_call = thread.memory().get<std::uint64_t>(wait.signal_mask_at);
  return ~(during_call ? *during_call : thread.tracee.blocked_signals()) | signal_bit(SIGSTOP) |
         (is_blocked ? wait.awaited_signals : 0);
}

void choose_for_signal(Kernel& kernel, Thread& thread) {
  if (thread.state != Thread::State::runnable) kernel.scheduler.wake(thread);
  thread.has_priority = true;
}

std::uint64_t handled_signals(const Thread& thread) { return ProcStatus(thread.id()).signals("SigCgt"); }

}  // namespace

Thread* route_process_signals(Kernel& kernel, TracedProcess& process) {
  const auto traced =
      std::ranges::find_if(process.threads, [](const Thread* each) { return each->state != Thread::State::asleep; });
  if (traced == process.threads.end()) return nullptr;
  std::uint64_t signals = (*traced)->tracee.shared_signals();
  if (signals == 0) return nullptr;
  if ((signals & signal_bit(SIGCONT)) != 0) process.is_stopped = false;
  Thread* chosen = nullptr;
  for (Thread* const thread : process.threads) {  // Linux prefers the main thread
    thread->may_have_signals = true;
    const std::uint64_t taken = signals == 0 ? 0 : signals & wanted_signals(*thread);
    if (taken == 0) continue;
    signals &= ~taken;
    choose_for_signal(kernel, *thread);
    chosen = thread;
  }
  return chosen;
}

Thread* route_thread_signals(Kernel& kernel, Thread& thread) {
  thread.may_have_signals = true;
  const std::uint64_t signals = thread.tracee.own_signals();
  if ((signals & signal_bit(SIGCONT)) != 0) thread.process->is_stopped = false;
  if ((signals & wanted_signals(thread)) == 0) return nullptr;
  choose_for_signal(kernel, thread);
  return &thread;
}

void route_pending_signals(Kernel& kernel) {
  for (const std::unique_ptr<TracedProcess>& process : kernel.processes.processes())
    route_process_signals(kernel, *process);
}

void send_signal(Kernel& kernel, TracedProcess& process, Thread* thread, const siginfo_t& info) {
  if (thread == nullptr) {
    syscall(SYS_rt_sigqueueinfo, process.id, info.si_signo, &info);
    route_process_signals(kernel, process);
  } else {
    syscall(SYS_rt_tgsigqueueinfo, process.id, thread->id(), info.si_signo, &info);
    route_thread_signals(kernel, *thread);
  }
}

std::uint64_t pending_signals(Thread& thread) {
  if (!thread.may_have_signals) return 0;
  const std::uint64_t signals = thread.tracee.own_signals() | thread.tracee.shared_signals();
  thread.may_have_signals = signals != 0;
  return signals;
}

std::optional<std::int64_t> interrupt_wait(Kernel& kernel, Thread& thread) {
  const Wait& wait = thread.wait;
  if (wait.on_signal == Wait::OnSignal::ignore) return std::nullopt;
  std::uint64_t signals = pending_signals(thread);
  if (signals != 0) signals &= wanted_signals(thread);
  if (signals == 0) return std::nullopt;

  if (thread.call.progress > 0 && (signals & handled_signals(thread)) != 0) return thread.call.progress;
  if (wait.time_left_at != 0) {
    const Duration left = std::max(kernel.clock.due(wait.deadline) - kernel.clock.now, Duration(0));
    thread.memory().put(wait.time_left_at, to_timespec(left));
  }
  // Only the kernel can put a mask in force until the handler returns. With the signal pending, this does not block.
  if (wait.signal_mask_at != 0) thread.tracee.execute({SYS_rt_sigsuspend, {wait.signal_mask_at, sizeof signals}});
  thread.is_restarting = true;
  if (wait.on_signal == Wait::OnSignal::always_restart) return restart_always;
  return wait.on_signal == Wait::OnSignal::restart ? restart_if_sa_restart : restart_if_no_handler;
}

void before_signal(Kernel& kernel, Thread& thread) {
  const int signal = thread.tracee.signal();
  if (thread.is_restarting && (handled_signals(thread) & signal_bit(signal)) != 0) thread.is_restarting = false;
  if (signal != SIGCONT) return;
  kernel.scheduler.wake_all(Resource::children);  // the parent has been notified by now
  route_pending_signals(kernel);
}

}  // namespace orrery::programs
