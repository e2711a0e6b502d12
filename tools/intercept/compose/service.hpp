// One service of a Compose file: its command, working directory, environment and mounts.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/scenario/json_document.hpp"
#include "tools/intercept/compose/left_out.hpp"
#include "tools/intercept/compose/variables.hpp"

namespace orrery::tools {

/// A directory or volume that is mounted in a service's container.
struct Mount {
  std::string inside;
  std::filesystem::path outside;  ///< empty: a volume
};

struct Dependency {
  std::string service;
  bool on_its_end = false;  ///< wait for it to exit, not to start
};

struct Service {
  std::string name;
  std::string image;                                   ///< as it is written; empty: it is built
  std::optional<std::filesystem::path> built_from;     ///< the build directory
  std::optional<std::vector<std::string>> entrypoint;  ///< nothing: the image's
  std::optional<std::vector<std::string>> command;     ///< likewise
  std::vector<std::pair<std::string, std::string>> environment;
  std::string working_dir;
  std::vector<Mount> mounts;
  std::vector<std::uint16_t> ports;  ///< container ports, not published ones
  std::vector<Dependency> after;
  std::uint32_t replicas = 1;
  bool restarts = false;  ///< it has a restart policy, so it is meant to keep running
};

/// The settings of a Compose file that apply to all of its services.
struct ComposeContext {
  std::filesystem::path folder;    ///< the base directory for relative paths
  std::vector<std::string> names;  ///< of all services
  Variables variables;
};

/// Reads one service, after variable substitution. Returns nothing if the service is not started. Throws BadInput and
/// scenario::BadScenario.
[[nodiscard]] std::optional<Service> read_service(const scenario::JsonMember& service, const ComposeContext& context,
                                                  std::vector<LeftOut>& left_out);

}  // namespace orrery::tools
