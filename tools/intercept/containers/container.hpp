// How a node runs in a container image: the image's configuration, with the scenario's options applied as `docker run`
// would apply them.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "algorithms/process/types.hpp"
#include "tools/intercept/containers/credentials.hpp"
#include "tools/intercept/images/image.hpp"

namespace orrery::programs {

struct Config;

struct Container {
  std::shared_ptr<const ContainerImage> image{};
  std::vector<std::string> arguments{};    ///< the entry point, then the command; never empty
  std::vector<std::string> environment{};  ///< the image's, with defaults for PATH, HOSTNAME and HOME
  std::string working_directory{};
  Credentials credentials{};
  bool has_init = false;     ///< otherwise the command is PID 1
  bool has_shell = false;    ///< /bin/sh
  bool will_listen = false;  ///< it runs the image's own program, and the image exposes a TCP port
};

/// Checks what can be checked without the node's image. Throws OptionError.
void check_container_options(const Config& config, NodeId node);

/// Loads the node's image. REQUIRES: it has one. Throws tools::BadInput.
[[nodiscard]] Container container_of(const Config& config, NodeId node);

/// The words that run a command line in the container: through its shell, if it has one. Throws tools::BadInput.
[[nodiscard]] std::vector<std::string> arguments_for_line(const Container& container, const std::string& line);

/// Quotes the words as a shell would need them.
[[nodiscard]] std::string line_for_arguments(const std::vector<std::string>& words);

}  // namespace orrery::programs
