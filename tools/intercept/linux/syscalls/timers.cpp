// Timers on CPU time need no event of their own: a process that uses CPU time is running anyway.
#include "tools/intercept/linux/syscalls/timers.hpp"

#include <algorithm>
#include <cerrno>
#include <climits>

#include <poll.h>

#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/signal_delivery.hpp"

namespace orrery::programs {

itimerspec Countdown::setting(const Clock& clock) const {
  if (next.at == forever) return {};
  return {to_timespec(interval),
          to_timespec(std::max<Duration>(clock.due(next) - clock.now, std::chrono::microseconds(1)))};
}

void Countdown::set(const Clock& clock, const itimerspec& setting, bool is_absolute, bool is_time_of_day) {
  const Duration first = to_duration(setting.it_value);
  interval = to_duration(setting.it_interval);
  next = first == Duration(0) ? Deadline{} : is_absolute ? Deadline{first, is_time_of_day} : clock.after(first);
}

std::uint64_t Countdown::take_expirations(const Clock& clock) {
  if (!clock.has_passed(next)) return 0;
  const bool repeats = interval > Duration(0) && interval < forever / 2;
  const std::int64_t count = repeats ? (clock.now - clock.due(next)) / interval + 1 : 1;
  next.at = repeats ? next.at + interval * count : forever;
  return static_cast<std::uint64_t>(count);
}

void TimerFile::set(const Clock& clock, const itimerspec& setting, bool is_absolute) {
  expirations_ = 0;
  countdown_.set(clock, setting, is_absolute, is_time_of_day_);
  update(clock);
}

void TimerFile::update(const Clock& clock) {
  const std::uint64_t count = countdown_.take_expirations(clock);
  expirations_ += count;
  if (count > 0) ++input_edges;
}

std::uint32_t TimerFile::events(Kernel&, Thread&) { return expirations_ > 0 ? POLLIN : 0; }

Answer TimerFile::read(Kernel& kernel, Thread& thread, const Transfer& transfer) {
  if (transfer.is_socket_call || transfer.size() < sizeof expirations_)
    return fails(transfer.is_socket_call ? ENOTSOCK : EINVAL);
  update(kernel.clock);
  if (expirations_ == 0) return is_nonblocking ? fails(EAGAIN) : wait_for(kernel, thread, POLLIN);
  return transfer.scatter(thread.memory(), 0, bytes_of(std::exchange(expirations_, 0))) ? returns(sizeof expirations_)
                                                                                        : fails(EFAULT);
}

Answer TimerFile::write(Kernel&, Thread&, const Transfer& transfer) {
  return fails(transfer.is_socket_call ? ENOTSOCK : EINVAL);
}

SignalTimer* Timers::find(const TracedProcess& process, int id) {
  const auto found = std::ranges::find_if(
      signal_timers_, [&](const SignalTimer& each) { return each.process == &process && each.id == id; });
  return found == signal_timers_.end() ? nullptr : &*found;
}

int Timers::free_id(const TracedProcess& process) const {
  int id = 0;
  for (const SignalTimer& each : signal_timers_)
    if (each.process == &process) id = std::max(id, each.id + 1);
  return id;
}

void Timers::remove(const TracedProcess& process, int id) {
  std::erase_if(signal_timers_, [&](const SignalTimer& each) { return each.process == &process && each.id == id; });
}

void Timers::forget_posix_timers(const TracedProcess& process) {
  std::erase_if(signal_timers_, [&](const SignalTimer& each) { return each.process == &process && each.id >= 0; });
}

void Timers::forget_all(const TracedProcess& process) {
  std::erase_if(signal_timers_, [&](const SignalTimer& each) { return each.process == &process; });
}

Duration Timers::next_time(const Clock& clock) const {
  Duration next = forever;
  for (const std::weak_ptr<TimerFile>& each : files_)
    if (const std::shared_ptr<TimerFile> file = each.lock()) next = std::min(next, clock.due(file->countdown().next));
  for (const SignalTimer& timer : signal_timers_)
    if (!timer.counts_cpu_time) next = std::min(next, clock.due(timer.countdown.next));
  return next;
}

void Timers::fire(Kernel& kernel) {
  std::erase_if(files_, [](const std::weak_ptr<TimerFile>& each) { return each.expired(); });
  for (const std::weak_ptr<TimerFile>& each : files_) each.lock()->update(kernel.clock);
  for (SignalTimer& timer : signal_timers_) {
    const std::uint64_t count = timer.countdown.take_expirations(timer.clock(kernel.clock));
    Thread* const thread = timer.thread == 0 ? nullptr : kernel.processes.find(timer.thread);
    if (count == 0 || timer.signal.si_signo == 0 || (timer.thread != 0 && thread == nullptr)) continue;
    const Tracee& receiver = (thread != nullptr ? thread : timer.process->threads.front())->tracee;
    if (timer.id >= 0 && receiver.has_signal_of_timer(timer.id, thread == nullptr)) {  // a timer queues at most one
      timer.overruns =
          static_cast<int>(std::min<std::uint64_t>(count + static_cast<std::uint64_t>(timer.overruns), INT_MAX));
      continue;
    }
    timer.overruns = timer.signal.si_overrun = static_cast<int>(std::min<std::uint64_t>(count - 1, INT_MAX));
    send_signal(kernel, *timer.process, thread, timer.signal);
  }
}

}  // namespace orrery::programs
