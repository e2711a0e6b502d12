// Works out what a fresh Debian machine must install to run an application without its container images.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "tools/intercept/compose/nodes.hpp"

namespace orrery::tools {

struct Dependencies {
  std::set<std::string> packages;     ///< Debian packages
  std::vector<std::string> commands;  ///< shell commands that install the rest, to be run in the working directory
};

/// Looks at the nodes' commands, and for requirements.txt, package.json and go.mod in `sources` and in `here`, the
/// working directory.
[[nodiscard]] Dependencies dependencies_of(const std::vector<ProgramNode>& nodes,
                                           const std::set<std::filesystem::path>& sources,
                                           const std::filesystem::path& here);

}  // namespace orrery::tools
