// What the simulator does when a thread or process begins, loads a program, is stopped by a signal, or ends. Each of
// these is completed before any other thread runs, so that its effects (a closed pipe, SIGCHLD) never race with that
// thread.
#pragma once

#include <string_view>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Kernel;

/// Whether a process of this name runs a shell script.
[[nodiscard]] bool is_shell(std::string_view name);
/// A status from wait(2) as a shell reports it.
[[nodiscard]] int exit_code_of(int status);

/// Starts the node's command. Throws NotAllowed.
void start_main_process(Kernel& kernel);
/// Takes a process from Sandbox::spawn() up to the first instruction of its shell. Throws NotAllowed.
TracedProcess& adopt_process(Kernel& kernel, pid_t id);

/// Sends a signal to the node's command as a service manager would. If that is a script, the servers that it has
/// started get it instead, except in a container.
void signal_main_command(Kernel& kernel, int signal);

/// For a thread at a `cloned` or `vforked` stop. Returns the new thread.
[[nodiscard]] Thread& add_child(Kernel& kernel, Thread& parent);

/// Whether the thread is about to call execve() in a process that has other threads, which the kernel kills.
[[nodiscard]] bool is_exec_with_threads(const Thread& thread);
/// Runs that call until it has failed or the thread is at an `executed` stop.
Thread& exec_with_threads(Kernel& kernel, Thread& thread);
/// For a thread at an `executed` stop.
void after_exec(Kernel& kernel, Thread& thread);

/// For a thread at a `group_stop`: stops the other threads of its process too.
void stop_process(Kernel& kernel, Thread& first);

/// For a thread that calls exit(2) in a process that has others.
void exit_thread(Kernel& kernel, Thread& thread);
/// For a process that is exiting or was killed.
void end_process(Kernel& kernel, TracedProcess& process);
/// For a thread at a `signal` stop. The kernel never lets a fault end a PID 1 that is traced, so this does it instead.
/// Returns whether the process has ended.
[[nodiscard]] bool end_init_on_fault(Kernel& kernel, Thread& thread);
/// Whether the process has been sent SIGKILL, the one signal that takes effect although the tracer holds it.
[[nodiscard]] bool was_killed(const TracedProcess& process);

}  // namespace orrery::programs
