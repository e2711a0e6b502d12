// Runs a command's work in a child process, so that the command survives a crash of the code under test and can report
// where it happened.
#pragma once

#include <functional>

#include "sim/plan/plan.hpp"
#include "tools/base/console/console.hpp"

namespace orrery::tools {

/// Runs `command`, which analyzes runs of this plan, in a child process. Returns its exit status, or `finding` if a run
/// kills the process. Only its output and files survive.
[[nodiscard]] int outlive(Console& console, const sim::Plan& plan, const std::function<int(Console&)>& command);

}  // namespace orrery::tools
