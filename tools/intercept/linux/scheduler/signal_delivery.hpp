// Signals are the kernel's own: it queues them, applies masks and actions, and runs handlers. It cannot wake a thread
// that the simulator holds, though. So after anything that may have sent a signal, the simulator looks at the queues,
// wakes the thread that Linux would have chosen, and ends its call with the code that Linux uses for an interrupted
// call.
#pragma once

#include <csignal>
#include <cstdint>
#include <optional>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Kernel;

/// Gives priority to the threads that will take the signals pending for a process, or for one thread. Returns the last
/// such thread, if any.
Thread* route_process_signals(Kernel& kernel, TracedProcess& process);
Thread* route_thread_signals(Kernel& kernel, Thread& thread);
/// route_process_signals() for all processes.
void route_pending_signals(Kernel& kernel);

/// Sends a signal on behalf of the kernel: to `thread`, or to the whole process if that is null.
void send_signal(Kernel& kernel, TracedProcess& process, Thread* thread, const siginfo_t& info);

/// The signals that are pending for a thread, blocked or not.
[[nodiscard]] std::uint64_t pending_signals(Thread& thread);

/// For a thread whose handler has just blocked it. If a signal interrupts the wait, returns the result of the call.
[[nodiscard]] std::optional<std::int64_t> interrupt_wait(Kernel& kernel, Thread& thread);

/// For a thread at a `signal` stop, which receives the signal when it is resumed.
void before_signal(Kernel& kernel, Thread& thread);

}  // namespace orrery::programs
