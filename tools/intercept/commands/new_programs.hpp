// Generates a project that tests unmodified servers: a scenario, a README and a CI job.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/templates/new_system.hpp"
#include "tools/intercept/commands/programs_scenario.hpp"
#include "tools/intercept/compose/program_node.hpp"

namespace orrery::tools {

struct ServersPlace {
  std::string name;
  std::string folder;          ///< the new directory, relative to `here`
  std::string source;          ///< the compose file that the nodes are from; empty: they were given by their commands
  std::filesystem::path here;  ///< the working directory
};

struct ServersProject {
  std::vector<NewFile> files;      ///< relative to the new directory
  std::vector<std::string> notes;  ///< differences from the original setup, as Markdown that also suits a terminal
  std::vector<std::string> scope;  ///< what the test checks and what it does not, likewise
};

/// Throws BadInput if the services of a Compose file would get no requests at all.
[[nodiscard]] ServersProject servers_project(const ServersPlace& place, const ProgramNodes& programs,
                                             std::optional<RecordKind> records);

}  // namespace orrery::tools
