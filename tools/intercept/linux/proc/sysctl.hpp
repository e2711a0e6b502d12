// The kernel parameters in a node's /proc/sys.
#pragma once

#include <string>
#include <string_view>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Kernel;

/// `name`: below /proc/sys. A parameter that is not modeled is empty.
[[nodiscard]] std::string sysctl_content(const Kernel& kernel, Thread& reader, std::string_view name);

}  // namespace orrery::programs
