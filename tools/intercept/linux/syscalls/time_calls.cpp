// System calls that read a clock or sleep. CPU time is the simulated time that the scheduler has charged.
#include <cerrno>

#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/times.h>
#include <sys/timex.h>

#include "tools/intercept/linux/proc/machine_model.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/syscalls/clock_ids.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

Answer after_clock_read(Kernel& kernel, Thread& thread, std::int64_t result = 0) {
  return returns(result, kernel.scheduler.count_clock_read(thread));
}

std::optional<Duration> read_clock(const Kernel& kernel, const Thread& thread, clockid_t id) {
  const std::optional<ClockKind> kind = kind_of_clock(id);
  const pid_t owner_id = id < 0 ? ~(id >> 3) : 0;
  const Thread* const owner = owner_id == 0 ? &thread : kernel.processes.find(owner_id);
  if (!kind || owner == nullptr) return std::nullopt;
  if (kind == ClockKind::monotonic) return kernel.clock.now;
  if (kind == ClockKind::time_of_day) return kernel.clock.wall();
  return kind == ClockKind::thread_cpu ? owner->cpu_time : owner->process->cpu_time;
}

Duration sleep_length(const Thread& thread, Duration asked) {
  TracedProcess& process = *thread.process;
  return process.is_go && thread.number() == SYS_nanosleep ? process.go_monitor.sleep_length(thread, asked) : asked;
}

}  // namespace

Answer sys_clock_gettime(Kernel& kernel, Thread& thread) {
  const std::optional<Duration> time = read_clock(kernel, thread, thread.int_argument(0));
  if (!time) return fails(EINVAL);
  return thread.memory().put(thread.argument(1), to_timespec(*time)) ? after_clock_read(kernel, thread) : fails(EFAULT);
}

Answer sys_gettimeofday(Kernel& kernel, Thread& thread) {
  thread.memory().put(thread.argument(0), to_timeval(kernel.clock.wall()));
  thread.memory().put(thread.argument(1), std::uint64_t{0});  // the time zone: UTC
  return after_clock_read(kernel, thread);
}

Answer sys_time(Kernel& kernel, Thread& thread) {
  const std::int64_t seconds = to_timespec(kernel.clock.wall()).tv_sec;
  thread.memory().put(thread.argument(0), seconds);
  // Programs call this for every line they log. Only one that does nothing else for long is waiting.
  return returns(seconds, kernel.scheduler.count_poll(thread, 256));
}

Answer sys_times(Kernel& kernel, Thread& thread) {
  constexpr Duration clock_tick = Duration(nanoseconds_per_second / machine_model::clock_ticks_per_second);
  thread.memory().put(thread.argument(0), tms{thread.process->cpu_time / clock_tick, 0, 0, 0});
  return returns(kernel.clock.now / clock_tick);
}

Answer sys_getrusage(Kernel&, Thread& thread) {
  const int whose = thread.int_argument(0);
  if (whose != RUSAGE_SELF && whose != RUSAGE_THREAD && whose != RUSAGE_CHILDREN) return fails(EINVAL);
  rusage usage{};
  if (whose != RUSAGE_CHILDREN)
    usage.ru_utime = to_timeval(whose == RUSAGE_SELF ? thread.process->cpu_time : thread.cpu_time);
  usage.ru_maxrss = machine_model::resident_bytes / 1024;
  return thread.memory().put(thread.argument(1), usage) ? returns(0) : fails(EFAULT);
}

/// nanosleep and clock_nanosleep.
Answer sys_nanosleep(Kernel& kernel, Thread& thread) {
  const bool has_clock = thread.number() == SYS_clock_nanosleep;
  const bool is_absolute = has_clock && (thread.argument(1) & TIMER_ABSTIME) != 0;
  if (!thread.call.deadline) {
    const std::optional<ClockKind> kind = has_clock ? kind_of_clock(thread.int_argument(0)) : ClockKind::monotonic;
    const std::optional<timespec> asked = thread.memory().get<timespec>(thread.argument(has_clock ? 2 : 0));
    if (!asked) return fails(EFAULT);
    if (!is_valid(*asked) || (kind != ClockKind::monotonic && kind != ClockKind::time_of_day)) return fails(EINVAL);
    thread.call.deadline = is_absolute ? Deadline{to_duration(*asked), kind == ClockKind::time_of_day}
                                       : kernel.clock.after(sleep_length(thread, to_duration(*asked)));
    if (kernel.clock.has_passed(*thread.call.deadline)) return returns(0, kernel.scheduler.count_poll(thread, 0));
  }
  if (kernel.clock.has_passed(*thread.call.deadline)) return returns(0);
  return thread.block({.on_signal = Wait::OnSignal::fail,
                       .deadline = *thread.call.deadline,
                       .time_left_at = is_absolute ? 0 : thread.argument(has_clock ? 3 : 1)});
}

/// adjtimex and clock_adjtime. The clock appears synchronized, and only the scenario can change it.
Answer sys_adjtimex(Kernel& kernel, Thread& thread) {
  const std::uint64_t address = thread.argument(thread.number() == SYS_adjtimex ? 0 : 1);
  const std::optional<timex> asked = thread.memory().get<timex>(address);
  if (!asked) return fails(EFAULT);
  if (asked->modes != 0 && asked->modes != ADJ_OFFSET_SS_READ) return kernel.refuse(thread, "adjtimex", EPERM);
  timex state{};
  state.time = to_timeval(kernel.clock.wall());
  state.precision = 1;
  state.tick = 1'000'000 / machine_model::clock_ticks_per_second;
  thread.memory().put(address, state);
  return returns(TIME_OK);
}

}  // namespace orrery::programs
