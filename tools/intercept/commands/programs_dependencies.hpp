// Works out what a fresh Debian machine must install to run an application.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "tools/intercept/compose/program_node.hpp"

namespace orrery::tools {

struct Dependencies {
  std::set<std::string> packages;     ///< Debian packages
  std::vector<std::string> commands;  ///< shell commands that install the rest, to be run in the working directory
};

/// For nodes without an image, looks at their commands, and for requirements.txt, package.json and go.mod in the
/// project's sources and in `here`, the working directory.
[[nodiscard]] Dependencies dependencies_of(const std::vector<ProgramNode>& nodes, const ProgramNodes& project,
                                           const std::filesystem::path& here);

}  // namespace orrery::tools
