// Finds the first system call in which two runs of unmodified binaries differ. That is usually the very call through
// which the host leaked in, long before any message or line of output differs.
#pragma once

#include <string>

#include "tools/engine/executor/run_here.hpp"

namespace orrery::tools {

/// Repeats the run in this process until the system calls of two repetitions differ: at least twice, and for at most
/// about ten seconds. Returns that call as both made it, or an empty string.
[[nodiscard]] std::string first_differing_syscall(const sim::Plan& plan, const RunSpec& spec);

}  // namespace orrery::tools
