// A program is asked for its version only if its flag for that is known. Any other might start serving instead.
#include "tools/base/input/program_versions.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/digest.hpp"
#include "tools/base/console/subprocess.hpp"
#include "tools/base/input/host.hpp"
#include "tools/base/input/needed_programs.hpp"

namespace orrery::tools {
namespace {

constexpr std::array version_flags = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"etcd", "--version"},
    {"java", "-version"},
    {"memcached", "-V"},
    {"nginx", "-v"},
    {"node", "--version"},
    {"python3", "--version"},
    {"redis-sentinel", "--version"},
    {"redis-server", "--version"},
    {"valkey-server", "--version"},
});

/// The first version number in the text, such as 7.0.15, or empty if there is none.
std::string version_in(std::string_view text) {
  constexpr std::string_view digits = "0123456789";
  for (std::size_t at = text.find_first_of(digits); at != std::string_view::npos; at = text.find_first_of(digits, at)) {
    const std::size_t end = std::min(text.find_first_not_of("0123456789.", at), text.size());
    const std::string_view number = text.substr(at, text.find_last_of(digits, end - 1) + 1 - at);
    if (number.contains('.')) return std::string(number);
    at = end;
  }
  return {};
}

std::string reported_version(std::string_view program) {
  const auto* const known =
      std::find_if(version_flags.begin(), version_flags.end(), [&](const auto& each) { return each.first == program; });
  if (known == version_flags.end()) return {};
  const ToolResult result = run_tool({std::string(known->first), std::string(known->second)});
  return version_in(result.output + result.errors);
}

/// Empty if the path is not a file.
std::string version_of_file(const std::filesystem::path& path) {
  std::error_code failed;
  if (!std::filesystem::is_regular_file(path, failed)) return {};
  if (path.extension() == ".jar" && std::filesystem::is_symlink(path, failed))  // Debian links x.jar to x-VERSION.jar
    if (std::string version = version_in(std::filesystem::canonical(path, failed).filename().string());
        !version.empty())
      return version;
  std::ifstream file(path, std::ios::binary);
  const std::string bytes(std::istreambuf_iterator<char>(file), {});
  return fmt::format("digest {:016x}", name_hash(bytes));
}

void add_word(const std::string& word, bool is_called, std::map<std::string, std::string>& versions) {
  constexpr std::string_view here = "{cwd}/";
  if (versions.contains(word) || word.starts_with("/dev/") || word.starts_with("/proc/")) return;
  std::string version = is_called ? reported_version(word) : std::string();
  if (word.starts_with(here)) version = version_of_file(word.substr(here.size()));
  if (word.starts_with('/')) version = version_of_file(word);
  if (version.empty() && is_called) version = version_of_file(installed_program(word));
  if (!version.empty()) versions.emplace(word, std::move(version));
}

std::map<std::string, std::string> versions_of(const sim::Plan& plan) {
  std::map<std::string, std::string> versions;
  if (packed_host()) return versions;  // those of this machine are not used
  for (const std::string& command : commands_of(plan))
    for (const std::vector<std::string>& call : calls_in(command))
      for (const std::string& word : call)
        for (const std::string& part : parts_of_path_list(word)) add_word(part, &word == &call.front(), versions);
  if (plan.system->load_images != nullptr)
    for (const auto& [source, digest] : plan.system->load_images(plan.system_setup))
      versions["image " + source] = digest;
  return versions;
}

constexpr std::string_view before_version = ": ";

}  // namespace

std::vector<std::string> program_versions(const sim::Plan& plan) {
  std::vector<std::string> lines;
  for (const auto& [name, version] : versions_of(plan))
    lines.push_back(fmt::format("{}{}{}", name, before_version, version));
  return lines;
}

std::string other_versions(const scenario::Scenario& scenario) {
  const scenario::JsonValue* const origin = scenario.document.root.find("origin");
  const scenario::JsonValue* const named = origin == nullptr ? nullptr : origin->find("programs");
  if (named == nullptr) return {};
  const std::map<std::string, std::string> present = versions_of(scenario.plan);
  std::vector<std::string> others;
  for (const scenario::JsonValue& line : named->items) {
    const std::size_t end = line.text.rfind(before_version);
    const auto found = end == std::string::npos ? present.end() : present.find(line.text.substr(0, end));
    if (found == present.end()) continue;
    if (const std::string was = line.text.substr(end + before_version.size()); was != found->second)
      others.push_back(
          fmt::format("{} was {} when recorded and is {} on this machine", found->first, was, found->second));
  }
  if (others.empty()) return {};
  return fmt::format("it was recorded with different binaries and may behave differently: {}", fmt::join(others, "; "));
}

}  // namespace orrery::tools
