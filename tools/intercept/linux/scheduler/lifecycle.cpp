// The order of ptrace stops around clone(), execve() and exit is described in ptrace(2).
#include "tools/intercept/linux/scheduler/lifecycle.hpp"

#include <algorithm>
#include <array>
#include <csignal>
#include <string>
#include <string_view>
#include <vector>

#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include "algorithms/process/ensure.hpp"
#include "tools/intercept/linux/fs/input_logging.hpp"
#include "tools/intercept/linux/fs/seen_paths.hpp"
#include "tools/intercept/linux/io/host_limits.hpp"
#include "tools/intercept/linux/sandbox/initial_stack.hpp"
#include "tools/intercept/linux/scheduler/instructions.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/linux/scheduler/signal_delivery.hpp"
#include "tools/intercept/linux/scheduler/syscall_buffer.hpp"
#include "tools/intercept/linux/syscalls/futex.hpp"

namespace orrery::programs {
namespace {

void release_vfork_parent(Kernel& kernel, Thread& child) {
  if (Thread* const parent = kernel.processes.find_by_host_id(std::exchange(child.vfork_parent, 0)))
    kernel.scheduler.wake(*parent);
}

/// The kernel has closed descriptors, and may have released locks with them.
void after_closing_descriptors(Kernel& kernel) {
  ++kernel.host_changes;
  kernel.files.expect_close();
  kernel.files.release_closed();
  kernel.scheduler.wake_all(Resource::file_locks);
  kernel.scheduler.wake_all(Resource::unix_listeners);
}

/// A thread has ended, and the kernel has signaled those of its children that asked for it with PR_SET_PDEATHSIG.
void route_parent_death_signals(Kernel& kernel) {
  for (const std::unique_ptr<TracedProcess>& process : kernel.processes.processes()) {
    if (!process->has_parent_death_signal) continue;
    if (was_killed(*process))
      end_process(kernel, *process);
    else
      route_process_signals(kernel, *process);
  }
}

/// Whether a main process that is exiting with status 0 leaves a server behind: it is a script that has started one in
/// the background, or another process has moved to its own session as a daemon does.
bool may_have_daemonized(const Kernel& kernel, const TracedProcess& main) {
  return is_shell(name_of_thread(main.id)) || std::ranges::any_of(kernel.processes.processes(), [&](const auto& other) {
           if (other->threads.empty() || other.get() == &main || other->command != 0) return false;
           // A child that has not run since it was forked has had no chance to call setsid().
           return ProcStatus(other->id).id("NSsid") != main.own_id ||
                  other->threads.front()->state == Thread::State::runnable;
         });
}

Credentials initial_credentials(const Command& command) {
  if (command.container) return command.container->credentials;
  return command.user ? credentials_of(command.user->user, command.user->group) : default_credentials();
}

bool is_build_tool(std::string_view program) {
  static constexpr std::array<std::string_view, 6> names{"cargo", "cmake", "gmake", "make", "ninja", "rake"};
  return std::ranges::find(names, program) != names.end();
}

/// These programs refuse, or ask for a password, unless root starts them.
bool switches_users(std::string_view program) {
  static constexpr std::array<std::string_view, 5> names{"gosu", "runuser", "setpriv", "su", "sudo"};
  return std::ranges::find(names, program) != names.end();
}

void change_credentials_at_exec(Kernel& kernel, Thread& thread) {
  Credentials& own = thread.credentials;
  if (own.is_default && own.is_privileged() && switches_users(name_of_thread(thread.id()))) own = credentials_of(0, 0);
  const Descriptor file(open(fmt::format("/proc/{}/exe", thread.id()).c_str(), O_PATH | O_CLOEXEC));
  const struct stat program = kernel.disk.status.seen_by_node(host_status(file.get()), kernel.clock.wall(), own);
  if ((program.st_mode & S_ISUID) != 0) own.user.effective = program.st_uid;
  if ((program.st_mode & S_ISGID) != 0) own.group.effective = program.st_gid;
  for (IdSet* const ids : {&own.user, &own.group}) ids->saved = ids->file_system = ids->effective;
  own.keeps_capabilities = false;
}

void inherit_syscall_buffer(TracedProcess& child, const Thread& parent) {
  SyscallBuffer& original = *parent.process->buffer;
  const bool is_vfork = parent.tracee.stop() == Tracee::Stop::vforked;
  if (!is_vfork && parent.number() == SYS_clone && (parent.argument(0) & CLONE_VM) != 0) original.may_patch = false;
  child.buffer = std::make_shared<SyscallBuffer>(original);
  if (is_vfork) child.buffer->may_patch = false;
  child.buffer->attach(child.memory);
}

}  // namespace

bool is_shell(std::string_view name) {
  static constexpr std::array<std::string_view, 4> shells{"sh", "dash", "bash", "ash"};
  return std::ranges::find(shells, name) != shells.end() || name.ends_with(".sh");
}

int exit_code_of(int status) { return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status); }

