// The sandbox in which a lab submission is built and run. The grading process enters it too, so that a symbolic link
// planted by the submission cannot redirect the grader's writes.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace orrery::programs {

/// Confines this process and its descendants. The submission becomes the working directory, at the same path on every
/// machine. Only it and empty scratch directories such as /tmp are writable, the `hidden` directories appear empty, and
/// programs lose root's capabilities. Returns why the kernel refuses that; empty on success. REQUIRES: this process has
/// one thread, and exits when its work is done.
[[nodiscard]] std::string confine(const std::filesystem::path& submission,
                                  const std::vector<std::filesystem::path>& hidden);

/// Runs a shell command in the working directory with resource limits, and without a network if this process
/// `is_confined`. None of its processes survive. Returns an error message with the start of its output; empty on
/// success.
[[nodiscard]] std::string run_build(const std::string& command, bool is_confined);

}  // namespace orrery::programs
