// Builds a component when a command in a checkout first needs it, and starts that command again in the new program.
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

#include "tools/base/console/not_built.hpp"

namespace orrery::tools {

/// How a process was started.
struct Invocation {
  std::vector<std::string> arguments;    ///< from the program's name on
  std::vector<std::string> environment;  ///< NAME=VALUE
};
[[nodiscard]] Invocation current_invocation(int argc, char** argv);

/// Replaces this process. Returns only if the program may not build: it is not in its checkout, or it is a simulated
/// node. Throws BadInput if the build fails.
void build_and_restart(const NotBuilt& missing, Invocation invocation, std::ostream& messages);

}  // namespace orrery::tools