void start_main_process(Kernel& kernel) { kernel.main_process = adopt_process(kernel, kernel.sandbox.spawn()).id; }

TracedProcess& adopt_process(Kernel& kernel, pid_t id) {
  Thread& main = kernel.processes.add(id);
  main.started = kernel.clock.now;
  main.credentials = initial_credentials(kernel.sandbox.command());
  do {  // through execve() of the shell; until then the process is a copy of the simulator
    if (main.tracee.stop() != Tracee::Stop::running) main.tracee.resume();
    main.tracee.wait_forever();
    if (main.tracee.stop() == Tracee::Stop::exiting)
      kernel.sandbox.report_failed_start(exit_code_of(kernel.processes.reap(*main.process)));
  } while (main.tracee.stop() != Tracee::Stop::executed);
  log_interpreters(kernel.sandbox.places(), main, "/bin/sh");
  after_exec(kernel, main);
  return *main.process;
}

void signal_main_command(Kernel& kernel, int signal) {
  const auto is_server = [&](pid_t id) {
    const Thread* const thread = kernel.processes.find_by_host_id(id);
    return thread != nullptr && thread->process->command == 0 && !is_shell(name_of_thread(id));
  };
  std::vector<pid_t> receivers;
  if (!kernel.sandbox.places().image)
    for (const std::unique_ptr<TracedProcess>& process : kernel.processes.processes())
      if (is_server(process->id) && !is_server(ProcStatus(process->id).id("PPid"))) receivers.push_back(process->id);
  if (receivers.empty() && kernel.main_process != 0) receivers.push_back(kernel.main_process);
  for (const pid_t id : receivers) {
    const Thread* const receiver = kernel.processes.find_by_host_id(id);
    if (receiver == nullptr) continue;
    kill(id, signal);
    if (signal == SIGKILL) end_process(kernel, *receiver->process);
  }
  kernel.processes.remove_gone();
  route_pending_signals(kernel);
}

Thread& add_child(Kernel& kernel, Thread& parent) {
  Thread& child = kernel.processes.add(parent.tracee.child());
  child.tracee.wait_forever();
  require_host_descriptors();
  child.started = kernel.clock.now;
  child.nice = parent.nice;
  child.credentials = parent.credentials;
  if (TracedProcess& process = *child.process; &process != parent.process) {
    const TracedProcess& original = *parent.process;
    process.command = original.command;
    process.vdso = original.vdso;
    process.limits = original.limits;
    inherit_syscall_buffer(process, parent);
    process.descriptors.inherit(original.descriptors);
    process.last_timestamp = original.last_timestamp;
    process.segv_action = original.segv_action;
    process.files_before_libc = original.files_before_libc;
    process.is_go = original.is_go;
    process.has_probed_output = original.has_probed_output;
    process.has_changed_root = original.has_changed_root;
    process.is_dumpable = original.is_dumpable;
  }
  if (parent.tracee.stop() == Tracee::Stop::vforked) {
    child.vfork_parent = parent.id();
    parent.wait = {Wait::OnSignal::ignore};
    parent.state = Thread::State::blocked;
  }
  return child;
}

bool is_exec_with_threads(const Thread& thread) {
  return (thread.number() == SYS_execve || thread.number() == SYS_execveat) && thread.process->threads.size() > 1;
}

Thread& exec_with_threads(Kernel& kernel, Thread& thread) {
  TracedProcess& process = *thread.process;
  const std::vector<Thread*> others = process.threads;
  const pid_t old_id = thread.id();
  thread.tracee.resume_to_boundary();
  // execve() waits until the other threads are gone, and they are not until their tracer has reaped them. If it
  // succeeds, the calling thread reports that under the ID of the process.
  for (;; sched_yield()) {
    siginfo_t stop{};
    const bool has_old_id = waitid(P_PID, static_cast<id_t>(old_id), &stop, WEXITED | WNOHANG | WNOWAIT | __WALL) == 0;
    if (!has_old_id) thread.tracee.rename(process.id);
    if ((!has_old_id || stop.si_pid != 0) && thread.tracee.poll()) break;
    for (Thread* const other : others) {
      if (other == &thread || other->id() == thread.id()) continue;
      siginfo_t event{};
      waitid(P_PID, static_cast<id_t>(other->id()), &event, WEXITED | WNOHANG | WNOWAIT | __WALL);
      const bool is_exec_event = event.si_status >> 8 == PTRACE_EVENT_EXEC;
      if (event.si_pid != 0 && !is_exec_event && other->tracee.poll()) other->tracee.resume();
    }
  }
  if (thread.tracee.stop() != Tracee::Stop::executed) return thread;
  for (Thread* const other : others)
    if (other != &thread) kernel.processes.mark_gone(*other);
  thread.own_id = process.own_id;
  return thread;
}

