// The host: the machine whose files unmodified binaries see. That is this machine, unless a pack is being replayed.
// Like the working directory, it belongs to the process, and child processes inherit it.
#pragma once

#include <map>
#include <optional>
#include <string>

namespace orrery::tools {

/// The part of another machine that `orrery pack` has saved. All paths but `root` are that machine's.
struct PackedHost {
  std::string root;  ///< the directory here that holds its files
  std::string project;
  std::string drivers;
  std::map<std::string, std::string> commands;  ///< what its PATH resolved each name to
  std::string manifest;                         ///< of the packed failure
};

/// Nothing: the host is this machine.
[[nodiscard]] std::optional<PackedHost>& packed_host();
[[nodiscard]] inline bool is_pack(const std::string& file) { return file.ends_with(".pack"); }

/// Where this process finds a file of the host. REQUIRES: the path is absolute.
[[nodiscard]] std::string host_path(const std::string& path);
/// The host's directories that `{cwd}` and `{drivers}` stand for. The first is empty if it has been removed.
[[nodiscard]] std::string project_directory();
[[nodiscard]] std::string drivers_directory();
/// The host's executable for the name of a command, with links resolved in its directory. Empty if there is none.
[[nodiscard]] std::string command_path(const std::string& name);

}  // namespace orrery::tools
