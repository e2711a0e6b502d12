// The options of `orrery new` that describe unmodified servers and their jobs.
#pragma once

#include <string>
#include <vector>

namespace orrery::tools {

/// The values of the command-line options.
struct ProgramArguments {
  std::vector<std::string> programs;
  std::vector<std::string> setup{};  ///< like the next two: `NAME=COMMAND`, or the name of a service
  std::vector<std::string> drivers{};
  std::vector<std::string> final_checks{};
  std::vector<std::string> files{};  ///< further Compose files
  std::vector<std::string> env_files{};
  std::vector<std::string> profiles{};
  std::vector<std::string> without{};
  std::vector<std::string> images{};
  bool no_images = false;
  std::vector<std::string> probes{};  ///< like `drivers`
  std::vector<std::string> suites{};
  std::string records{};  ///< the kind of state records that the programs print; empty: none

  [[nodiscard]] bool has_compose_options() const {
    return !env_files.empty() || !profiles.empty() || !without.empty() || !images.empty() || no_images;
  }
};

}  // namespace orrery::tools
