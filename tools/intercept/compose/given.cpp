// Each node starts in its own directory, so a command's references to files in the caller's directory are rewritten to
// start with {cwd}.
#include "tools/intercept/compose/given.hpp"

#include <algorithm>
#include <iterator>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/scenario/binding.hpp"
#include "sim/scenario/reader.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/cells.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/shell_words.hpp"
#include "tools/intercept/compose/job_services.hpp"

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
  if (path.empty() || quoted_word(path) != path || fs::path(path).is_absolute() ||
      (is_first && path.find('/') == std::string::npos) || !fs::is_regular_file(here / path, failed))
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
    is_first = is_first && (word == "exec" || word.find('=') != std::string_view::npos);
  }
  return result;
}

/// Whether the argument looks like node names with a command, even if it is malformed.
bool is_command(const std::string& given) {
  std::error_code failed;
  return given.find('=') != std::string::npos && !fs::exists(given, failed);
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
  return {names, with_places(command, here)};
}

/// Removes the nodes that share a name with `node`. It inherits what they wait for.
void make_room_for(ProgramNode& node, ProgramNodes& programs) {
  const std::vector<std::string> names = scenario::names_in(node.names);
  const auto is_one = [&names](const std::string& name) { return std::ranges::find(names, name) != names.end(); };
  std::erase_if(programs.without_command, is_one);
  std::erase_if(programs.nodes, [&](const ProgramNode& other) {
    if (std::ranges::none_of(scenario::names_in(other.names), is_one)) return false;
    std::ranges::remove_copy_if(other.waits_for, std::back_inserter(node.waits_for), is_one);
    return true;
  });
}

void add_given_jobs(const std::vector<std::string>& given, std::string_view option, ProgramNode::Role role,
                    const fs::path& here, ProgramNodes& programs) {
  constexpr std::string_view job_forms = "the name of a service, or a name and a command: 'load=python3 load.py'";
  for (const std::string& each : given) {
    if (each.find('=') != std::string::npos) {
      ProgramNode job = program_node_of(each, {option, job_forms}, here);
      job.role = role;
      make_room_for(job, programs);
      programs.nodes.push_back(std::move(job));
    } else if (ProgramNode* const service = node_of_service(programs, each)) {
      service->role = role;
    } else {
      throw BadInput(fmt::format("{} '{}': expected {}", option, each, job_forms));
    }
  }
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

}  // namespace

GivenPrograms given_programs(std::istream& in, const ProgramArguments& given, const fs::path& here) {
  GivenPrograms programs;
  std::vector<ProgramNode> commands;
  std::string file;  // the compose file, for error messages
  for (const std::string& each : given.programs) {
    if (each.empty()) throw BadInput(fmt::format("--programs: expected {}", forms));
    if (is_command(each)) {
      commands.push_back(program_node_of(each, {"--programs", forms}, here));
      continue;
    }
    if (!file.empty())
      throw BadInput(fmt::format(
          "{0} and {1}: expected one Compose file; merge them with docker compose -f {0} -f {1} config", file, each));
    file = each == "-" ? "standard input" : each;
    programs.source = each == "-" ? "" : each;
    const fs::path folder = each == "-" ? here : fs::absolute(each).parent_path();
    Compose compose = read_compose(file, text_of_file(in, each), folder);
    if (const fs::path other = override_of(folder / fs::path(each).filename()); fs::exists(other))
      compose.left_out.push_back(
          {fmt::format("`{}`", other.filename().string()),
           {},
           "this override file was not read; `docker compose config` merges both files into one"});
    programs.nodes = nodes_of(std::move(compose), here);
  }
  std::vector<ProgramNode>& nodes = programs.nodes.nodes;
  const std::vector<std::string> tests = test_services(programs.nodes);
  for (ProgramNode& command : commands) make_room_for(command, programs.nodes);
  std::ranges::copy(commands, std::back_inserter(nodes));
  add_given_jobs(given.setup, "--setup", ProgramNode::Role::setup, here, programs.nodes);
  add_given_jobs(given.drivers, "--driver", ProgramNode::Role::driver, here, programs.nodes);
  add_given_jobs(given.final_checks, "--final", ProgramNode::Role::final_check, here, programs.nodes);
  for (const std::string& name : tests) {
    ProgramNode* const node = node_of_service(programs.nodes, name);
    if (node == nullptr || node->is_job() || std::ranges::count(commands, node->names, &ProgramNode::names) > 0)
      continue;
    node->role = ProgramNode::Role::driver;
    programs.nodes.left_out.push_back(
        {fmt::format("`{}`", name),
         {},
         "looks like a test, so it is a driver; if it is a server, move it from `drivers` to `nodes`"});
  }
  settle_start_order(programs.nodes);
  const std::vector<std::string>& unknown = programs.nodes.without_command;
  for (const std::string& name : unknown)
    if (const auto unread = programs.nodes.unread_variables.find(name); unread != programs.nodes.unread_variables.end())
      throw BadInput(
          fmt::format("{}: {} is configured through {}, which only the scripts in its image read; give the "
                      "equivalent command with --programs '{}=COMMAND'",
                      file, name, fmt::join(unread->second, ", "), name));
  if (unknown.empty() && !nodes.empty() && std::ranges::all_of(nodes, &ProgramNode::is_job))
    throw BadInput("--programs: every node is a job; expected at least one server");
  if (std::ranges::all_of(nodes, &ProgramNode::is_job))
    throw BadInput(
        fmt::format("{}: the command of every service is defined only in its image, which Orrery does not read; give "
                    "one with --programs '{}=COMMAND'",
                    file, unknown.empty() ? "NAME" : unknown.front()));
  for (const std::string& name : unknown)
    programs.nodes.left_out.push_back(
        {fmt::format("`{}`", name),
         {},
         fmt::format("skipped, because its command is defined only in its image; give one with --programs '{}=COMMAND'",
                     name)});
  return programs;
}

}  // namespace orrery::tools
