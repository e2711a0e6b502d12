// The private writable layers of a node: it sees the host's files in /tmp, /var and the working directory, but its
// changes go to a directory of its own.
#pragma once

#include <string>

#include "tools/intercept/linux/fs/folders.hpp"
#include "tools/intercept/linux/sandbox/mount_tree.hpp"

namespace orrery::programs {

/// Mounts `places.over`. A directory that has to remain read-only is reported on standard error.
void add_writable_layers(MountTree& tree, const Places& places, bool in_user_namespace);

/// The layers of an overlayfs mount for `place`. `work` is an empty directory beside the upper one.
[[nodiscard]] std::string overlay_options(const Place& place, const std::string& work);

}  // namespace orrery::programs
