// poll(), select() and epoll. The simulator computes their results itself, because the host kernel cannot see whether a
// simulated file is ready.
#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstddef>
#include <vector>

#include <poll.h>
#include <sys/epoll.h>
#include <sys/syscall.h>

#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

constexpr std::uint32_t descriptors_max = 16'384;  // RLIMIT_NOFILE

/// The timeout of a call, or the errno for an invalid one.
struct PollTimeout {
  Duration limit = forever;
  int error = 0;
};

PollTimeout timeout_in_milliseconds(int milliseconds) {
  return {milliseconds < 0 ? forever : Duration(std::chrono::milliseconds(milliseconds))};
}

PollTimeout timeout_at(const Thread& thread, std::uint64_t address) {
  if (address == 0) return {};
  std::optional<timespec> time = thread.memory().get<timespec>(address);
  if (!time) return {forever, EFAULT};
  if (thread.number() == SYS_select && time->tv_sec >= 0 && time->tv_nsec >= 0)
    return {to_duration(timeval{time->tv_sec, time->tv_nsec})};
  return is_valid(*time) ? PollTimeout{to_duration(*time)} : PollTimeout{forever, EINVAL};
}

/// Ends a call that has found nothing, or blocks the thread. `mask_at`: its signal mask, or 0.
Answer wait_for_any(Kernel& kernel, Thread& thread, Duration timeout, std::vector<Wait::Watch> files,
                    std::uint64_t mask_at) {
  if (timeout == Duration(0)) return returns(0, kernel.scheduler.count_poll(thread, free_empty_polls));
  const Deadline deadline = thread.deadline_after(kernel.clock, timeout);
  if (kernel.clock.has_passed(deadline)) return returns(0);
  return thread.block(
      {.on_signal = Wait::OnSignal::fail, .deadline = deadline, .files = std::move(files), .signal_mask_at = mask_at});
}

/// select(), pselect6() and ppoll() update their timeout.
void store_time_left(const Kernel& kernel, const Thread& thread, std::uint64_t address) {
  if (address == 0 || !thread.call.deadline || thread.call.deadline->at == forever) return;
  const Duration left = std::max(thread.call.deadline->at - kernel.clock.now, Duration(0));
  if (thread.number() == SYS_select)
    thread.memory().put(address, to_timeval(left));
  else
    thread.memory().put(address, to_timespec(left));
}

/// One of the three sets of select().
struct SelectSet {
  std::uint64_t address = 0;
  std::uint32_t events = 0;
  std::vector<std::uint64_t> asked{};
  std::vector<std::uint64_t> ready{};
};

}  // namespace

Answer sys_poll(Kernel& kernel, Thread& thread) {
  const bool is_ppoll = thread.number() == SYS_ppoll;
  const PollTimeout timeout =
      is_ppoll ? timeout_at(thread, thread.argument(2)) : timeout_in_milliseconds(thread.int_argument(2));
  const auto count = static_cast<std::uint32_t>(thread.argument(1));
  if (timeout.error != 0 || count > descriptors_max) return fails(timeout.error != 0 ? timeout.error : EINVAL);
  std::vector<pollfd> asked(count);
  if (!thread.memory().read(thread.argument(0), asked.data(), count * sizeof(pollfd))) return fails(EFAULT);

  std::vector<Wait::Watch> files;
  std::int64_t ready = 0;
  bool has_changed = false;
  for (pollfd& each : asked) {
    std::uint32_t found = 0;
    if (std::shared_ptr<File> file = each.fd < 0 ? nullptr : kernel.files.find(kernel, thread, each.fd)) {
      const std::uint32_t wanted = static_cast<std::uint16_t>(each.events);
      found = file->events(kernel, thread) & (wanted | POLLERR | POLLHUP);
      files.push_back({std::move(file), wanted});
    } else if (each.fd >= 0) {
      found = POLLNVAL;
    }
    has_changed = std::exchange(each.revents, static_cast<short>(found)) != static_cast<short>(found) || has_changed;
    ready += found != 0 ? 1 : 0;
  }
  if (has_changed) thread.memory().write(thread.argument(0), asked.data(), count * sizeof(pollfd));
  if (is_ppoll) store_time_left(kernel, thread, thread.argument(2));
  return ready > 0 ? returns(ready)
                   : wait_for_any(kernel, thread, thread.call.deadline ? forever : timeout.limit, std::move(files),
                                  is_ppoll ? thread.argument(3) : 0);
}

