// Confines a node that lacks some of its namespaces, as in an ordinary container. Every system call that could change
// the host stops for the simulator, which lets it proceed only if its object is the node's own: a file, a process, an
// IPC object or a socket. A node's other threads are stopped meanwhile, so the object cannot change after the check.
#pragma once

#include <span>

#include "tools/intercept/linux/syscalls/table.hpp"

namespace orrery::programs {

/// The calls that the table passes to the kernel, but that must stop for handle_guarded().
[[nodiscard]] std::span<const int> guarded_passed_calls();

/// Fails the thread's call if it would change the host, and otherwise calls `handler`.
[[nodiscard]] Answer handle_guarded(Kernel& kernel, Thread& thread, SyscallHandler& handler);

}  // namespace orrery::programs
