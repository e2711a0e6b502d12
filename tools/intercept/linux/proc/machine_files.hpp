// The files at the top of a node's /proc, which describe the machine as a whole.
#pragma once

#include <string>
#include <string_view>

namespace orrery::programs {

struct Kernel;

/// `name`: below /proc. A file that is not modeled is empty.
[[nodiscard]] std::string machine_file_content(const Kernel& kernel, std::string_view name);

}  // namespace orrery::programs
