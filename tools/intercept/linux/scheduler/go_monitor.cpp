// Follows sysmon(), retake() and netpoll() in Go's src/runtime. A call that is not recognized as one of the runtime's
// own waits counts as work, so an unknown version of Go is only slower.
#include "tools/intercept/linux/scheduler/go_monitor.hpp"

#include <algorithm>
#include <chrono>
#include <string_view>
#include <utility>

#include <sys/syscall.h>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {
namespace {

constexpr Duration monitor_first_sleep = std::chrono::microseconds(20);
constexpr Duration monitor_period = std::chrono::milliseconds(1);
constexpr Duration monitor_oversleep_max = std::chrono::seconds(1);  // it also starts periodic garbage collections

/// runtime.usleep() names the call itself, unlike the wrappers that a program can use.
bool is_in_go_usleep(const Thread& thread) {
  using namespace std::string_view_literals;
  constexpr std::string_view code = "\xb8\x23\0\0\0\x0f\x05"sv;  // mov eax, SYS_nanosleep; syscall
  return thread.memory().bytes(thread.tracee.registers().rip - code.size(), code.size()) == code;
}

}  // namespace

Duration GoMonitor::sleep_length(const Thread& thread, Duration asked) {
  if (thread_ == 0 && asked == monitor_first_sleep && is_in_go_usleep(thread)) {
    thread_ = thread.id();
    code_at_ = thread.tracee.registers().rip;
  }
  // It has to see the same system call twice before it acts.
  if (thread.id() == thread_ && std::exchange(has_overslept_, false)) return asked;
  if (thread.id() == thread_ && thread.repeats == 0) busy_since_.reset();  // it has just acted, or was parked
  // Polling every 20 microseconds is slowed down, as on a kernel without high-resolution timers.
  return thread.repeats > 0 && asked > Duration(0) ? std::max(asked, monitor_period) : asked;
}

std::uint64_t GoMonitor::distance_from_runtime(const Thread& thread) const {
  const std::uint64_t at = thread.tracee.registers().rip;
  return std::max(at, code_at_) - std::min(at, code_at_);
}

bool GoMonitor::is_in_netpoll(const Thread& thread) const {
  constexpr std::uint64_t runtime_bytes = 1 << 20;
  constexpr std::uint64_t netpoll_events = 128;
  return thread_ != 0 && thread.number() == SYS_epoll_pwait && thread.argument(2) == netpoll_events &&
         distance_from_runtime(thread) <= runtime_bytes;
}

Duration GoMonitor::poll_timeout(const Thread& thread, Duration asked) const {
  const bool is_long = asked >= std::chrono::milliseconds(10) && asked != forever;
  return is_long && is_in_netpoll(thread) ? asked + std::chrono::milliseconds(1) : asked;
}

bool GoMonitor::may_hold_processor(const Thread& thread) const {
  constexpr std::uint64_t assembly_bytes = 4096;
  if (thread.state != Thread::State::blocked) return thread.state != Thread::State::zombie;
  if (thread.order < parked_order_) return false;
  return thread.number() == SYS_futex ? distance_from_runtime(thread) > assembly_bytes : !is_in_netpoll(thread);
}

void GoMonitor::reschedule(const TracedProcess& process, Duration now) {
  if (thread_ == 0) return;
  const auto found = std::ranges::find(process.threads, thread_, &Thread::id);
  if (found == process.threads.end()) return;
  Thread& monitor = **found;
  const std::optional<Deadline>& asked = monitor.call.deadline;
  const bool is_waiting = monitor.state == Thread::State::blocked && asked && asked->at != forever;
  if (is_waiting && monitor.number() == SYS_futex) parked_order_ = monitor.order;
  const bool is_busy = std::ranges::any_of(
      process.threads, [&](const Thread* each) { return each != &monitor && may_hold_processor(*each); });
  busy_since_ = is_busy ? std::optional(busy_since_.value_or(now)) : std::nullopt;
  if (!is_waiting || monitor.number() != SYS_nanosleep) return;
  monitor.wait.deadline.at =
      busy_since_ ? std::max(asked->at, *busy_since_ + monitor_period) : asked->at + monitor_oversleep_max;
  has_overslept_ = monitor.wait.deadline.at > asked->at;
}

}  // namespace orrery::programs
