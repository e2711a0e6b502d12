// The mounts through which a node sees its kernel: /dev and /proc.
#pragma once

#include <string>
#include <string_view>

#include "tools/intercept/linux/sandbox/mount_tree.hpp"

namespace orrery::programs {

/// Where replacements are assembled before they are mounted. The node does not see this /run.
[[nodiscard]] std::string staged_path(std::string_view name);

bool add_tmpfs(MountTree& tree, const std::string& path, mode_t mode);
void add_devices(MountTree& tree);
/// Mounts a /proc that shows this process's PID namespace. Only the files of its processes are added as writable: the
/// rest would configure the host. Returns false if the kernel refuses.
bool add_fresh_proc(MountTree& tree);
/// Likewise for the sandbox's init process, which hides itself. Falls back on the host's /proc.
void add_proc(MountTree& tree);

}  // namespace orrery::programs
