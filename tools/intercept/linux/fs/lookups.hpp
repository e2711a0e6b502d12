// What happens before a system call looks up a path:
//
// - A command in the first directory of PATH is provided; see command_links.hpp.
// - The path is logged as an input of the run, if a log is kept.
// - /usr/lib/libvoidstar.so is replaced by the path of the node's copy, since /usr/lib is the host's and read-only. An
//   overlay on it would slow down every program's start, and the kernel does not allow one everywhere.
#pragma once

#include "tools/intercept/linux/syscalls/table.hpp"

namespace orrery::programs {

/// Does that if the thread's call looks up a path, and then calls `handler`.
[[nodiscard]] Answer handle_after_lookup(Kernel& kernel, Thread& thread, SyscallHandler& handler);

}  // namespace orrery::programs
