// Futexes are entirely simulated. The host kernel still changes futex words when a thread exits, though.
#pragma once

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Kernel;

/// Wakes the waiters whose futex word has changed. When a thread exits, the kernel clears the word on which
/// pthread_join() waits and marks the robust mutexes that the thread held. `process`: its process, unless that has
/// ended too.
void wake_changed_futexes(Kernel& kernel, const TracedProcess* process);

}  // namespace orrery::programs
