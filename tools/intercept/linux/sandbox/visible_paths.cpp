// A toolchain in a home directory is shown without its neighbors: ~/.pyenv, but of ~/.cargo only the programs, because
// it also holds credentials.
#include "tools/intercept/linux/sandbox/visible_paths.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <string_view>

#include "sim/language/words.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/intercept/linux/fs/folders.hpp"

namespace orrery::programs {
namespace {

namespace fs = std::filesystem;

constexpr std::array system_directories{"/bin", "/etc", "/lib",  "/lib32", "/lib64", "/libx32",
                                        "/nix", "/opt", "/sbin", "/snap",  "/sys",   "/usr"};
/// The grader itself draws with dot.
constexpr std::string_view toolchain_commands =
    "c++ cargo cc clang clang++ cmake dot g++ gcc go java javac make node python python3 ruby rustc";

fs::path home_of_grader() {
  const char* const home = std::getenv("HOME");
  std::error_code failed;
  return home == nullptr ? fs::path() : fs::canonical(home, failed);
}

/// Whether the directory is the prefix of a toolchain, and not one in which a user keeps other files too.
bool is_toolchain_prefix(const fs::path& prefix) {
  const bool is_home = prefix == "/" || prefix == "/root" || prefix.parent_path() == "/home" ||
                       is_within(home_of_grader().native(), prefix.native());
  const auto has = [&prefix](const char* name) {
    std::error_code failed;
    return is_directory(prefix / name, failed);
  };
  return !is_home && prefix.filename() != ".local" &&
         std::ranges::any_of(std::array{"installs", "lib", "libexec", "versions"}, has);
}

bool is_shown(const VisiblePaths& rules, fs::path path) {
  for (; path.has_relative_path(); path = path.parent_path())
    if (const auto rule = rules.find(path); rule != rules.end()) return rule->second == PathVisibility::visible;
  return false;
}

/// Shows what a path leads to, and every symbolic link on the way. `is_program`: with the toolchain that it is part of.
void show_path(VisiblePaths& rules, const fs::path& path, bool is_program) {
  std::error_code failed;
  if (!exists(path, failed)) return;  // which also rules out a cycle of links
  const auto show = [&rules](const fs::path& each) {
    if (!is_shown(rules, each)) rules[each] = PathVisibility::visible;
  };
  fs::path reached;
  for (auto name = path.begin(); name != path.end(); ++name) {
    if (name->empty() || *name == ".") continue;
    reached = *name == ".." ? reached.parent_path() : reached / *name;
    const bool is_last = std::next(name) == path.end();
    if (const fs::path directory = reached.parent_path(); is_program && is_last &&
                                                          sim::has_word("bin shims", directory.filename().native()) &&
                                                          is_toolchain_prefix(directory.parent_path()))
      show(directory.parent_path());
    if (!is_symlink(reached, failed)) continue;
    show(reached);
    fs::path rest = reached.parent_path() / read_symlink(reached, failed);
    while (++name != path.end()) rest /= *name;
    return show_path(rules, rest, is_program);
  }
  show(reached);
}

/// Hides what ordinary users may not read, because the grader may be root.
void hide_private_entries(VisiblePaths& rules, const fs::path& directory, bool is_recursive) {
  std::error_code failed;
  for (const fs::directory_entry& entry : fs::directory_iterator(directory, failed)) {
    const fs::file_status status = entry.symlink_status(failed);
    if ((status.permissions() & fs::perms::others_read) == fs::perms::none)
      rules[entry.path()] = PathVisibility::hidden;
    else if (is_recursive && is_directory(status))
      hide_private_entries(rules, entry.path(), true);
  }
}

}  // namespace

fs::path rustup_home() {
  const char* const given = std::getenv("RUSTUP_HOME");
  return given != nullptr ? fs::path(given) : home_of_grader() / ".rustup";
}

VisiblePaths paths_visible_to_submission(const std::vector<std::string>& commands,
                                         const std::vector<fs::path>& hidden) {
  VisiblePaths rules;
  for (const char* const directory : system_directories) show_path(rules, directory, false);
  hide_private_entries(rules, "/etc", true);
  hide_private_entries(rules, "/opt", false);
  // The home directory of a system account may be one of the system's.
  if (const fs::path home = home_of_grader();
      is_shown(rules, home) && !sim::has_word("bin sbin usr", home.filename().native()))
    rules[home] = PathVisibility::hidden;

  std::vector<std::string> programs = commands;
  for (const std::string_view name : sim::words_in(toolchain_commands)) programs.emplace_back(name);
  for (const std::string& name : programs)
    if (const fs::path program = tools::installed_program(name); program.is_absolute()) show_path(rules, program, true);
  if (const fs::path rust = rustup_home(); rust.is_absolute()) show_path(rules, rust, false);

  for (const fs::path& each : hidden) {
    const fs::path directory = fs::canonical(each);
    std::erase_if(rules, [&](const auto& rule) { return is_within(rule.first.native(), directory.native()); });
    if (is_shown(rules, directory)) rules[directory] = PathVisibility::hidden;
  }
  return rules;
}

}  // namespace orrery::programs
