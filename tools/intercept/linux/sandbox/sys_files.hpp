// A node's /sys: ordinary read-only files that describe the machine model, with nothing of the host's sysfs.
#pragma once

#include <string>

#include "tools/intercept/linux/sandbox/mount_tree.hpp"

namespace orrery::programs {

/// `address`: the IPv4 address of eth0.
void add_sys_files(const MountTree& tree, const std::string& address);

}  // namespace orrery::programs
