// The owners and permissions that a node sees on the host's files. They depend neither on who runs Orrery, nor on who
// checked the project out.
#pragma once

#include <optional>
#include <string>

#include "tools/intercept/linux/fs/folders.hpp"

namespace orrery::programs {

/// Whether the node's path leads into the project or the driver kit. For a node with an image: through a volume.
[[nodiscard]] bool is_checked_out(const Places& places, const std::string& seen);

/// 644 or 755, which is all that git records. A file that was made private stays so, because servers refuse other keys.
/// Nothing if the path is a link or does not exist.
[[nodiscard]] std::optional<mode_t> checkout_permissions(const std::string& path);

/// For a node without an image. Nothing: the file belongs to whoever looks at it first, as a socket or /proc/PID does.
[[nodiscard]] std::optional<FileOwner> host_owner(const Places& places, const std::string& seen);

}  // namespace orrery::programs
