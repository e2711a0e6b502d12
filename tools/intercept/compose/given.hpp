// Parses the arguments of --programs: Compose files, and nodes with their commands, such as `n1..n3=python3 store.py`.
// Also parses those of --setup, --driver and --final, which are jobs.
#pragma once

#include <filesystem>
#include <istream>
#include <string>
#include <vector>

#include "tools/intercept/compose/program_node.hpp"

namespace orrery::tools {

struct GivenPrograms {
  ProgramNodes nodes;
  std::string source;  ///< the first Compose file, or `-`; empty: there is none
};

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

  [[nodiscard]] bool has_compose_options() const {
    return !env_files.empty() || !profiles.empty() || !without.empty() || !images.empty() || no_images;
  }
};

/// All of them together: a node or job that is given with its command takes the place of a service of its name. `-` is
/// a compose file on standard input. Throws BadInput and scenario::BadScenario.
[[nodiscard]] GivenPrograms given_programs(std::istream& in, const ProgramArguments& given,
                                           const std::filesystem::path& here);

}  // namespace orrery::tools
