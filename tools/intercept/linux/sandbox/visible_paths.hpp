// The part of the host that a lab submission sees: the system's directories and the toolchains in PATH.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

namespace orrery::programs {

enum class PathVisibility : std::uint8_t { visible, hidden };

/// Each rule applies to everything below its path, up to the next rule, and parents come before their children. Paths
/// without a rule are hidden. Only the last component of a path may be a symbolic link, whose target has its own rule.
using VisiblePaths = std::map<std::filesystem::path, PathVisibility>;

/// `commands`: further programs whose installations are needed. `hidden`: directories to hide wherever they are.
[[nodiscard]] VisiblePaths paths_visible_to_submission(const std::vector<std::string>& commands,
                                                       const std::vector<std::filesystem::path>& hidden);

/// The root directory of the user's Rust toolchains, which the commands in PATH only dispatch to.
[[nodiscard]] std::filesystem::path rustup_home();

}  // namespace orrery::programs