Answer sys_select(Kernel& kernel, Thread& thread) {
  const Memory& memory = thread.memory();
  const PollTimeout timeout = timeout_at(thread, thread.argument(4));
  if (timeout.error != 0 || thread.int_argument(0) < 0) return fails(timeout.error != 0 ? timeout.error : EINVAL);
  const std::uint32_t count = std::min(static_cast<std::uint32_t>(thread.argument(0)), descriptors_max);
  const std::size_t words = (count + 63) / 64;
  std::array sets{SelectSet{thread.argument(1), POLLIN | POLLHUP | POLLERR},
                  SelectSet{thread.argument(2), POLLOUT | POLLERR}, SelectSet{thread.argument(3), POLLPRI}};

  std::vector<Wait::Watch> files;
  std::int64_t ready = 0;
  for (SelectSet& set : sets) {
    if (set.address == 0) continue;
    set.asked.resize(words);
    set.ready.resize(words);
    if (!memory.read(set.address, set.asked.data(), words * sizeof(std::uint64_t))) return fails(EFAULT);
    for (std::uint32_t number = 0; number < count; ++number) {
      const std::uint64_t bit = std::uint64_t{1} << number % 64;
      if ((set.asked[number / 64] & bit) == 0) continue;
      std::shared_ptr<File> file = kernel.files.find(kernel, thread, static_cast<int>(number));
      if (!file) return fails(EBADF);
      const std::uint32_t found = file->events(kernel, thread);
      if ((found & set.events) != 0) {
        set.ready[number / 64] |= bit;
        ++ready;
      } else if ((found & (POLLHUP | POLLERR)) == 0) {  // which this set ignores, but which would end every wait
        files.push_back({std::move(file), set.events});
      }
    }
  }
  store_time_left(kernel, thread, thread.argument(4));
  const std::uint64_t mask_at =
      thread.number() == SYS_pselect6 ? memory.get<std::uint64_t>(thread.argument(5)).value_or(0) : 0;
  const Answer answer = ready > 0 ? returns(ready)
                                  : wait_for_any(kernel, thread, thread.call.deadline ? forever : timeout.limit,
                                                 std::move(files), mask_at);
  if (answer.kind == Answer::Kind::result)
    for (const SelectSet& set : sets)
      memory.write(set.address, set.ready.data(), set.ready.size() * sizeof(std::uint64_t));
  return answer;
}

Answer sys_epoll_ctl(Kernel& kernel, Thread& thread) {
  const int operation = thread.int_argument(1);
  const int number = thread.int_argument(2);
  const std::optional<epoll_event> event =
      operation == EPOLL_CTL_DEL ? epoll_event{} : thread.memory().get<epoll_event>(thread.argument(3));
  const std::shared_ptr<File> instance = kernel.files.find(kernel, thread, thread.int_argument(0));
  const std::shared_ptr<File> file = kernel.files.find(kernel, thread, number);
  Epoll* const epoll = instance ? instance->as<Epoll>() : nullptr;
  if (!event || epoll == nullptr || !file) return by_kernel();  // which fails it
  const bool is_hosts =
      operation == EPOLL_CTL_ADD ? file->suits_host_epoll(event->events) : file->as<HostFile>() != nullptr;
  if (is_hosts && !epoll->watches(number, *file)) return by_kernel();
  return fails(epoll->control(operation, number, *file, *event));
}

Answer sys_epoll_wait(Kernel& kernel, Thread& thread) {
  const PollTimeout timeout = thread.number() == SYS_epoll_pwait2 ? timeout_at(thread, thread.argument(3))
                                                                  : timeout_in_milliseconds(thread.int_argument(3));
  if (timeout.error != 0) return fails(timeout.error);
  std::shared_ptr<File> instance = kernel.files.find(kernel, thread, thread.int_argument(0));
  if (!instance) return fails(EBADF);
  Epoll* const epoll = instance->as<Epoll>();
  if (epoll == nullptr || thread.int_argument(2) <= 0) return fails(EINVAL);
  const std::vector<epoll_event> ready =
      epoll->take_events(kernel, thread, static_cast<std::uint32_t>(thread.argument(2)));
  if (ready.empty())
    return wait_for_any(kernel, thread, thread.process->go_monitor.poll_timeout(thread, timeout.limit),
                        {{std::move(instance), POLLIN}}, thread.number() == SYS_epoll_wait ? 0 : thread.argument(4));
  return thread.memory().write(thread.argument(1), ready.data(), ready.size() * sizeof(epoll_event))
             ? returns(std::ssize(ready))
             : fails(EFAULT);
}

}  // namespace orrery::programs
