// What the sandbox needs to start a process in a container image.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "tools/intercept/linux/containers/credentials.hpp"
#include "tools/intercept/linux/containers/image.hpp"

namespace orrery::programs {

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

/// The words that run a command line in the container: through its shell, if it has one. Throws tools::BadInput.
[[nodiscard]] std::vector<std::string> arguments_for_line(const Container& container, const std::string& line);

}  // namespace orrery::programs
