// Some programs find their files from the path by which they were started, without resolving links. They get a
// launcher script instead of a link.
#include "tools/intercept/linux/fs/command_links.hpp"

#include <cstdlib>
#include <filesystem>
#include <string_view>

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/base/console/text.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/host.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/base/input/run_inputs.hpp"
#include "tools/intercept/linux/fs/seen_paths.hpp"
#include "tools/intercept/linux/sandbox/sandbox.hpp"

namespace orrery::programs {
namespace {

constexpr std::string_view standard_search_path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

std::string users_search_path() {
  const char* const path = std::getenv("PATH");
  return path == nullptr ? std::string(standard_search_path) : path;
}

bool is_first_in_standard_path(const std::filesystem::path& command) {
  std::error_code failed;
  for (const std::filesystem::path directory : tools::parts_of_path_list(standard_search_path))
    if (exists(std::filesystem::symlink_status(tools::host_path(directory / command.filename()), failed)))
      return directory == command.parent_path();
  return false;
}

/// Shell scripts use $0, and Python looks for its virtual environment beside the name by which it was found.
bool needs_own_path(const std::filesystem::path& command) {
  constexpr std::size_t interpreter_line_max = 256;
  std::error_code failed;
  if (command.filename().native().starts_with("python") && exists(command.parent_path() / "../pyvenv.cfg", failed))
    return true;
  const std::string start = tools::read_beginning(command, interpreter_line_max);
  return start.starts_with("#!") && (start.substr(0, start.find('\n')) + " ").contains("sh ");
}

std::string launcher_script(const std::filesystem::path& command) {
  // A version manager's shim searches PATH without its own directory, and must not find this script again.
  const bool is_shim = command.parent_path().filename() == "shims";
  return fmt::format("#!/bin/sh\n{}exec {} \"$@\"\n",
                     is_shim ? fmt::format("PATH={}\n", tools::shell_word(users_search_path())) : "",
                     tools::shell_word(command.string()));
}

/// Scripts find an installation as `$(dirname $(which NAME))/..`. That leads to the one of the latest command.
void link_installation(const Sandbox& sandbox, const std::filesystem::path& command) {
  const std::filesystem::path prefix = command.parent_path().parent_path();
  const Descriptor links =
      open_as_seen_by(sandbox.init_process(), std::filesystem::path(fixed_commands_path).parent_path());
  std::error_code failed;
  for (const auto& entry : std::filesystem::directory_iterator(tools::host_path(prefix), failed)) {
    const std::filesystem::path name = entry.path().filename();
    unlinkat(links.get(), name.c_str(), 0);
    static_cast<void>(!symlinkat(sandbox.places().fixed_paths.fixed(prefix / name).c_str(), links.get(), name.c_str()));
  }
}

}  // namespace

std::string node_search_path() {
  if (!has_fixed_paths()) return users_search_path();
  std::string path = fmt::format("{}:{}", fixed_commands_path, standard_search_path);
  for (const std::string& directory : tools::parts_of_path_list(users_search_path()))
    if (!directory.empty() && !directory.starts_with('/') && !directory.starts_with('~'))
      path += ":" + directory;  // only the node can resolve it
  return path;
}

void provide_command(const Sandbox& sandbox, const std::string& name) {
  if (name.empty() || name.contains('/')) return;
  if (std::optional<tools::InputLog>& log = tools::input_log()) log->commands.insert(name);
  const std::string command = tools::command_path(name);
  if (command.empty() || is_first_in_standard_path(command)) return;
  link_installation(sandbox, command);
  const std::string seen = sandbox.places().fixed_paths.fixed(command);
  const Descriptor directory = open_as_seen_by(sandbox.init_process(), std::string(fixed_commands_path));
  if (!needs_own_path(tools::host_path(command)))
    return static_cast<void>(!symlinkat(seen.c_str(), directory.get(), name.c_str()));
  const Descriptor script(openat(directory.get(), name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0700));
  if (!script.is_open()) return;  // it is there already
  write_fully(script.get(), launcher_script(seen));
  fchmod(script.get(), 0755);
}

}  // namespace orrery::programs
