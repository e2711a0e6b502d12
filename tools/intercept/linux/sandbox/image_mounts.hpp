// The file system that a node with a container image sees: an overlay on the image, its volumes, its own directory, and
// its own /dev, /proc and /sys. Nothing else of the host is reachable.
#pragma once

namespace orrery::programs {

struct Command;

/// Builds that file system and makes it the root. REQUIRES: this process is alone in a new mount namespace. Throws
/// NotAllowed.
void mount_image_root(const Command& command, bool in_user_namespace);

/// Covers /proc with one for this process's PID namespace, if the kernel allows that.
void remount_proc();

}  // namespace orrery::programs
