// Resource limits (getrlimit(2)) as a process sees them, which is the same on every machine. The kernel enforces them
// as far as the host's hard limits allow.
#pragma once

#include <array>
#include <string>

#include <sys/resource.h>

namespace orrery::programs {

using ResourceLimits = std::array<rlimit, RLIM_NLIMITS>;

[[nodiscard]] ResourceLimits initial_limits();
/// Gives them to this process.
void apply_initial_limits();
/// The content of /proc/PID/limits.
[[nodiscard]] std::string limits_file(const ResourceLimits& limits);

}  // namespace orrery::programs
