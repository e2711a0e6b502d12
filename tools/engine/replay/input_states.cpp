// Paths in the project are stored relative to it, so that another checkout has the same states.
#include "tools/engine/replay/input_states.hpp"

#include <algorithm>
#include <array>
#include <deque>
#include <filesystem>
#include <fstream>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/resource.h>
#include <sys/utsname.h>

#include "algorithms/process/digest.hpp"
#include "tools/base/input/host.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view command_prefix = "command ";
constexpr std::string_view missing_state = "missing";

/// Converts between the host's paths and the keys of InputStates.
class InputNames {
 public:
  [[nodiscard]] std::string name_of(const std::string& path) const {
    for (const auto& [name, directory] : directories_)
      if (directory.size() > 1 && (path + "/").starts_with(directory + "/"))
        return name + path.substr(directory.size());
    return path;
  }
  [[nodiscard]] std::string path_of(const std::string& key) const {
    for (const auto& [name, directory] : directories_)
      if (key.starts_with(name)) return directory + key.substr(name.size());
    return key;
  }

 private:
  std::array<std::pair<std::string, std::string>, 2> directories_{
      {{"{drivers}", drivers_directory()}, {"{cwd}", project_directory()}}};
};

/// Follows a path as the kernel does, up to its first missing component. Nodes have their own /proc and /sys.
void add_path_components(const fs::path& path, std::set<std::string>& used) {
  constexpr int links_max = 40;
  std::deque<fs::path> rest(path.begin(), path.end());
  fs::path reached;
  for (int links = 0; !rest.empty() && links < links_max;) {
    const fs::path name = rest.front();
    rest.pop_front();
    if (name.empty() || name == ".") continue;
    reached = name == ".." ? reached.parent_path() : reached / name;
    if (reached == "/proc" || reached == "/sys") return;
    used.insert(reached);
    std::error_code failed;
    const fs::file_status status = fs::symlink_status(host_path(reached), failed);
    if (!exists(status)) return;
    if (!is_symlink(status)) continue;
    const fs::path target = fs::read_symlink(host_path(reached), failed);
    rest.insert(rest.begin(), target.begin(), target.end());
    reached = reached.parent_path();
    ++links;
  }
}

std::uint64_t hash_of_contents(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::string chunk(1U << 16U, '\0');
  std::uint64_t hash = 0;
  while (file.read(chunk.data(), std::ssize(chunk)).gcount() > 0)
    hash = mix(hash, name_hash({chunk.data(), static_cast<std::size_t>(file.gcount())}));
  return hash;
}

std::string current_state(const InputNames& names, const std::string& key, bool is_listed) {
  if (key.starts_with(command_prefix)) {
    const std::string command = command_path(key.substr(command_prefix.size()));
    return command.empty() ? std::string(missing_state) : names.name_of(command);
  }
  const std::string path = names.path_of(key);
  std::error_code failed;
  const fs::file_status status = fs::symlink_status(host_path(path), failed);
  if (!exists(status)) return std::string(missing_state);
  if (is_symlink(status)) return "link " + names.name_of(fs::read_symlink(host_path(path), failed));
  if (is_regular_file(status)) return fmt::format("file {:016x}", hash_of_contents(host_path(path)));
  if (!is_directory(status)) return "special";
  return is_listed ? fmt::format("listing {:016x}", name_hash(fmt::to_string(fmt::join(listed_entries(path), "/"))))
                   : "directory";
}

/// Whether a difference would say nothing: nodes get their own version of the file, or the files in it are compared.
bool is_incidental(const std::string& key, const std::string& state) {
  constexpr std::array<std::string_view, 6> generated{"/etc/hostname",   "/etc/hosts",       "/etc/localtime",
                                                      "/etc/machine-id", "/etc/resolv.conf", "/etc/timezone"};
  if (key.starts_with("/run/") || key.starts_with("/dev/") || std::ranges::count(generated, key) != 0) return true;
  return key.starts_with('/') && (state == "directory" || (state == missing_state && key.starts_with("/tmp/")));
}

