// Reproducible preemption of a thread that spins, waiting for another thread without making system calls.
//
// The watchdog notices such a thread after some real time, at an arbitrary instruction. The thread is then
// single-stepped. If its registers and memory repeat, the number of iterations so far has left no trace, and stepping
// on to one canonical state of the loop gives the same state in every run. A loop that counts never repeats, and cannot
// be preempted.
#pragma once

#include <cstdint>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

/// Returns true, and sets `spin_period`, if a paused thread is in a loop of at most `steps_max` instructions whose
/// state repeats. Otherwise the thread has advanced, and may be at any stop.
[[nodiscard]] bool stop_in_spin_loop(Thread& thread, std::uint32_t steps_max);

/// Runs one more iteration of the loop. If the thread leaves the loop, it may be at any stop.
[[nodiscard]] bool is_still_spinning(Thread& thread);

}  // namespace orrery::programs
