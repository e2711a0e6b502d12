// Reads a Dockerfile to find the command and working directory of its container. Nothing is built.
#pragma once

#include <string>
#include <vector>

#include "tools/intercept/compose/service.hpp"

namespace orrery::tools {

/// Fills in what the service does not set itself: command, working directory, variables and ports. Files that are
/// copied into the image are used at their source paths, and `image` becomes the base image. Returns the instructions
/// that do more than install packages, and so cannot be imitated. Does nothing if the service has no Dockerfile.
[[nodiscard]] std::vector<std::string> add_dockerfile(Service& service);

}  // namespace orrery::tools