std::string change_text(std::string key, const std::string& before, const std::string& now) {
  if (constexpr std::string_view project = "{cwd}/"; key.starts_with(project)) key.erase(0, project.size());
  if (key == "{cwd}") key = "the working directory";
  if (now == missing_state) return key + " is missing";
  if (before == missing_state) return key + " is new";
  if (key.starts_with(command_prefix)) return fmt::format("the {} is {} instead of {}", key, now, before);
  return key + (before.starts_with("listing") ? " has other entries" : " has changed");
}

std::string processor_field(std::string_view name) {
  std::ifstream file("/proc/cpuinfo");
  for (std::string line; std::getline(file, line);)
    if (const std::size_t colon = line.find(": "); line.starts_with(name) && colon != std::string::npos)
      return line.substr(colon + 2);
  return {};
}

}  // namespace

std::vector<std::string> listed_entries(const std::string& directory) {
  std::vector<std::string> names;
  std::error_code failed;
  for (const auto& entry : fs::directory_iterator(host_path(directory), failed))
    names.push_back(entry.path().filename());
  hide_own_outputs(host_path(directory), names);
  std::ranges::sort(names);
  return names;
}

std::set<std::string> paths_used_by(const InputLog& log) {
  std::set<std::string> used;
  for (const auto* paths : {&log.looked_up, &log.listed})
    for (const std::string& path : *paths) add_path_components(path, used);
  for (const std::string& name : log.commands) add_path_components(command_path(name), used);
  return used;
}

bool path_reveals_secret(const std::string& path, const SecretMask& secrets) {
  const auto reveals = [&](const std::string& text) {
    return secrets.occurs_in(text) && secrets.occurs_in(InputNames().name_of(text));
  };
  std::error_code failed;
  if (!reveals(path) && !reveals(fs::read_symlink(host_path(path), failed))) return false;
  const std::string key = InputNames().name_of(path);
  const auto is_below = [&](const char* directory) { return key.starts_with(directory); };
  return std::ranges::none_of(std::array{"/etc/", "/run/", "/usr/", "/var/"}, is_below) ||
         !exists(fs::symlink_status(host_path(path), failed));
}

InputStates input_states(const InputLog& log) {
  const InputNames names;
  SecretMask secrets;
  for (const std::string& value : log.secrets) secrets.add(value, {});
  InputStates states;
  for (const std::string& path : paths_used_by(log)) {
    if (path_reveals_secret(path, secrets)) continue;
    const std::string key = names.name_of(path);
    if (std::string state = current_state(names, key, log.listed.contains(path)); !is_incidental(key, state))
      states[key] = std::move(state);
  }
  for (const std::string& name : log.commands) {
    if (const std::string path = command_path(name); path_reveals_secret(path.empty() ? name : path, secrets)) continue;
    const std::string key = std::string(command_prefix) + name;
    states[key] = current_state(names, key, false);
  }
  return states;
}

InputStates machine_states() {
  constexpr rlim_t files_of_a_node = 16'384;
  utsname system{};
  uname(&system);
  rlimit files{};
  getrlimit(RLIMIT_NOFILE, &files);
  return {{"kernel", system.release},
          {"processor", fmt::format("{} (features {:08x})", processor_field("model name"),
                                    name_hash(processor_field("flags")) >> 32U)},
          {"limit on open files", fmt::to_string(std::min(files.rlim_max, files_of_a_node))}};
}

std::vector<std::string> changed_inputs(const InputStates& files, const InputStates& machine) {
  const InputNames names;
  std::vector<std::string> in_project;
  std::vector<std::string> others;
  for (const auto& [name, now] : machine.empty() ? InputStates() : machine_states())
    if (const auto before = machine.find(name); before != machine.end() && before->second != now)
      others.push_back(fmt::format("the {} is {} instead of {}", name, now, before->second));
  for (const auto& [key, before] : files) {
    const bool is_listed = before.starts_with("listing");
    if (const std::string now = current_state(names, key, is_listed); now != before)
      (key.starts_with('/') || is_listed ? others : in_project).push_back(change_text(key, before, now));
  }
  in_project.insert(in_project.end(), others.begin(), others.end());
  return in_project;
}

}  // namespace orrery::tools
