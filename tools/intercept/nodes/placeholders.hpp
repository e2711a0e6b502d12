// Turns what a scenario says about a node into its command and its first files.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/nodes/config.hpp"

namespace orrery::programs {

/// Expands `{node}`, `{ip}`, `{ip:n2}` (another node's address), `{cwd}` (the directory where Orrery was started),
/// `{drivers}` (that of the driver kit) and `{junit}`.
[[nodiscard]] std::string filled_in(std::string text, const Config& config, NodeId self);

/// The file in the jobs' shared directory that `{junit}` stands for.
[[nodiscard]] std::string junit_file_of(const Config& config, NodeId self);
[[nodiscard]] const std::string& host_name_of(const Config& config, NodeId self);

/// Replaces the variable of the same name, or appends it. `variable` is NAME=VALUE.
void set_variable(std::vector<std::string>& environment, const std::string& variable);

/// Creates the node's directories; see Folders::of(). Throws tools::BadInput.
[[nodiscard]] Places places_of(const Config& config, NodeId self, Folders& folders, const std::string& name,
                               const std::string& home);

[[nodiscard]] Hosts hosts_of(const Config& config);
[[nodiscard]] Surroundings surroundings_of(const Config& config, NodeId self, std::uint64_t seed);

/// `line`, with the values of its variables, and the node's environment, user and limits.
[[nodiscard]] Command command_of(const Config& config, NodeId self, const std::string& line, const Places& places);

/// Creates the scenario's files in the node's directory `home`, unless they exist.
void create_initial_files(const Config& config, NodeId self, const std::string& home);

}  // namespace orrery::programs
