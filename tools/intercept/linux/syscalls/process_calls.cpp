// System calls that create, replace, end and wait for threads and processes. Most of the work follows at the ptrace
// stops that they cause: see scheduler/lifecycle.hpp.
#include <algorithm>
#include <cerrno>

#include <linux/sched.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/lifecycle.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {

/// clone, fork and vfork.
Answer sys_clone(Kernel& kernel, Thread& thread) {
  const std::uint64_t flags = thread.number() == SYS_clone ? thread.argument(0) : 0;
  constexpr std::uint64_t new_namespaces =
      CLONE_NEWNS | CLONE_NEWPID | CLONE_NEWNET | CLONE_NEWIPC | CLONE_NEWUSER | CLONE_NEWUTS | CLONE_NEWCGROUP;
  if ((flags & new_namespaces) != 0) return kernel.unsupported(thread, "clone(CLONE_NEW*)", EPERM);
  if ((flags & CLONE_UNTRACED) != 0) return kernel.refuse(thread, "clone(CLONE_UNTRACED)", EPERM);
  if (((flags & CLONE_FILES) != 0) != ((flags & CLONE_THREAD) != 0))  // descriptors are cached by process
    return kernel.unsupported(thread, "clone(CLONE_FILES without CLONE_THREAD, or the reverse)", EINVAL);
  const auto is_of_user = [&](const auto& each) { return each->credentials.user.real == thread.credentials.user.real; };
  const auto threads_of_user = static_cast<rlim_t>(std::ranges::count_if(kernel.processes.threads(), is_of_user));
  if (threads_of_user >= thread.process->limits[RLIMIT_NPROC].rlim_cur && !thread.credentials.has_capabilities())
    return fails(EAGAIN);
  return kernel.processes.threads().size() >= kernel.sandbox.limits().threads ? fails(EAGAIN) : by_kernel();
}

Answer sys_execve(Kernel&, Thread&) { return by_kernel(); }

Answer sys_exit(Kernel& kernel, Thread& thread) {
  if (thread.process->threads.size() > 1) exit_thread(kernel, thread);
  return by_kernel();
}

/// wait4 and waitid.
Answer sys_wait(Kernel&, Thread& thread) {
  const bool is_wait4 = thread.number() == SYS_wait4;
  const std::uint64_t usage_at = thread.argument(is_wait4 ? 3 : 4);
  if ((thread.argument(is_wait4 ? 2 : 3) & WNOHANG) != 0 && usage_at == 0) return by_kernel();
  const std::int64_t result = thread.tracee.execute_without_blocking(thread.call.request);
  if (would_block(result)) return thread.block({.resource = Resource::children});
  if (result >= 0) thread.memory().put(usage_at, rusage{});
  return returns(result);
}

Answer sys_set_tid_address(Kernel&, Thread& thread) {
  thread.clear_on_exit = thread.argument(0);
  return by_kernel();
}

/// getpid and getppid. They are intercepted because they are the only system calls of some loops that wait for a
/// thread.
Answer sys_getpid(Kernel& kernel, Thread& thread) {
  constexpr std::uint32_t free_calls = 256;
  const std::int64_t id = thread.number() == SYS_getpid ? thread.process->own_id : thread.execute();
  return returns(id, kernel.scheduler.count_poll(thread, free_calls));
}

Answer sys_sched_yield(Kernel& kernel, Thread& thread) { return returns(0, kernel.scheduler.count_poll(thread, 0)); }

/// Only the operations that the simulator must know of, or that would undo the interception, are intercepted.
Answer sys_prctl(Kernel& kernel, Thread& thread) {
  switch (thread.int_argument(0)) {
    case PR_SET_PDEATHSIG:
      thread.process->has_parent_death_signal = true;
      return by_kernel();
    case PR_GET_DUMPABLE:
      return returns(thread.process->is_dumpable ? 1 : 0);
    case PR_SET_DUMPABLE:  // without root, the simulator could not reach a process that is really not dumpable
      if (thread.argument(1) > 1) return fails(EINVAL);
      thread.process->is_dumpable = thread.argument(1) == 1;
      return returns(0);
    case PR_SET_TSC:
      return kernel.refuse(thread, "prctl(PR_SET_TSC)", EINVAL);
    default:
      return kernel.refuse(thread, "prctl(PR_SET_SECCOMP)", EINVAL);
  }
}

}  // namespace orrery::programs
