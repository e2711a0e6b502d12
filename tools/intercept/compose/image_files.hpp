// Generates the configuration files that some images write before their server starts: nginx and ZooKeeper.
#pragma once

#include <span>
#include <string>

#include "tools/base/input/shell_words.hpp"
#include "tools/intercept/compose/service.hpp"

namespace orrery::tools {

/// The shell commands to run before this image's server starts, ending in `; `; empty if there are none. `places`: the
/// local equivalents of the service's paths and names.
[[nodiscard]] std::string image_file(std::string_view image, const Service& service,
                                     std::span<const Replacement> places);

/// Whether the generated configuration of nginx uses what is mounted at this path.
[[nodiscard]] bool is_path_known_to_nginx(std::string_view inside);

}  // namespace orrery::tools
