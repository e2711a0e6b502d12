// System calls that create, set and read timers.
#include <array>
#include <cerrno>

#include <sys/syscall.h>
#include <sys/timerfd.h>

#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/syscalls/clock_ids.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

/// For timerfd_settime() and timer_settime(): reads the new setting and stores the old one. Returns 0 or an errno.
int exchange_setting(const Thread& thread, const itimerspec& old, itimerspec& wanted) {
  if (!thread.memory().read(thread.argument(2), &wanted, sizeof wanted)) return EFAULT;
  if (!is_valid(wanted.it_value) || !is_valid(wanted.it_interval)) return EINVAL;
  thread.memory().put(thread.argument(3), old);
  return 0;
}

/// `which`: ITIMER_REAL, ITIMER_VIRTUAL or ITIMER_PROF.
SignalTimer& interval_timer(Kernel& kernel, const Thread& thread, int which) {
  if (SignalTimer* const known = kernel.timers.find(*thread.process, -1 - which)) return *known;
  SignalTimer& timer =
      kernel.timers.add({.process = thread.process, .id = -1 - which, .counts_cpu_time = which != ITIMER_REAL});
  timer.signal.si_signo = std::array{SIGALRM, SIGVTALRM, SIGPROF}.at(static_cast<std::size_t>(which));
  timer.signal.si_code = SI_TIMER;
  timer.signal.si_timerid = timer.id;
  return timer;
}

}  // namespace

Answer sys_timerfd_create(Kernel& kernel, Thread& thread) {
  const std::optional<ClockKind> kind = kind_of_clock(thread.int_argument(0));
  const int flags = thread.int_argument(1);
  if ((kind != ClockKind::monotonic && kind != ClockKind::time_of_day) || (flags & ~(TFD_NONBLOCK | TFD_CLOEXEC)) != 0)
    return fails(EINVAL);
  const auto file = std::make_shared<TimerFile>(kind == ClockKind::time_of_day);
  kernel.timers.add(file);
  return returns(kernel.files.install(thread, file, flags));
}

/// timerfd_settime and timerfd_gettime.
Answer sys_timerfd_time(Kernel& kernel, Thread& thread) {
  const std::shared_ptr<File> file = kernel.files.find(kernel, thread, thread.int_argument(0));
  auto* const timer = file ? file->as<TimerFile>() : nullptr;
  if (timer == nullptr) return fails(file ? EINVAL : EBADF);
  timer->update(kernel.clock);
  const itimerspec old = timer->countdown().setting(kernel.clock);
  if (thread.number() == SYS_timerfd_gettime)
    return thread.memory().put(thread.argument(1), old) ? returns(0) : fails(EFAULT);
  itimerspec wanted{};
  if (const int error = exchange_setting(thread, old, wanted)) return fails(error);
  timer->set(kernel.clock, wanted, (thread.argument(1) & TFD_TIMER_ABSTIME) != 0);
  return returns(0);
}

Answer sys_timer_create(Kernel& kernel, Thread& thread) {
  const std::optional<ClockKind> kind = kind_of_clock(thread.int_argument(0));
  const std::optional<sigevent> event = thread.memory().get<sigevent>(thread.argument(1));
  const bool is_silent = event && event->sigev_notify == SIGEV_NONE;
  if (!kind || (event && !is_silent && (event->sigev_signo <= 0 || event->sigev_signo >= NSIG))) return fails(EINVAL);
  if (kernel.timers.is_full()) return fails(EAGAIN);
  SignalTimer timer{thread.process, kernel.timers.free_id(*thread.process), kind == ClockKind::time_of_day,
                    kind == ClockKind::process_cpu || kind == ClockKind::thread_cpu};
  timer.signal.si_signo = is_silent ? 0 : event ? event->sigev_signo : SIGALRM;
  timer.signal.si_code = SI_TIMER;
  timer.signal.si_timerid = timer.id;
  timer.signal.si_value = event ? event->sigev_value : sigval{timer.id};
  if (event && event->sigev_notify == SIGEV_THREAD_ID) timer.thread = event->_sigev_un._tid;
  if (!thread.memory().put(thread.argument(2), timer.id)) return fails(EFAULT);
  kernel.timers.add(timer);
  return returns(0);
}

/// timer_settime, timer_gettime, timer_getoverrun and timer_delete.
Answer sys_timer_control(Kernel& kernel, Thread& thread) {
  const int id = thread.int_argument(0);
  SignalTimer* const timer = id < 0 ? nullptr : kernel.timers.find(*thread.process, id);
  if (timer == nullptr) return fails(EINVAL);
  const Clock clock = timer->clock(kernel.clock);
  const itimerspec old = timer->countdown.setting(clock);
  if (thread.number() == SYS_timer_getoverrun) return returns(timer->overruns);
  if (thread.number() == SYS_timer_gettime)
    return thread.memory().put(thread.argument(1), old) ? returns(0) : fails(EFAULT);
  if (thread.number() == SYS_timer_delete) {
    kernel.timers.remove(*thread.process, id);
    return returns(0);
  }
  itimerspec wanted{};
  if (const int error = exchange_setting(thread, old, wanted)) return fails(error);
  timer->countdown.set(clock, wanted, (thread.argument(1) & TIMER_ABSTIME) != 0, timer->is_time_of_day);
  return returns(0);
}

/// setitimer and getitimer.
Answer sys_itimer(Kernel& kernel, Thread& thread) {
  const int which = thread.int_argument(0);
  if (which < ITIMER_REAL || which > ITIMER_PROF) return fails(EINVAL);
  SignalTimer& timer = interval_timer(kernel, thread, which);
  const Clock clock = timer.clock(kernel.clock);
  const itimerspec old = timer.countdown.setting(clock);
  const bool sets = thread.number() == SYS_setitimer;
  if (sets) {
    const itimerval value = thread.memory().get<itimerval>(thread.argument(1)).value_or(itimerval{});
    const auto precise = [](const timeval& time) {
      return timespec{time.tv_sec, std::clamp(time.tv_usec, -1L, 1'000'000L) * 1000};
    };
    const itimerspec wanted{precise(value.it_interval), precise(value.it_value)};
    if (!is_valid(wanted.it_value) || !is_valid(wanted.it_interval)) return fails(EINVAL);
    timer.countdown.set(clock, wanted, false, false);
  }
  thread.memory().put(thread.argument(sets ? 2 : 1),
                      itimerval{to_timeval(to_duration(old.it_interval)), to_timeval(to_duration(old.it_value))});
  return returns(0);
}

Answer sys_alarm(Kernel& kernel, Thread& thread) {
  Countdown& countdown = interval_timer(kernel, thread, ITIMER_REAL).countdown;
  const timespec left = countdown.setting(kernel.clock).it_value;
  countdown.set(kernel.clock, {{}, {static_cast<unsigned>(thread.argument(0)), 0}}, false, false);
  const bool rounds_up = left.tv_nsec >= nanoseconds_per_second / 2 || (left.tv_sec == 0 && left.tv_nsec > 0);
  return returns(left.tv_sec + (rounds_up ? 1 : 0));
}

}  // namespace orrery::programs
