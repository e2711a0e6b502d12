// Each node starts in its own directory, so a command's references to files in the caller's directory are rewritten to
// start with {cwd}.
#include "tools/intercept/compose/given.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "sim/scenario/binding.hpp"
#include "sim/scenario/reader.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/cells.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/shell_words.hpp"
#include "tools/intercept/compose/job_services.hpp"
#include "tools/intercept/compose/nodes.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view forms = "a Compose file, or nodes and their command: 'n1..n3=python3 store.py --port 6379'";

/// Rewrites `store.py` as `{cwd}/store.py` if that file exists. `is_first`: the word is the program, which a shell
/// looks up in PATH unless it contains a slash.
std::string placed(std::string_view word, bool is_first, const fs::path& here) {
  const std::size_t begin = is_first ? 0 : word.rfind('=') + 1;
  const std::string path(word.substr(begin));
  std::error_code failed;
  if (path.empty() || quoted_word(path) != path || fs::path(path).is_absolute() || (is_first && !path.contains('/')) ||
      !fs::is_regular_file(here / path, failed))
    return std::string(word);
  return fmt::format("{}'{{cwd}}/{}'", word.substr(0, begin), fs::path(path).lexically_normal().generic_string());
}

std::string with_places(std::string_view command, const fs::path& here) {
  std::string result;
  bool is_first = true;
  while (!command.empty()) {
    const std::size_t indent = std::min(command.find_first_not_of(' '), command.size());
    result += command.substr(0, indent);
    command.remove_prefix(indent);
    const std::string_view word = command.substr(0, command.find(' '));
    command.remove_prefix(word.size());
    result += placed(word, is_first, here);
    is_first = is_first && (word == "exec" || word.contains('='));
  }
  return result;
}

/// Whether the argument looks like node names with a command, even if it is malformed.
bool is_command(const std::string& given) {
  std::error_code failed;
  return given.contains('=') && !fs::exists(given, failed);
}

/// An option that takes `NAME=COMMAND`, for error messages.
struct CommandOption {
  std::string_view name;
  std::string_view forms;
};

ProgramNode program_node_of(const std::string& given, const CommandOption& option, const fs::path& here) {
  const std::size_t equals = given.find('=');
  const std::string names(trimmed(std::string_view(given).substr(0, equals)));
  const std::string_view command = trimmed(std::string_view(given).substr(equals + 1));
  if (names.empty() || command.empty())
    throw BadInput(fmt::format("{} '{}': expected {}", option.name, given, option.forms));
  for (const std::string& name : scenario::names_in(names))
    if (!scenario::is_name(name))
      throw BadInput(
          fmt::format("{} '{}': \"{}\" is not a valid node name: expected a letter followed by letters, digits "
                      "and _; or {}",
                      option.name, given, name, option.forms));
  if (option.name == "--suite") return {names, std::string(command)};
  if (option.name != "--programs" && calls_test_runner(command))
    return {names,
            fmt::format("cd '{{cwd}}' && {}{}",
                        command.contains("pytest") ? "export PYTEST_ADDOPTS=--junitxml={junit} && " : "", command)};
  return {names, with_places(command, here)};
}

/// Removes the nodes that share a name with `node`. It inherits their dependencies and host names.
void make_room_for(ProgramNode& node, ProgramNodes& programs) {
  const std::vector<std::string> names = scenario::names_in(node.names);
  const auto is_one = [&names](const std::string& name) { return std::ranges::find(names, name) != names.end(); };
  std::erase_if(programs.nodes, [&](const ProgramNode& other) {
    const std::vector<std::string> others = scenario::names_in(other.names);
    const auto shared = std::ranges::find_if(others, is_one);
    if (shared == others.end()) return false;
    std::ranges::remove_copy_if(other.after, std::back_inserter(node.after), is_one, &Dependency::service);
    if (!other.aliases.empty()) node.aliases.emplace_back(*shared, other.aliases.front().second);
    if (names.size() == 1 && other.options.contains("hostname")) node.options["hostname"] = other.options["hostname"];
    return true;
  });
}

constexpr std::string_view job_forms = "the name of a service, or a name and a command: 'load=python3 load.py'";

/// A service that an option makes a job.
struct NamedJob {
  std::string service;
  std::string_view option;
  ProgramNode::Role role;
};

struct SortedArguments {
  std::vector<std::string> files;
  std::vector<ProgramNode> commands;
  std::vector<NamedJob> jobs;
};