void after_exec(Kernel& kernel, Thread& thread) {
  TracedProcess& process = *thread.process;
  ENSURE(process.threads.size() == 1);
  if (kernel.processes.debugger != nullptr) kernel.processes.debugger->on_exec(process);
  process.memory = Memory(process.id);
  process.buffer = std::make_shared<SyscallBuffer>();
  process.go_monitor = {};
  process.descriptors.clear();
  process.segv_action.reset();
  process.is_dumpable = true;
  process.has_probed_output = false;
  process.files_before_libc = 0;
  // So that a server behaves the same however many scripts it took to start it.
  process.random_draws = 0;
  process.last_timestamp = 0;
  const std::array<std::uint64_t, 2> at_random{kernel.random_bits(process), kernel.random_bits(process)};
  change_credentials_at_exec(kernel, thread);
  rewrite_initial_stack(thread, at_random);
  process.vdso = prepare_image(process.id, process.memory);
  intercept_cpuid(thread);
  process.is_go = is_go_program(process.id);
  process.is_build_tool = is_build_tool(name_of_thread(process.id));
  kernel.timers.forget_posix_timers(process);
  after_closing_descriptors(kernel);
  release_vfork_parent(kernel, thread);
}

void stop_process(Kernel& kernel, Thread& first) {
  // The kernel notifies the parent once every thread has reported the stop.
  for (Thread* const thread : first.process->threads) {
    const Tracee::Stop stop = thread->tracee.stop();
    if (thread != &first && stop != Tracee::Stop::running && stop != Tracee::Stop::vforked)
      thread->tracee.join_group_stop(thread->is_in_call);
  }
  first.process->is_stopped = true;
  kernel.scheduler.wake_all(Resource::children);
  route_pending_signals(kernel);
}

void exit_thread(Kernel& kernel, Thread& thread) {
  TracedProcess& process = *thread.process;
  Thread& main = *process.threads.front();
  ENSURE(process.threads.size() > 1);
  if (&thread == &main) {
    // The process's descriptors and memory can be reached only while its main thread lives, so that exits last.
    thread.state = Thread::State::zombie;
    thread.memory().put(thread.clear_on_exit, pid_t{0});
  } else {
    thread.tracee.pass_to_kernel();
    kernel.processes.mark_gone(thread);
    thread.tracee.reap();
  }
  if (process.threads.size() == 1 && main.state == Thread::State::zombie) {
    main.tracee.pass_to_kernel();
    return end_process(kernel, process);
  }
  wake_changed_futexes(kernel, &process);
  route_parent_death_signals(kernel);
}

void end_process(Kernel& kernel, TracedProcess& process) {
  const bool is_main = process.id == kernel.main_process;
  const bool may_go_on = is_main && !kernel.sandbox.places().image && may_have_daemonized(kernel, process);
  for (Thread* const thread : process.threads) release_vfork_parent(kernel, *thread);
  kernel.timers.forget_all(process);
  if (process.is_init()) kernel.commands.kill_all_but(process);  // it cannot exit before they are gone
  std::string name = name_of_thread(process.id);
  const int status = kernel.processes.reap(process);
  const int code = process.fatal_signal != 0 ? 128 + process.fatal_signal : exit_code_of(status);
  if (code != 0)
    kernel.failed_processes.push_back({std::move(name), code, WIFSIGNALED(status) ? code - 128 : 0, process.command,
                                       process.own_id, kernel.streams.log().line_count()});
  kernel.commands.on_process_ended(process, code);
  if (is_main) kernel.main_process = 0;
  const auto is_of_main_command = [](const auto& each) { return each->command == 0 && !each->threads.empty(); };
  if (process.command == 0 && ((is_main && (code != 0 || !may_go_on)) ||
                               std::ranges::none_of(kernel.processes.processes(), is_of_main_command))) {
    kernel.commands.kill_unattached();
    kernel.exit_code = code;
  }
  kernel.sandbox.reap_orphans();
  after_closing_descriptors(kernel);
  if (std::ranges::all_of(kernel.processes.processes(), [](const auto& each) { return each->threads.empty(); })) {
    kernel.timers = {};
    return;
  }
  kernel.scheduler.wake_all(Resource::children);
  kernel.scheduler.wake_all(Resource::ipc);  // SEM_UNDO
  wake_changed_futexes(kernel, nullptr);
  route_pending_signals(kernel);
  route_parent_death_signals(kernel);
}

bool end_init_on_fault(Kernel& kernel, Thread& thread) {
  TracedProcess& process = *thread.process;
  const int signal = thread.tracee.signal();
  if (!process.is_init() || !thread.tracee.is_fault() ||
      (ProcStatus(thread.id()).signals("SigCgt") & signal_bit(signal)) != 0)
    return false;
  process.fatal_signal = signal;
  kill(process.id, SIGKILL);
  end_process(kernel, process);
  return true;
}

bool was_killed(const TracedProcess& process) {
  return !process.threads.empty() && (ProcStatus(process.id).signals("ShdPnd") & signal_bit(SIGKILL)) != 0;
}

}  // namespace orrery::programs
