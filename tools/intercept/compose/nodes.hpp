// Converts services to nodes: builds the command line that runs a service on this machine, without its image.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/intercept/compose/compose.hpp"

namespace orrery::tools {

/// One member of a scenario's `nodes`, or of its `setup`, `drivers` or `final`.
struct ProgramNode {
  enum class Role : std::uint8_t { server, setup, driver, final_check };
  std::string names;    ///< one or several: `n1..n3`
  std::string command;  ///< for a shell
  std::vector<std::uint16_t> ports{};
  std::vector<std::string> waits_for{};  ///< servers that must be ready, and setup jobs that must have ended
  Role role = Role::server;
  bool restarts = false;  ///< its service has a restart policy

  [[nodiscard]] bool is_job() const { return role != Role::server; }
};

struct ProgramNodes {
  std::vector<ProgramNode> nodes;
  std::vector<LeftOut> left_out;
  std::vector<std::string> without_command{};  ///< nodes that are missing: what they run is in their images
  std::set<std::filesystem::path> sources{};   ///< the directories that services are built from or have mounted
  /// For those of `without_command` that would behave differently outside their image: the variables that only it
  /// reads.
  std::map<std::string, std::vector<std::string>> unread_variables{};
};

/// `here`: the directory that `{cwd}` will stand for.
[[nodiscard]] ProgramNodes nodes_of(Compose compose, const std::filesystem::path& here);

}  // namespace orrery::tools
