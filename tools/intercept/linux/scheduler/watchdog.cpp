// Patience is measured in the thread's CPU time, which a busy machine does not lengthen.
#include "tools/intercept/linux/scheduler/watchdog.hpp"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <fstream>
#include <sstream>
#include <string>

#include <fmt/format.h>
#include <sched.h>
#include <unistd.h>

#include "algorithms/process/ensure.hpp"
#include "sim/plan/simulator_limit.hpp"
#include "tools/intercept/linux/sandbox/elf_symbols.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/linux/scheduler/spin.hpp"

namespace orrery::programs {
namespace {

constexpr Duration tick = std::chrono::milliseconds(3);
constexpr std::chrono::seconds computing_max{20};
constexpr std::int64_t ticks_max = 10 * computing_max / tick;  // for a thread in uninterruptible sleep

// Looking for a spin loop single-steps the thread, which is slow. The searches become longer and rarer, so they cost a
// thread that is really computing only a few percent.
constexpr Duration first_search_after = std::chrono::milliseconds(2);
constexpr std::uint32_t first_search_steps = 32;
constexpr std::uint32_t search_steps_max = 32'768;
constexpr std::uint32_t search_growth = 4;

/// One timer serves all nodes. With one each, the ticks would cost more the more nodes there are.
struct SharedTicker {
  pid_t thread = 0;
  int users = 0;
  timer_t timer{};
};
thread_local SharedTicker shared_ticker;

int tick_signal() { return SIGRTMIN + 4; }

void mask_ticks(int how) {
  sigset_t ticks{};
  sigemptyset(&ticks);
  sigaddset(&ticks, tick_signal());
  pthread_sigmask(how, &ticks, nullptr);
}

extern "C" void on_watchdog_tick(int) {}

Duration real_cpu_time(pid_t process) {
  clockid_t clock{};
  timespec used{};
  return clock_getcpuclockid(process, &clock) == 0 && clock_gettime(clock, &used) == 0 ? to_duration(used) : Duration{};
}

/// Restarts the call in which a paused thread slept, so that it stops again when the call returns instead of running
/// beside another thread. Returns false if the thread was not in such a call after all.
bool sleep_again(Thread& thread) {
  Tracee& tracee = thread.tracee;
  user_regs_struct registers = tracee.load_registers();
  const auto result = static_cast<std::int64_t>(registers.rax);
  if (static_cast<std::int64_t>(registers.orig_rax) < 0 || !would_block(result)) return false;
  if (result == -EINTR) {
    registers.rax = static_cast<std::uint64_t>(restart_if_no_handler);
    tracee.store_registers(registers);
  }
  do tracee.resume_to_boundary();
  while (!Watchdog::is_still_asleep(thread) &&
         (tracee.stop() == Tracee::Stop::call ||
          (tracee.stop() == Tracee::Stop::call_boundary && !tracee.is_leaving_call())));
  return tracee.stop() == Tracee::Stop::running;
}

/// `runtime.gcDrain (etcd+0x2a3f1)`, or only the address if the file has no symbol for it.
std::string function_location(pid_t process, std::uint64_t address) {
  const std::string location = code_location(process, address);
  const std::optional<Mapping> mapping = mapping_at(process, address);
  if (!mapping || !mapping->path.starts_with('/')) return location + " (generated code)";
  std::ostringstream contents;
  contents << std::ifstream(fmt::format("/proc/{}/root{}", process, mapping->path), std::ios::binary).rdbuf();
  const std::string_view name = function_at(contents.view(), address - mapping->begin + mapping->offset);
  return name.empty() ? location : fmt::format("{} ({})", name, location);
}

[[noreturn]] void give_up(const Kernel& kernel, Thread& thread, const std::string& what) {
  sim::throw_simulator_limit(
      fmt::format("{}: thread {} ({}) {}", kernel.surroundings.name, thread.own_id, name_of_thread(thread.id()), what));
}

}  // namespace

Watchdog::Armed::Armed(const Watchdog&) { mask_ticks(SIG_UNBLOCK); }

Watchdog::Armed::~Armed() { mask_ticks(SIG_BLOCK); }

Watchdog::Watchdog() {
  mask_ticks(SIG_BLOCK);
  if (shared_ticker.thread != gettid()) shared_ticker = {gettid()};  // fork() does not copy timers
  if (shared_ticker.users++ > 0) {
    timer_ = shared_ticker.timer;
    return;
  }
  struct sigaction action {};
  action.sa_handler = on_watchdog_tick;  // without SA_RESTART
  sigaction(tick_signal(), &action, nullptr);
  sigevent event{};
  event.sigev_notify = SIGEV_THREAD_ID;
  event.sigev_signo = tick_signal();
  event._sigev_un._tid = gettid();
  ENSURE(timer_create(CLOCK_MONOTONIC, &event, &timer_) == 0);
  const itimerspec period{to_timespec(tick), to_timespec(tick)};
  timer_settime(timer_, 0, &period, nullptr);
  shared_ticker.timer = timer_;
}

Watchdog::~Watchdog() {
  if (shared_ticker.thread == gettid() && --shared_ticker.users == 0) timer_delete(timer_);
}

bool Watchdog::is_still_asleep(Thread& thread) {
  // A thread that was woken is runnable at once, so this does not depend on timing.
  for (; !thread.tracee.poll(); sched_yield())
    if (state_of(thread.id()) == 'S') return true;
  return false;
}

Watchdog::Outcome Watchdog::supervise(const Kernel& kernel, Thread& thread) const {
  Tracee& tracee = thread.tracee;
  if (tracee.wait()) return Outcome::stopped;  // most ticks hit a thread that is about to stop
  const Duration began = real_cpu_time(thread.process->id);
  Duration next_search = first_search_after;
  std::uint32_t steps = first_search_steps;
  for (std::int64_t ticks = 0; ticks < ticks_max; ++ticks) {
    if (tracee.wait()) return Outcome::stopped;
    const char state = state_of(thread.id());
    if (state == 'Z') return Outcome::killed;
    const bool sleeps = state == 'S';
    const Duration used = real_cpu_time(thread.process->id) - began;
    if (!sleeps && used < next_search) continue;
    if (tracee.poll()) return Outcome::stopped;  // or the pause would stay pending, and could cut its next call short
    tracee.request_pause();
    tracee.wait_forever();
    if (tracee.stop() != Tracee::Stop::paused) return Outcome::stopped;
    if (sleeps) return sleep_again(thread) ? Outcome::asleep : Outcome::stopped;
    if (stop_in_spin_loop(thread, steps)) return Outcome::spinning;
    if (tracee.stop() != Tracee::Stop::paused) return Outcome::stopped;
    if (used >= computing_max)
      give_up(kernel, thread,
              fmt::format("has run for {} s without a system call, now in {}. The program may be correct: a loop "
                          "whose state does not repeat cannot be preempted, even if it waits for another thread",
                          computing_max.count(), function_location(thread.process->id, tracee.load_registers().rip)));
    next_search = std::min<Duration>(used * search_growth, computing_max);
    steps = std::min(steps * search_growth, search_steps_max);
    if (kernel.log.is_on())
      tracee.resume_to_boundary();
    else
      tracee.resume();
  }
  give_up(kernel, thread, "is stuck in the kernel");
}

}  // namespace orrery::programs
