// Which files of the host are inputs of a run. The interception layer logs what nodes use, and hides what Orrery
// writes.
#pragma once

#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace orrery::tools {

/// The file beside a saved failure that describes its run.
[[nodiscard]] std::filesystem::path manifest_path(std::filesystem::path saved_failure);

/// Paths are the host's, absolute, and may lead through links.
struct InputLog {
  std::set<std::string> looked_up;  ///< also in vain
  std::set<std::string> listed;
  std::set<std::string> commands;  ///< names that were looked up in PATH
  std::set<std::string> secrets{};  ///< the values of the run's variables, which a path may contain
};

/// The log for the runs of this process. Nothing: they keep none, which is faster.
[[nodiscard]] std::optional<InputLog>& input_log();

/// Declares that this command writes the file or directory.
void note_own_output(const std::filesystem::path& path);
/// Removes those from the entries of a directory of this machine, and also earlier campaigns and saved failures.
void hide_own_outputs(const std::filesystem::path& directory, std::vector<std::string>& names);

}  // namespace orrery::tools
