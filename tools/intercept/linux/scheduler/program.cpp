// The simulator counts a node's time from its last start, and programs count it from the boot of the node's kernel.
#include "tools/intercept/linux/scheduler/program.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/intercept/linux/io/host_limits.hpp"
#include "tools/intercept/linux/scheduler/lifecycle.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/linux/syscalls/table.hpp"

namespace orrery::programs {
namespace {

/// Whether the thread waits for something that another thread of the node is expected to provide.
bool waits_for_thread(const Thread& thread) {
  const Wait& wait = thread.wait;
  return thread.state == Thread::State::spinning || thread.state == Thread::State::asleep ||
         (thread.state == Thread::State::blocked &&
          (wait.futex.address != 0 || !wait.files.empty() ||
           (wait.resource != Resource::none && wait.resource != Resource::children)));
}

/// Whether the thread waits for the network, for input or for the disk.
bool waits_for_outside(const Thread& thread) {
  const Wait& wait = thread.wait;
  if (thread.state != Thread::State::blocked) return false;
  return (thread.is_in_call && wait.on_signal == Wait::OnSignal::ignore) ||
         std::ranges::any_of(wait.files, [](const Wait::Watch& each) { return each.file->has_outside_input(); });
}

}  // namespace

std::string wait_of(const Thread& thread) {
  if (thread.process->is_stopped) return "is stopped by a signal";
  if (thread.paused_by) return "is paused by a fault";
  if (thread.state == Thread::State::runnable) return "is runnable";
  if (thread.state == Thread::State::zombie) return "has exited";
  if (thread.state == Thread::State::spinning)
    return "spins at " + code_location(thread.process->id, thread.tracee.registers().rip);
  if (thread.tracee.stop() == Tracee::Stop::vforked) return "waits for its vfork() child";
  const std::string_view call = syscall_numbered(thread.tracee.request().number).name;
  if (thread.state == Thread::State::blocked && thread.wait.futex.address != 0)
    return fmt::format("waits for the futex at {:#x}", thread.wait.futex.address);
  if (thread.state == Thread::State::blocked && thread.wait.files.size() == 1)
    return fmt::format("waits in {} for {}", call, thread.wait.files.front().file->description());
  if (thread.state == Thread::State::blocked && thread.wait.resource == Resource::file_locks)
    return fmt::format("waits in {} for a lock on descriptor {}", call, thread.int_argument(0));
  return fmt::format("waits in {}", call);
}

Program::Program(Surroundings surroundings, Duration uptime, Sandbox& sandbox, NodeDisk& disk,
                 std::optional<Network::Orphans> orphans)
    : kernel_(std::move(surroundings), sandbox, disk), uptime_at_start_(uptime) {
  kernel_.clock.now += uptime;
  kernel_.network.start(uptime, std::move(orphans));
  if (kernel_.surroundings.runs_command) start_main_process(kernel_);
}

Program::~Program() {
  kernel_.processes.kill_all();
  kernel_.sandbox.reap_orphans();
}

void Program::kill() {
  kernel_.processes.kill_all();
  kernel_.files.expect_close();
  kernel_.files.release_closed();
}

void Program::resume_thread(std::uint64_t key) {
  for (const std::unique_ptr<Thread>& thread : kernel_.processes.threads())
    if (thread->paused_by == key) thread->paused_by.reset();
}

bool Program::has_paused_thread() const {
  return std::ranges::any_of(kernel_.processes.threads(), [](const auto& each) { return each->paused_by.has_value(); });
}

void Program::set_time_of_day(Monotonic now, Wall wall) {
  kernel_.clock.wall_offset = wall.time_since_epoch() - now.time_since_epoch() - uptime_at_start_;
}

Wall Program::time_of_day(Monotonic now) const {
  return Wall(now.time_since_epoch() + uptime_at_start_ + kernel_.clock.wall_offset);
}

bool Program::is_finished() const {
  return kernel_.exit_code && kernel_.processes.threads().empty() && !kernel_.commands.has_requests();
}

void Program::run(Monotonic now, Wall wall, Picker& random) {
  if (is_finished() || kernel_.streams.log().has_event()) return;
  kernel_.random = &random;
  kernel_.scheduler.advance_to(now.time_since_epoch() + uptime_at_start_);
  if (!std::exchange(has_run_, true))  // the constructor, which created the main process, did not know the time
    for (const std::unique_ptr<Thread>& thread : kernel_.processes.threads()) thread->started = kernel_.clock.now;
  set_time_of_day(now, wall);
  if (kernel_.streams.feed_input()) ++kernel_.host_changes;
  kernel_.commands.serve_requests();
  if (signal_to_send_ != 0) signal_main_command(kernel_, std::exchange(signal_to_send_, 0));
  const std::uint64_t host_changes = kernel_.host_changes;
  kernel_.scheduler.run_turn(random);
  kernel_.random = nullptr;
  if (kernel_.host_changes != host_changes) require_host_space(kernel_.sandbox.places().home.kept);
  if (kernel_.exit_code && !is_at_event()) kernel_.streams.end();
}

Monotonic Program::next_time() const {
  if (is_finished()) return Monotonic::max();
  const bool is_due = kernel_.scheduler.is_suspended() || signal_to_send_ != 0 || kernel_.commands.has_requests() ||
                      kernel_.streams.can_feed_input();
  const Duration next = is_due ? kernel_.clock.now : kernel_.scheduler.next_time();
  constexpr Duration horizon = std::chrono::years(50);  // `sleep infinity` must not overflow the simulator's clock
  return next > horizon ? Monotonic::max() : Monotonic(next - uptime_at_start_);
}

bool Program::is_waiting_for_input() const {
  return std::ranges::any_of(kernel_.processes.threads(), [](const auto& each) { return !each->wait.files.empty(); });
}

std::string Program::deadlock() const {
  const auto& threads = kernel_.processes.threads();
  if (kernel_.exit_code || kernel_.commands.has_requests() || has_paused_thread() ||
      std::ranges::any_of(threads, [](const auto& each) { return waits_for_outside(*each); }) ||
      kernel_.scheduler.next_time() != forever ||
      std::ranges::none_of(threads, [](const auto& each) { return waits_for_thread(*each); }))
    return {};
  std::vector<std::string> waits;
  waits.reserve(threads.size());
  for (const std::unique_ptr<Thread>& thread : threads)
    waits.push_back(fmt::format("thread {} ({}) {}", thread->own_id, name_of_thread(thread->id()), wait_of(*thread)));
  return fmt::format("{}", fmt::join(waits, "; "));
}

}  // namespace orrery::programs
