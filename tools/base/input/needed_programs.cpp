// Programs are looked up in PATH, in the same way as a shell does.
#include "tools/base/input/needed_programs.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdlib>
#include <initializer_list>
#include <iterator>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <unistd.h>

#include "sim/plan/backend.hpp"
#include "sim/scenario/binding.hpp"
#include "tools/base/input/host.hpp"

namespace orrery::tools {
namespace {

constexpr std::array packages = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"/usr/share/java/zookeeper.jar", "libzookeeper-java"},
    {"curl", "curl"},
    {"etcd", "etcd-server"},
    {"java", "default-jre-headless"},
    {"memcached", "memcached"},
    {"nginx", "nginx-light"},
    {"node", "nodejs"},
    {"npm", "npm"},
    {"python", "python-is-python3"},
    {"python3", "python3"},
    {"redis-cli", "redis-tools"},
    {"redis-sentinel", "redis-sentinel"},
    {"redis-server", "redis-server"},
    {"valkey-server", "valkey-server"},
});

bool is_one_of(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

/// Splits a shell command line into commands, and each command into words.
std::vector<std::vector<std::string>> split_calls(std::string_view text) {
  std::vector<std::vector<std::string>> calls(1);
  std::string word;
  bool is_word = false;
  char quote = '\0';
  const auto end_word = [&] {
    if (std::exchange(is_word, false)) calls.back().push_back(std::exchange(word, ""));
  };
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char letter = text[at];
    const bool is_quote = quote == '\0' ? letter == '\'' || letter == '"' : letter == quote;
    if (is_quote) {
      quote = quote == '\0' ? letter : '\0';
      is_word = true;
    } else if (quote == '\0' && is_one_of({&letter, 1}, {" ", "\t"})) {
      end_word();
    } else if (quote == '\0' && is_one_of({&letter, 1}, {";", "&", "|", "(", ")", "\n"})) {
      end_word();
      calls.emplace_back();
    } else {
      const bool is_escaped = letter == '\\' && quote != '\'' && at + 1 < text.size();
      word += is_escaped ? text[++at] : letter;
      is_word = true;
    }
  }
  end_word();
  return calls;
}

/// Removes the words before the program's name.
void drop_beginning(std::vector<std::string>& call) {
  auto word = call.begin();
  while (word != call.end() &&
         (word->find('=') != std::string::npos ||
          is_one_of(*word, {"exec", "env", "-C", "while", "until", "do", "if", "then", "else", "!"})))
    word += *word == "-C" && word + 1 != call.end() ? 2 : 1;
  call.erase(call.begin(), word);
}

/// Removes and returns the text up to the first `between`.
std::string_view take_first(std::string_view& text, char between) {
  const std::size_t end = std::min(text.find(between), text.size());
  const std::string_view first = text.substr(0, end);
  text.remove_prefix(std::min(end + 1, text.size()));
  return first;
}

}  // namespace

std::vector<std::string> parts_of_path_list(std::string_view list) {
  std::vector<std::string> parts;
  while (!list.empty()) parts.emplace_back(take_first(list, ':'));
  return parts;
}

std::string installed_program(std::string_view program) {
  if (program.starts_with('/')) return access(std::string(program).c_str(), R_OK) == 0 ? std::string(program) : "";
  const char* const path = std::getenv("PATH");
  for (const std::string& folder : parts_of_path_list(path == nullptr ? "" : path))
    if (std::string file = fmt::format("{}/{}", folder, program); access(file.c_str(), X_OK) == 0) return file;
  return {};
}

std::vector<std::vector<std::string>> calls_in(std::string_view command) {
  std::vector<std::vector<std::string>> calls;
  for (std::vector<std::string>& call : split_calls(command)) {
    drop_beginning(call);
    if (call.empty()) continue;
    std::vector<std::vector<std::string>> inner;
    if (call.size() > 2 && is_one_of(call[0], {"sh", "bash", "/bin/sh", "/bin/bash"}) && call[1] == "-c")
      inner = calls_in(call[2]);
    calls.push_back(std::move(call));
    std::move(inner.begin(), inner.end(), std::back_inserter(calls));
  }
  return calls;
}

std::vector<NeededProgram> needed_programs(std::string_view command) {
  std::vector<NeededProgram> needed;
  for (const std::vector<std::string>& call : calls_in(command))
    for (const std::string& word : call)
      for (const std::string& part : parts_of_path_list(word)) {
        const auto* const known =
            std::find_if(packages.begin(), packages.end(), [&](const auto& each) { return each.first == part; });
        const bool is_argument = &word != &call.front() && !part.starts_with('/');
        if (known != packages.end() && !is_argument) needed.push_back({part, known->second});
      }
  return needed;
}

std::string missing_program(const NeededProgram& needed) {
  constexpr std::string_view project = "{cwd}/";
  const bool is_in_project = needed.name.starts_with(project);
  const std::string name = needed.name.substr(is_in_project ? project.size() : 0);
  if (packed_host() || (is_in_project ? access(name.c_str(), R_OK) == 0 : !installed_program(name).empty())) return "";
  if (is_in_project) return fmt::format("{} is not installed; run `{}`", name, needed.package);
  return fmt::format("{} is not installed; on Debian, install the package {}", name, needed.package);
}

std::string missing_program(std::string_view command) {
  for (const NeededProgram& each : needed_programs(command))
    if (std::string missing = missing_program(each); !missing.empty()) return missing;
  return "";
}

std::vector<std::string> commands_of(const sim::Plan& plan) {
  std::vector<std::string> commands;
  if (!sim::backend_of(*plan.system).runs_binaries) return commands;
  std::vector<NodeId> nodes = plan.system_setup.servers;
  for (const AddedNodes& group : plan.system->added)
    if (group.runs_commands) std::ranges::copy(plan.system_setup.added_called(group.name), std::back_inserter(nodes));
  std::vector<std::string> in_images;
  if (const auto images = plan.system_setup.options.find("images"); images != plan.system_setup.options.end())
    for (const auto& [names, image] : std::get<Texts>(images->second))
      std::ranges::copy(scenario::names_in(names), std::back_inserter(in_images));
  const auto has_image = [&](const std::string& name) { return std::ranges::count(in_images, name) != 0; };
  for (const NodeId node : nodes) {
    const OptionValues options = plan.system_setup.options_of(node);
    if (options.contains("image")) in_images.push_back(plan.system_setup.name_of(node));
    if (has_image(plan.system_setup.name_of(node))) continue;
    for (const char* name : {"run", "command"})
      if (const auto command = options.find(name); command != options.end())
        commands.push_back(std::get<std::string>(command->second));
  }
  for (const char* name : {"prepare", "ready"})
    if (const auto by_node = plan.system_setup.options.find(name); by_node != plan.system_setup.options.end())
      for (const auto& [names, command] : std::get<Texts>(by_node->second))
        if (!std::ranges::all_of(scenario::names_in(names), has_image)) commands.push_back(command);
  return commands;
}

std::string missing_program(const sim::Plan& plan) {
  for (const std::string& command : commands_of(plan))
    if (std::string missing = missing_program(command); !missing.empty()) return missing;
  const auto needs = plan.system_setup.options.find("needs");
  if (!sim::backend_of(*plan.system).runs_binaries || needs == plan.system_setup.options.end()) return "";
  for (const auto& [name, package] : std::get<Texts>(needs->second))
    if (std::string missing = missing_program(NeededProgram{name, package}); !missing.empty()) return missing;
  return "";
}

}  // namespace orrery::tools
