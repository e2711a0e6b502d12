// Runs a service without its image, with the programs of this machine, and determines whether that is faithful.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/intercept/compose/program_node.hpp"

namespace orrery::tools {

struct HostService {
  Service service;                         ///< with the settings and the base image of its Dockerfile
  std::vector<std::string> words{};        ///< its command, with the program's name on this machine
  std::string obstacle{};                  ///< why it cannot run without its image; empty if it can
  std::vector<std::string> differences{};  ///< why it would behave differently, unless the user has provided for that
};

/// `all`: the services of the project.
[[nodiscard]] HostService host_service(const Service& service, const std::vector<Service>& all);

/// Sets the node's command, and adds to the notes and sources of `project`. `here`: the directory that `{cwd}` will
/// stand for. REQUIRES: no obstacle.
void configure_on_host(const HostService& host, const std::filesystem::path& here, ProgramNode& node,
                       ProgramNodes& project);

}  // namespace orrery::tools
