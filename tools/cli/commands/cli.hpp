// The command line of `orrery`: which commands there are, and what every one of them has in common: help, colours, how
// failures become words and an exit status.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tools/base/console/console.hpp"
#include "tools/base/console/not_built.hpp"

namespace orrery::tools {

using OnMissing = std::function<void(const NotBuilt&)>;

/// Runs the program with the arguments after its name. Returns the exit status; throws nothing. If the command needs a
/// component that is not built, `on_missing` may replace the process; otherwise that is an error.
[[nodiscard]] int run_program(std::vector<std::string> arguments, Console& console, const OnMissing& on_missing = {});

}  // namespace orrery::tools
