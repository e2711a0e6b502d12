// The kernel passes a new program an auxiliary vector on its stack, which describes the host: see getauxval(3). Its
// length, and with it every address on the stack, depends on the version of Linux.
#pragma once

#include <array>
#include <cstdint>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

/// Gives the vector simulated values and a fixed amount of room. REQUIRES: the thread is stopped at the end of
/// execve().
void rewrite_initial_stack(Thread& thread, const std::array<std::uint64_t, 2>& at_random);

}  // namespace orrery::programs
