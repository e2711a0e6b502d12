// Nothing is cached, because the grader of labs changes its working directory and its mounts.
#include "tools/base/input/host.hpp"

#include <cstdlib>
#include <filesystem>

#include <unistd.h>

#include "tools/base/input/needed_programs.hpp"
#include "tools/base/input/shipped.hpp"

namespace orrery::tools {

std::optional<PackedHost>& packed_host() {
  static std::optional<PackedHost> host;
  return host;
}

std::string host_path(const std::string& path) {
  const std::optional<PackedHost>& packed = packed_host();
  return packed && !path.empty() ? packed->root + path : path;
}

std::string project_directory() {
  if (const std::optional<PackedHost>& packed = packed_host()) return packed->project;
  std::error_code failed;
  return std::filesystem::current_path(failed);
}

std::string drivers_directory() {
  if (const std::optional<PackedHost>& packed = packed_host()) return packed->drivers;
  std::error_code failed;
  return std::filesystem::canonical(located("scenarios/programs/drivers"), failed);
}

std::string command_path(const std::string& name) {
  if (const std::optional<PackedHost>& packed = packed_host()) {
    const auto found = packed->commands.find(name);
    return found == packed->commands.end() ? "" : found->second;
  }
  const char* const path = std::getenv("PATH");
  std::error_code failed;
  for (const std::filesystem::path directory : parts_of_path_list(path == nullptr ? "" : path))
    if (directory.is_absolute() && is_regular_file(directory / name, failed) &&
        access((directory / name).c_str(), X_OK) == 0)
      return canonical(directory, failed) / name;
  return {};
}

}  // namespace orrery::tools
