// Makes a thread yield after every 8,192 calls of pthread_mutex_lock() in its process.
//
// Servers poll shared state in loops that take a mutex and update statistics. The state of such a loop never repeats,
// so scheduler/spin.hpp cannot preempt it, but a count of its lock operations is the same in every run.
#pragma once

#include "tools/intercept/linux/io/host_file.hpp"

namespace orrery::programs {

/// Call before a process closes a file. If the dynamic loader has just mapped the C library from it, installs the
/// counter.
void count_locks_if_libc(TracedProcess& process, const HostFile& file);

}  // namespace orrery::programs
