// How a node runs in a container image: the image's configuration, with the scenario's options applied as `docker run`
// would apply them.
#pragma once

#include <string>
#include <vector>

#include "algorithms/process/types.hpp"
#include "tools/intercept/images/image.hpp"
#include "tools/intercept/linux/containers/container.hpp"

namespace orrery::programs {

struct Config;

/// Checks what can be checked without the node's image. Throws OptionError.
void check_container_options(const Config& config, NodeId node);

/// Loads the node's image. REQUIRES: it has one. Throws tools::BadInput.
[[nodiscard]] Container container_of(const Config& config, NodeId node);

/// Quotes the words as a shell would need them.
[[nodiscard]] std::string line_for_arguments(const std::vector<std::string>& words);

}  // namespace orrery::programs
