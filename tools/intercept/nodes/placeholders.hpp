// Turns what a scenario says about a node into its command and its first files.
#pragma once

#include <string>

#include "tools/intercept/nodes/config.hpp"

namespace orrery::programs {

/// Expands `{node}`, `{ip}`, `{ip:n2}` (another node's address) and `{cwd}` (the directory where Orrery was started).
[[nodiscard]] std::string filled_in(std::string text, const Config& config, NodeId self);

/// `line` with the node's environment, user and limits.
[[nodiscard]] Command command_of(const Config& config, NodeId self, std::string line, const Places& places);

/// Creates the scenario's files in the node's directory `home`, unless they exist.
void create_initial_files(const Config& config, NodeId self, const std::string& home);

}  // namespace orrery::programs
