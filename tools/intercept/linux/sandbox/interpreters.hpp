// The files that the kernel opens by itself to execute a program: a script's interpreter, and the dynamic loader.
#pragma once

#include <string>

#include "tools/intercept/linux/sandbox/sandbox.hpp"

namespace orrery::programs {

/// How many interpreters Linux follows for one execve.
inline constexpr int interpreter_depth_max = 5;

/// The path in the `#!` line or the PT_INTERP segment of a regular file of the host. Empty if it has neither.
[[nodiscard]] std::string interpreter_of(const std::string& host_file);

/// Explains why execvp failed with ENOENT although the program exists. Empty if no interpreter is missing.
/// REQUIRES: the command has a container.
[[nodiscard]] std::string explain_missing_interpreter(const Command& command, const std::string& program);

}  // namespace orrery::programs
