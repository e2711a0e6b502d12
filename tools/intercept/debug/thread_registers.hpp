// The registers of a stopped thread as its program left them, for debuggers and core files.
#pragma once

#include <sys/user.h>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct ThreadRegisters {
  user_regs_struct general{};
  user_fpregs_struct floating{};
};

/// Of a thread that is really asleep in the kernel, only the instruction and stack pointers are known.
[[nodiscard]] ThreadRegisters registers_of(const Thread& thread);
/// REQUIRES: the thread is stopped outside of a system call.
void set_registers(Thread& thread, const ThreadRegisters& registers);

}  // namespace orrery::programs
