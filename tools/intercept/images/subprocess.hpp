// Runs another program without a shell, and collects what it prints.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace orrery::programs::image_store {

struct ToolOptions {
  int output = -1;  ///< the descriptor for its standard output; by default that is collected
  int errors = -1;  ///< likewise for its standard error
  std::optional<std::chrono::seconds> timeout{};
};

struct ToolResult {
  bool succeeded = false;
  std::string output{};  ///< without white space at the end
  std::string reason{};  ///< why it failed: the end of its standard error on one line, or else how it ended
};

[[nodiscard]] bool is_installed(const std::string& program);

/// Looks for `words[0]` in PATH. Its standard input is empty.
[[nodiscard]] ToolResult run_tool(const std::vector<std::string>& words, const ToolOptions& options = {});

/// The words as a command that can be pasted into a shell.
[[nodiscard]] std::string pasteable(const std::vector<std::string>& words);

}  // namespace orrery::programs::image_store
