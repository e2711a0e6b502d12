// Checks that the unmodified binaries of a scenario are installed, and names the Debian package of a missing one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.hpp"

namespace orrery::tools {

/// The commands in a command line, each with its arguments. Splits at `;`, `&&` and the like, also inside `sh -c`, and
/// drops variable assignments, `exec` and `env`. Removes quotes but expands nothing.
[[nodiscard]] std::vector<std::vector<std::string>> calls_in(std::string_view command);

/// The command lines of the plan's nodes, except those in container images. Empty if it runs no unmodified binaries.
[[nodiscard]] std::vector<std::string> commands_of(const sim::Plan& plan);
/// Splits a path list such as `a.jar:b.jar`.
[[nodiscard]] std::vector<std::string> parts_of_path_list(std::string_view list);
/// The file that a shell would run; empty: there is none.
[[nodiscard]] std::string installed_program(std::string_view program);

struct NeededProgram {
  std::string name;          ///< or the path of a file
  std::string_view package;  ///< the Debian package
};

/// The servers, interpreters and files that a command line needs, as far as their packages are known.
[[nodiscard]] std::vector<NeededProgram> needed_programs(std::string_view command);

/// A message saying that the program is missing, or empty if it is installed.
[[nodiscard]] std::string missing_program(const NeededProgram& needed);
/// A message about a missing program that the command line needs, or empty if none is known to be missing.
[[nodiscard]] std::string missing_program(std::string_view command);
/// The same for all nodes of a plan.
[[nodiscard]] std::string missing_program(const sim::Plan& plan);

}  // namespace orrery::tools
