// Makes /usr/lib/libvoidstar.so exist for a node, although /usr/lib is the host's and read-only. A system call that
// looks the path up gets that of the node's copy instead. An overlay on /usr/lib would slow down every program's start,
// and the kernel does not allow one everywhere.
#pragma once

#include <optional>

#include "tools/intercept/linux/syscalls/table.hpp"

namespace orrery::programs {

/// If the thread's call looks up that path, completes it with `handler`. Otherwise returns nothing.
[[nodiscard]] std::optional<Answer> redirect_to_sdk_library(Kernel& kernel, Thread& thread, SyscallHandler& handler);

}  // namespace orrery::programs
