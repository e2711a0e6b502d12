// Converts services to nodes: in their images where those are available, and otherwise with this machine's programs.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/intercept/compose/compose.hpp"
#include "tools/intercept/compose/program_node.hpp"
#include "tools/intercept/compose/service_images.hpp"

namespace orrery::tools {

struct NodeRequest {
  std::filesystem::path here;  ///< the directory that `{cwd}` will stand for
  ImageRequest images{};
  std::vector<std::string> replaced{};  ///< nodes whose commands the user gives; they get only names and dependencies
};

/// Pulls and builds images. Throws BadInput if some services cannot run faithfully; its message names all of them, and
/// says what to do.
[[nodiscard]] ProgramNodes nodes_of(Compose compose, const NodeRequest& request);

}  // namespace orrery::tools
