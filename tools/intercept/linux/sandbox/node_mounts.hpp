// The file system that a node sees: the host's directories, read-only; private writable layers over /tmp, /var and the
// directory where Orrery was started; the node's own directory; and its own /dev, /proc, /run and /sys.
#pragma once

namespace orrery::programs {

struct Command;

/// Builds that file system and makes it the root. REQUIRES: this process is alone in a new mount namespace. Throws
/// NotAllowed.
void mount_node_root(const Command& command, bool in_user_namespace);

}  // namespace orrery::programs