SortedArguments sorted_arguments(const ProgramArguments& arguments, const fs::path& here) {
  SortedArguments sorted;
  for (const std::string& each : arguments.programs) {
    if (each.empty()) throw BadInput(fmt::format("--programs: expected {}", forms));
    if (is_command(each))
      sorted.commands.push_back(program_node_of(each, {"--programs", forms}, here));
    else
      sorted.files.push_back(each);
  }
  std::ranges::copy(arguments.files, std::back_inserter(sorted.files));
  const auto add_jobs = [&](const std::vector<std::string>& values, std::string_view option, ProgramNode::Role role) {
    for (const std::string& each : values)
      if (!each.contains('='))
        sorted.jobs.push_back({each, option, role});
      else
        sorted.commands.emplace_back(program_node_of(each, {option, job_forms}, here)).role = role;
  };
  add_jobs(arguments.setup, "--setup", ProgramNode::Role::setup);
  add_jobs(arguments.drivers, "--driver", ProgramNode::Role::driver);
  add_jobs(arguments.final_checks, "--final", ProgramNode::Role::final_check);
  add_jobs(arguments.probes, "--probe", ProgramNode::Role::probe);
  add_jobs(arguments.suites, "--suite", ProgramNode::Role::suite);
  return sorted;
}

/// The override file that `docker compose` would also read, such as `compose.override.yaml`.
fs::path override_of(const fs::path& file) {
  return file.parent_path() / fmt::format("{}.override{}", file.stem().string(), file.extension().string());
}

std::string text_of_file(std::istream& in, const std::string& file) {
  try {
    return plain_input(in, file);
  } catch (const BadInput& error) {
    if (file == "-" || fs::exists(file)) throw;
    throw BadInput(fmt::format("{}; expected {}", error.what(), forms));
  }
}

std::string compose_command_for(const std::vector<std::string>& files, const ProgramArguments& arguments) {
  std::string command = "docker compose";
  for (const std::string& file : files)
    if (files.front() != "-") command += " -f " + shell_word(file);
  for (const std::string& file : arguments.env_files) command += " --env-file " + shell_word(file);
  for (const std::string& profile : arguments.profiles) command += " --profile " + shell_word(profile);
  return command;
}

ProgramNodes import_compose(std::istream& in, const SortedArguments& sorted, const ProgramArguments& arguments,
                            const fs::path& here) {
  const std::string& first = sorted.files.front();
  ComposeInput input{{}, first == "-" ? here : (here / first).parent_path(), arguments.env_files};
  for (const std::string& file : sorted.files)
    input.files.push_back({file == "-" ? "standard input" : file, text_of_file(in, file)});
  ServiceSelection selection{arguments.profiles, {}, arguments.without};
  for (const NamedJob& job : sorted.jobs) selection.wanted.push_back(job.service);
  Compose compose = read_compose(input, selection);
  if (const fs::path other = override_of(first); sorted.files.size() == 1 && fs::exists(other))
    compose.left_out.push_back({fmt::format("`{}`", other.string()), {}, "this file was not read; add it with -f"});

  NodeRequest request{here, {arguments.images, arguments.no_images, compose_command_for(sorted.files, arguments)}};
  for (const ProgramNode& node : sorted.commands)
    std::ranges::copy(scenario::names_in(node.names), std::back_inserter(request.replaced));
  try {
    return nodes_of(std::move(compose), request);
  } catch (const BadInput& error) {
    throw BadInput(fmt::format("{}: {}", input.files.front().name, error.what()));
  }
}

}  // namespace

bool calls_test_runner(std::string_view command) {
  constexpr std::array runners{"pytest ", " -m unittest ", " go test ", " --test ", " npm test ", " cargo test "};
  const std::string words = fmt::format(" {} ", command);
  return std::ranges::any_of(runners, [&](const char* each) { return words.contains(each); });
}

GivenPrograms given_programs(std::istream& in, const ProgramArguments& given, const fs::path& here) {
  SortedArguments sorted = sorted_arguments(given, here);
  if (sorted.files.empty() && given.has_compose_options())
    throw BadInput("--env-file, --image, --no-images, --profile and --without need a Compose file: --programs FILE");
  ProgramNodes programs = sorted.files.empty() ? ProgramNodes() : import_compose(in, sorted, given, here);
  for (ProgramNode& command : sorted.commands) make_room_for(command, programs);
  std::ranges::copy(sorted.commands, std::back_inserter(programs.nodes));
  for (const NamedJob& job : sorted.jobs) {
    ProgramNode* const node = node_of_service(programs, job.service);
    if (node == nullptr) throw BadInput(fmt::format("{} '{}': expected {}", job.option, job.service, job_forms));
    node->role = job.role;
    node->is_role_given = true;
  }
  infer_jobs(programs);
  settle_start_order(programs);
  if (programs.nodes.empty()) throw BadInput("--programs: no service is enabled; check --profile and --without");
  if (std::ranges::all_of(programs.nodes, &ProgramNode::is_job))
    throw BadInput("--programs: every node is a job; expected at least one server");
  return {std::move(programs), sorted.files.empty() ? "" : sorted.files.front()};
}

}  // namespace orrery::tools
