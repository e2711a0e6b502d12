// The file system of a node that has no mounts of its own. It sees the host's, and the simulator does what mounts
// would:
//
// - A call that would change a file outside the node's own directories fails with EROFS.
// - A name in /tmp, /var/tmp or /dev/shm that the host does not have leads to a private directory instead.
#pragma once

#include <string>
#include <string_view>

#include "tools/intercept/linux/fs/folders.hpp"
#include "tools/intercept/linux/syscalls/table.hpp"

namespace orrery::programs {

/// Creates the private directories. Returns the host's path of the one for /tmp.
[[nodiscard]] std::string create_private_directories(const Places& places);

/// REQUIRES: `path` is canonical.
[[nodiscard]] bool is_in_own_directory(const Places& places, std::string_view path);

/// Applies both rules to the thread's call, and calls `handler` unless it has failed.
[[nodiscard]] Answer handle_without_mounts(Kernel& kernel, Thread& thread, SyscallHandler& handler);

}  // namespace orrery::programs
