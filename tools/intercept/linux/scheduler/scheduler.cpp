// The loop that runs a node's threads. The policy and its reasons are at the top of the header.
#include "tools/intercept/linux/scheduler/scheduler.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>

#include <poll.h>
#include <sys/syscall.h>

#include "algorithms/process/ensure.hpp"
#include "tools/intercept/linux/scheduler/instructions.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/lifecycle.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/linux/scheduler/signal_delivery.hpp"
#include "tools/intercept/linux/scheduler/spin.hpp"
#include "tools/intercept/linux/scheduler/syscall_buffer.hpp"
#include "tools/intercept/linux/syscalls/table.hpp"

namespace orrery::programs {
namespace {

constexpr Duration turn_length_max = std::chrono::milliseconds(1);
constexpr std::uint32_t timed_calls_per_tick = 10;
constexpr Duration timed_calls_time = std::chrono::microseconds(1);  // of that many
// A node that makes so many calls without ever being idle is in a busy loop. From then on every call takes about as
// much simulated time as it takes real time, so a loop that runs for some seconds does not take minutes.
constexpr std::uint64_t busy_calls_max = 50'000;
constexpr Duration busy_call_time = std::chrono::microseconds(10);
constexpr Duration time_slice = std::chrono::milliseconds(4);
constexpr std::uint32_t free_clock_reads = 8;

bool may_run(const Thread& thread) {
  return thread.state == Thread::State::runnable && !thread.process->is_stopped && !thread.paused_by;
}

bool has_ready_file(Kernel& kernel, Thread& thread) {
  return std::ranges::any_of(thread.wait.files, [&](const Wait::Watch& watch) {
    return (watch.file->events(kernel, thread) & (watch.events | POLLERR | POLLHUP)) != 0;
  });
}

bool is_call_on_log(Kernel& kernel, Thread& thread) {
  const std::shared_ptr<File> file = kernel.files.find(kernel, thread, thread.int_argument(0));
  return file && StandardStreams::is_log(*file);
}

/// Logging takes no time, so that an added log line shifts nothing.
bool call_takes_time(Kernel& kernel, Thread& thread) {
  const bool is_write = thread.number() == SYS_write || thread.number() == SYS_writev;
  if (!is_write) return syscall_numbered(thread.number()).takes_time;
  return !is_call_on_log(kernel, thread);
}

bool is_read_call(int call) {
  return call == SYS_read || call == SYS_readv || call == SYS_recvfrom || call == SYS_recvmsg;
}

/// Whether the call waits, closes a descriptor, or moves data other than to the log.
bool may_be_progress(Kernel& kernel, Thread& thread, const Answer& answer) {
  constexpr std::array transfers{SYS_write, SYS_writev, SYS_sendto, SYS_sendmsg, SYS_pread64, SYS_pwrite64};
  if (thread.number() == SYS_close || answer.kind == Answer::Kind::blocked) return true;
  if (!is_read_call(thread.number()) && std::ranges::count(transfers, thread.number()) == 0) return false;
  return (answer.kind == Answer::Kind::kernel || answer.value > 0) && !is_call_on_log(kernel, thread);
}

bool is_trap_of_debugger(const Kernel& kernel, Thread& thread) {
  Debugger* const debugger = kernel.processes.debugger;
  return debugger != nullptr && thread.tracee.signal() == SIGTRAP && debugger->take_trap(thread);
}

}  // namespace

void Scheduler::advance_to(Duration now) {
  if (now >= turn_end_) printer_ = 0;
  if (!is_suspended()) kernel_.clock.now = std::max(kernel_.clock.now, now);
}

void Scheduler::run_turn(Picker& random) {
  const Watchdog::Armed armed(watchdog_);
  Thread* thread = is_suspended() ? kernel_.processes.find_by_host_id(std::exchange(printer_, 0)) : nullptr;
  if (thread == nullptr || !may_run(*thread)) {
    begin_turn(random);
    thread = next_thread();
  }
  for (; thread != nullptr; thread = next_thread()) {
    run(*thread);
    kernel_.processes.remove_gone();
    if (is_suspended()) return;
  }
  end_turn();
}

bool Scheduler::trap_printer(Picker& random) {
  Thread* const thread = is_suspended() ? kernel_.processes.find_by_host_id(printer_) : nullptr;
  SyscallTraps* const traps = kernel_.surroundings.traps;
  if (thread == nullptr || traps == nullptr || !traps->catches_printer(kernel_, *thread, random)) return false;
  printer_ = 0;
  turn_end_ = kernel_.clock.now;
  wake_by_readiness();
  end_turn();
  return true;
}

void Scheduler::begin_turn(Picker& random) {
  turn_end_ = kernel_.clock.now + turn_length_max;
  order_.begin_turn(kernel_.clock.now, random);
  ++changes_;
  wake_by_time();
  wake_by_readiness();
}

void Scheduler::end_turn() {
  if (kernel_.clock.now < turn_end_) busy_calls_ = 0;
  for (const std::unique_ptr<TracedProcess>& process : kernel_.processes.processes())
    process->go_monitor.reschedule(*process, kernel_.clock.now);
}

Duration Scheduler::next_time() const {
  Duration next = std::min(kernel_.timers.next_time(kernel_.clock), kernel_.file_calls.next_time());
  for (const std::unique_ptr<Thread>& thread : kernel_.processes.threads()) {
    if (thread->process->is_stopped || thread->paused_by) continue;
    if (thread->state == Thread::State::blocked) next = std::min(next, kernel_.clock.due(thread->wait.deadline));
    if (thread->state == Thread::State::runnable) next = std::min(next, order_.not_before(*thread));
  }
  return std::max(next, kernel_.clock.now);
}

void Scheduler::wake(Thread& thread, std::optional<std::int64_t> result) {
  ENSURE(thread.state != Thread::State::gone);
  if (result) thread.call.answer = returns(*result);
  thread.wait.files.clear();
  requeue(thread, Answer::Then::competes);
}

void Scheduler::wake_all(Resource resource) {
  std::vector<Thread*> waiting;
  for (const std::unique_ptr<Thread>& thread : kernel_.processes.threads())
    if (thread->state == Thread::State::blocked && thread->wait.resource == resource) waiting.push_back(thread.get());
  std::ranges::sort(waiting, {}, &Thread::order);
  for (Thread* const thread : waiting) wake(*thread);
}

void Scheduler::requeue(Thread& thread, Answer::Then then) {
  thread.state = Thread::State::runnable;
  thread.has_yielded = then == Answer::Then::yields;
  thread.order = ++next_order_;
}

void Scheduler::charge(Thread& thread, Duration time) {
  kernel_.clock.now += time;
  thread.cpu_time += time;
  thread.process->cpu_time += time;
}

Answer::Then Scheduler::count_poll(Thread& thread, std::uint32_t free_polls) {
  const std::uint32_t polls = thread.idle_polls++;
  if (polls < free_polls) return Answer::Then::continues;
  charge(thread, std::chrono::microseconds(std::int64_t{1} << std::min((polls - free_polls) / 4, 8U)));
  return Answer::Then::yields;
}

Answer::Then Scheduler::count_clock_read(Thread& thread) {
  if (thread.idle_polls < free_clock_reads) return count_poll(thread, free_clock_reads);
  const std::uint32_t doublings = std::min((thread.idle_polls++ - free_clock_reads) / 2, 12U);
  charge(thread, std::min<Duration>(std::chrono::microseconds(std::int64_t{1} << doublings), time_slice));
  return Answer::Then::yields;
}

void Scheduler::wake_by_time() {
  kernel_.timers.fire(kernel_);
  for (const auto& [id, result] : kernel_.file_calls.finish_syncs(kernel_.clock.now))
    if (Thread* const thread = kernel_.processes.find_by_host_id(id)) wake(*thread, result);
  for (const std::unique_ptr<Thread>& thread : kernel_.processes.threads())
    if (thread->state == Thread::State::blocked && kernel_.clock.has_passed(thread->wait.deadline)) wake(*thread);
}

void Scheduler::wake_by_readiness() {
  for (const std::unique_ptr<Thread>& each : kernel_.processes.threads()) {
    Thread& thread = *each;
    if (thread.state == Thread::State::blocked) {
      if (thread.call.retried_at != changes_ && has_ready_file(kernel_, thread)) wake(thread);
    } else if (thread.state == Thread::State::spinning) {
      if (thread.spin_progress != progress_) requeue(thread, Answer::Then::yields);
    } else if (thread.state == Thread::State::asleep && !Watchdog::is_still_asleep(thread)) {
      ++kernel_.host_changes;
      wake(thread);
    }
  }
}

Thread* Scheduler::next_thread() {
  const auto collect = [this] {
    candidates_.clear();
    for (const std::unique_ptr<Thread>& thread : kernel_.processes.threads())
      if (may_run(*thread) && (thread->has_priority || order_.not_before(*thread) <= kernel_.clock.now))
        candidates_.push_back(thread.get());
  };
  collect();
  const bool is_turn_over = kernel_.clock.now >= turn_end_;
  if (is_turn_over || std::ranges::all_of(candidates_, &Thread::has_yielded)) {
    wake_by_readiness();
    collect();
  }
  if (is_turn_over || candidates_.empty()) return nullptr;
  const auto first = std::ranges::find_if(candidates_, &Thread::has_priority);
  return first != candidates_.end() ? *first : &order_.choose(candidates_);
}

void Scheduler::run(Thread& thread) {
  thread.has_priority = false;
  if (thread.spin_period != 0) {
    if (is_still_spinning(thread)) return preempt_spinner(thread);
    thread.spin_period = 0;
    ++progress_;
    ++changes_;
    if (!handle_stop(thread)) return;
  }
  ++progress_;
  while (kernel_.clock.now < turn_end_)
    if ((thread.is_in_call && !serve(thread)) || !advance(thread)) return;
  requeue(thread, Answer::Then::competes);
}

void Scheduler::preempt_spinner(Thread& thread) {
  thread.state = Thread::State::spinning;
  thread.spin_progress = progress_;
}

void Scheduler::begin_call(Thread& thread, const SyscallRequest& request) {
  const bool is_same = request.number == thread.number();
  thread.is_in_call = true;
  if (std::exchange(thread.is_restarting, false) && is_same) return;
  thread.repeats = is_same ? thread.repeats + 1 : 0;
  thread.timestamp_reads = 0;
  thread.call = {request};
  limit_cpuid_interception(thread);
  if (++busy_calls_ > busy_calls_max)
    charge(thread, busy_call_time);
  else if (call_takes_time(kernel_, thread) && ++timed_calls_ % timed_calls_per_tick == 0)
    charge(thread, timed_calls_time);
}

void Scheduler::slow_down_loop_at_eof(Thread& thread, Answer& answer) {
  if (busy_calls_ <= busy_calls_max || may_be_progress(kernel_, thread, answer)) thread.reads_at_eof = 0;
  if (!is_read_call(thread.number()) || answer.kind != Answer::Kind::result || answer.value != 0) return;
  ++thread.reads_at_eof;
  if (!thread.loops_at_eof()) return;
  charge(thread, time_slice);
  answer.then = Answer::Then::yields;
}

void Scheduler::offer_calls(Thread& thread) {
  const SyscallTraps* const traps = kernel_.surroundings.traps;
  const bool is_observed =
      kernel_.log.is_on() || kernel_.processes.debugger != nullptr || (traps != nullptr && !traps->is_empty());
  const Clock after_tick{kernel_.clock.now + timed_calls_time, kernel_.clock.wall_offset};
  if (is_observed || after_tick.now >= turn_end_ || busy_calls_ >= busy_calls_max ||
      thread.idle_polls >= free_empty_polls)
    return;
  const auto to_tick = static_cast<std::uint32_t>(timed_calls_per_tick - timed_calls_ % timed_calls_per_tick);
  const std::uint64_t calls = std::min({busy_calls_max - busy_calls_, calls_before_cpuid_limit(thread),
                                        std::uint64_t{free_empty_polls - thread.idle_polls}});
  thread.process->buffer->offer(kernel_, thread, {calls, to_tick + timed_calls_per_tick - 1, to_tick, after_tick});
}

void Scheduler::replay_buffered_calls(Thread& thread) {
  for (const auto& [request, result] : thread.process->buffer->take_calls()) {
    begin_call(thread, request);
    static_cast<void>(stop_at_trap(thread));  // there is none, but later ones depend on the calls so far
    const std::uint32_t polls = thread.idle_polls;
    Answer answer = handle_syscall(kernel_, thread);
    slow_down_loop_at_eof(thread, answer);
    ENSURE(answer.kind == Answer::Kind::result && answer.value == result && answer.then == Answer::Then::continues);
    if (thread.idle_polls == polls) thread.idle_polls = 0;
    thread.call.answer = answer;
    static_cast<void>(stop_at_trap(thread));
    thread.call.answer.reset();
    thread.is_in_call = false;
  }
}

bool Scheduler::stop_at_trap(Thread& thread) {
  SyscallTraps* const traps = kernel_.surroundings.traps;
  if (traps == nullptr || !traps->catches(kernel_, thread)) return false;
  requeue(thread, Answer::Then::competes);
  turn_end_ = kernel_.clock.now;
  return true;
}

bool Scheduler::stop_at_event(Thread& thread) {
  if (kernel_.streams.log().has_event()) printer_ = thread.id();
  return is_suspended();
}

bool Scheduler::serve(Thread& thread) {
  if (!thread.call.answer) {
    if (!thread.call.is_retry && stop_at_trap(thread)) return false;
    const std::uint32_t polls = thread.idle_polls;
    const std::uint64_t transferred = thread.call.progress;
    Answer answer = handle_syscall(kernel_, thread);
    if (answer.kind == Answer::Kind::blocked && thread.call.is_retry && thread.call.progress == transferred)
      thread.call.retried_at = changes_;
    else
      ++changes_;
    if (thread.state == Thread::State::gone || thread.state == Thread::State::zombie) return false;
    if (thread.tracee.stop() == Tracee::Stop::exiting) return handle_stop(thread);
    if (thread.tracee.stop() != Tracee::Stop::call) ++kernel_.host_changes;  // the handler has executed a call
    if (thread.idle_polls == polls) thread.idle_polls = 0;
    slow_down_loop_at_eof(thread, answer);
    thread.call.is_retry = true;
    if (answer.kind == Answer::Kind::blocked) {
      const std::optional<std::int64_t> interrupted = interrupt_wait(kernel_, thread);
      if (!interrupted) {
        thread.state = Thread::State::blocked;
        thread.order = ++next_order_;
        return false;
      }
      answer = returns(*interrupted);
    }
    thread.call.answer = answer;
    if (stop_at_event(thread)) return false;
    if (answer.then != Answer::Then::continues) {
      requeue(thread, answer.then);
      return false;
    }
  }
  if (stop_at_trap(thread)) return false;
  const Answer answer = *std::exchange(thread.call.answer, std::nullopt);
  thread.is_in_call = false;
  thread.wait.files.clear();
  thread.wait.signal_mask_at = 0;
  if (answer.kind == Answer::Kind::kernel) {
    ++kernel_.host_changes;
    thread.tracee.pass_to_kernel();
    if (is_exec_with_threads(thread)) return handle_stop(exec_with_threads(kernel_, thread));
  } else {
    kernel_.log.record(kernel_, thread, thread.call.request, answer.value);
    if (!is_restart_code(answer.value)) thread.process->buffer->learn_from(kernel_, thread);
    thread.tracee.set_result(answer.value);
    if (!is_restart_code(answer.value)) offer_calls(thread);
  }
  return true;
}

Watchdog::Outcome Scheduler::execute(Thread& thread) {
  Tracee& tracee = thread.tracee;
  const int signal = tracee.stop() == Tracee::Stop::signal ? tracee.signal() : 0;
  if (const Debugger* const debugger = kernel_.processes.debugger; debugger != nullptr && debugger->is_stepping(thread))
    tracee.resume_for_one_instruction(signal);
  else if (kernel_.log.is_on())
    tracee.resume_to_boundary(signal);
  else
    tracee.resume(signal);
  return tracee.wait() ? Watchdog::Outcome::stopped : watchdog_.supervise(kernel_, thread);
}

bool Scheduler::advance(Thread& thread) {
  ++changes_;
  thread.process->vdso.publish(thread.memory(), kernel_.clock);
  Watchdog::Outcome outcome = execute(thread);
  while (outcome == Watchdog::Outcome::stopped && is_trap_of_debugger(kernel_, thread)) {
    thread.tracee.discard_signal();
    outcome = execute(thread);
  }
  replay_buffered_calls(thread);
  kernel_.files.release_closed();
  if (outcome == Watchdog::Outcome::stopped) return handle_stop(thread);
  if (outcome == Watchdog::Outcome::spinning)
    preempt_spinner(thread);
  else if (outcome == Watchdog::Outcome::killed)
    end_process(kernel_, *thread.process);
  else
    thread.state = Thread::State::asleep;
  return false;
}

bool Scheduler::handle_stop(Thread& thread) {
  switch (thread.tracee.stop()) {
    case Tracee::Stop::call:
      thread.tracee.load_registers();
      begin_call(thread, thread.tracee.request());
      return true;
    case Tracee::Stop::call_boundary:
      kernel_.log.record_boundary(kernel_, thread);
      return true;
    case Tracee::Stop::paused:
      return true;
    case Tracee::Stop::signal:
      if (thread.process->buffer->recover_from_fault(thread)) return true;
      if (const std::optional<Answer::Then> then = emulate_instruction(kernel_, thread)) {
        if (*then != Answer::Then::continues) requeue(thread, *then);
        return *then == Answer::Then::continues;
      }
      if (kernel_.processes.debugger != nullptr) kernel_.processes.debugger->on_signal(thread);
      if (end_init_on_fault(kernel_, thread)) return false;
      before_signal(kernel_, thread);
      return true;
    case Tracee::Stop::group_stop:
      requeue(thread, Answer::Then::competes);
      stop_process(kernel_, thread);
      return false;
    case Tracee::Stop::cloned:
    case Tracee::Stop::vforked:
      requeue(thread, Answer::Then::competes);
      wake(add_child(kernel_, thread));
      return false;
    case Tracee::Stop::executed:
      kernel_.log.record(kernel_, thread, thread.call.request, 0);
      after_exec(kernel_, thread);
      return true;
    case Tracee::Stop::exiting:
      end_process(kernel_, *thread.process);
      return false;
    case Tracee::Stop::running:
      break;
  }
  ensure_failed("a thread that has stopped is not running", __func__);
}

}  // namespace orrery::programs
