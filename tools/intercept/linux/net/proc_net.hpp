// The files in /proc/net, which list a node's sockets, interfaces and routes.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace orrery::programs {

struct Kernel;

/// `name`: relative to /proc/net. A file that is not modeled is empty, so that nothing of the host shows.
[[nodiscard]] std::optional<std::string> proc_net_content(Kernel& kernel, std::string_view name);

}  // namespace orrery::programs
