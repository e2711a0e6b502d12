// System calls that describe the machine or supply randomness. Every node has one processor, so that runtimes do not
// spin in the hope that another processor releases a lock.
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <string_view>

#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

#include "tools/intercept/linux/proc/machine_model.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

template <class Value>
Answer store_result(const Thread& thread, std::uint64_t address, const Value& value) {
  return thread.memory().put(address, value) ? returns(0) : fails(EFAULT);
}

/// Asks the kernel, which also knows the init process and zombies.
bool exists(Thread& caller, pid_t own_id) {
  return caller.tracee.execute({SYS_getpgid, {static_cast<unsigned>(own_id)}}) != -ESRCH;
}

/// The thread that getpriority() or setpriority() is about. A process group or a user stands for the caller.
Thread* priority_target(Kernel& kernel, Thread& thread) {
  const bool is_other = thread.int_argument(0) == PRIO_PROCESS && thread.int_argument(1) != 0;
  return is_other ? kernel.processes.find(thread.int_argument(1)) : &thread;
}

}  // namespace

Answer sys_getrandom(Kernel& kernel, Thread& thread) {
  constexpr std::uint64_t size_max = (std::uint64_t{32} << 20U) - 1;
  const std::string bytes = kernel.random_bytes(*thread.process, std::min(thread.argument(1), size_max));
  return thread.memory().write(thread.argument(0), bytes.data(), bytes.size()) ? returns(std::ssize(bytes))
                                                                               : fails(EFAULT);
}

Answer sys_getcpu(Kernel&, Thread& thread) {
  thread.memory().put(thread.argument(0), std::uint32_t{0});
  thread.memory().put(thread.argument(1), std::uint32_t{0});
  return returns(0);
}

Answer sys_sched_getaffinity(Kernel&, Thread& thread) {
  constexpr std::uint64_t processors = 1;
  if (thread.argument(1) < sizeof processors) return fails(EINVAL);
  if (thread.int_argument(0) != 0 && !exists(thread, thread.int_argument(0))) return fails(ESRCH);
  return thread.memory().put(thread.argument(2), processors) ? returns(sizeof processors) : fails(EFAULT);
}

Answer sys_sysinfo(Kernel& kernel, Thread& thread) {
  struct sysinfo info {};
  info.uptime = to_timespec(kernel.clock.now).tv_sec;
  info.totalram = machine_model::memory_bytes;
  info.freeram = machine_model::free_memory_bytes;
  info.procs = static_cast<std::uint16_t>(kernel.processes.threads().size());
  info.mem_unit = 1;
  return store_result(thread, thread.argument(0), info);
}

Answer sys_uname(Kernel& kernel, Thread& thread) {
  utsname names{};
  const auto set = [](auto& field, std::string_view text) {
    std::memcpy(field, text.data(), std::min(text.size(), sizeof field - 1));
  };
  set(names.sysname, "Linux");
  set(names.nodename, kernel.surroundings.host_name);
  set(names.release, machine_model::kernel_release);
  set(names.version, machine_model::kernel_version);
  set(names.machine, "x86_64");
  set(names.domainname, "(none)");
  return store_result(thread, thread.argument(0), names);
}

/// Nice values read back, but have no influence on the schedule.
Answer sys_getpriority(Kernel& kernel, Thread& thread) {
  const Thread* const target = priority_target(kernel, thread);
  if (target == nullptr && !exists(thread, thread.int_argument(1))) return fails(ESRCH);
  return returns(20 - (target == nullptr ? 0 : target->nice));
}

Answer sys_setpriority(Kernel& kernel, Thread& thread) {
  Thread* const target = priority_target(kernel, thread);
  if (target == nullptr) return fails(ESRCH);
  target->nice = std::clamp(thread.int_argument(2), PRIO_MIN, PRIO_MAX - 1);
  return returns(0);
}

/// The resolution of the coarse clocks depends on how the host's kernel was configured.
Answer sys_clock_getres(Kernel&, Thread& thread) {
  const bool is_coarse =
      thread.int_argument(0) == CLOCK_REALTIME_COARSE || thread.int_argument(0) == CLOCK_MONOTONIC_COARSE;
  const std::int64_t result = thread.execute();
  if (result == 0)
    thread.memory().put(thread.argument(1), to_timespec(is_coarse ? machine_model::timer_tick : Duration(1)));
  return returns(result);
}

Answer sys_sched_rr_get_interval(Kernel&, Thread& thread) {
  return store_result(thread, thread.argument(1), to_timespec(machine_model::timer_tick));
}

/// For requests about scheduling, which is the simulator's business.
Answer sys_succeed(Kernel&, Thread&) { return returns(0); }

/// For calls that the C library tries in every program, and does without. They fail without a note. rseq() would reveal
/// the host's processor and its preemptions, and clone3() adds nothing to clone() that a node may use.
Answer sys_absent(Kernel&, Thread&) { return fails(ENOSYS); }

}  // namespace orrery::programs
