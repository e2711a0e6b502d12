// Nodes see the project and the driver kit at the same paths on every machine, because a path reaches the run through
// what programs print, send and hash. The real paths work too, and lead to the same files.
#pragma once

#include <string>
#include <string_view>

namespace orrery::programs {

/// Each level above the project has links to what the host has there, so that `../shared` keeps its meaning.
inline constexpr std::string_view fixed_project_path = "/run/orrery/_/_/_/_/project";
inline constexpr std::string_view fixed_project_top = "/run/orrery";
inline constexpr std::string_view fixed_drivers_path = "/run/.orrery/drivers";
/// The first directory of a node's PATH; see command_links.hpp.
inline constexpr std::string_view fixed_commands_path = "/run/.orrery/bin";

/// Whether it is one of the levels above the project, or one of their links.
[[nodiscard]] bool is_above_project(std::string_view seen);

/// False on a machine that gives nodes no mounts of their own. They then see only the real paths.
[[nodiscard]] bool has_fixed_paths();

/// Translates absolute paths for a node without an image. Paths outside the directories above stay as they are.
class FixedPaths {
 public:
  FixedPaths();

  [[nodiscard]] std::string fixed(const std::string& real) const;
  [[nodiscard]] std::string real(std::string_view seen) const;
  /// Whether the file comes from a checkout, whose times, owners and permissions depend on who made it and when.
  [[nodiscard]] bool is_checked_out(std::string_view seen) const;
  /// Whether the file is the host's, as opposed to one in /proc, /node and the like.
  [[nodiscard]] bool is_on_host(std::string_view seen) const;

  /// Adds the fixed paths. REQUIRES: the node's root is that of this process, and /run is its own.
  void mount() const;

 private:
  std::string project_;
  std::string drivers_;
};

}  // namespace orrery::programs
