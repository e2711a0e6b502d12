// Rewrites the kernel's /proc/PID/maps and smaps. Address ranges, permissions and paths are the same in every run, but
// device numbers, inode numbers and which pages are resident are the host's.
#pragma once

#include <string>

namespace orrery::programs {

[[nodiscard]] std::string filter_maps(const std::string& real);
/// Also for smaps_rollup.
[[nodiscard]] std::string filter_smaps(const std::string& real);

}  // namespace orrery::programs
