// orrery new: writes a starting point. This is a small scenario, generated from what a system declares; a whole system,
// as a separate project or inside Orrery's source tree; or CI workflows for existing scenarios.
#include <algorithm>
#include <filesystem>
#include <memory>
#include <ostream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/scenario/load.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/shell_path.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/cli/commands/extensions.hpp"
#include "tools/cli/commands/new_ci.hpp"
#include "tools/cli/templates/new_system.hpp"

namespace orrery::tools {
namespace {

using trace::Json;

struct NewOptions {
  std::string name;
  std::string system;
  std::string output;
  std::string project;
  std::string algorithm;
  std::string ci;
  std::string git;
  bool one_file = false;
  ProgramArguments servers;
};

/// The default is raft, or the first system in a testbed without raft.
const System& system_called(const Console& console, const std::string& asked) {
  require_system(console, asked);
  std::vector<std::string> names;
  const std::vector<const System*>& systems = known_systems(console);
  const bool has_raft =
      std::any_of(systems.begin(), systems.end(), [](const System* system) { return system->name == "raft"; });
  if (asked.empty() && !has_raft && !systems.empty()) return *systems.front();
  const std::string name = asked.empty() ? "raft" : asked;
  for (const System* system : systems) {
    if (system->name == name) return *system;
    names.push_back(system->name);
  }
  const std::string meant = did_you_mean(name, names);
  throw BadInput(fmt::format("unknown system \"{}\"{}", name,
                             meant.empty() ? fmt::format("; expected one of {}", fmt::join(names, ", ")) : meant));
}

/// For the systems whose properties the usual crash would leave undecided.
void adapt_to_system(const System& system, Json& json) {
  if (system.name == "opendht") {
    json.update(Json{{"duration", "40s"}, {"recovery", "35s"}});
    json["workload"][0]["rate"] = "2/s";
  }
  if (system.name == "lease-lock")
    json.update(Json{{"duration", "20s"}, {"recovery", "17s"}});  // leases have to run out
  if (!system.workloads.empty() && system.workloads.front().kind == "locks") json["workload"][0]["keys"] = 1;
  if (system.name == "placement") json["workload"][0]["rate"] = "4/s";
}

Json starter_scenario(const std::string& name, const System& system, bool has_schema) {
  Json json;
  if (has_schema) json["$schema"] = schema_name(system.name);
  json["orrery"] = 1;
  json["name"] = name;
  json["about"] = "A server crashes and restarts. Describe here what the reader should look for.";
  json["//"] = fmt::format("`{0} describe NAME` explains a key or a fault, and `{0} describe {1}` explains the system",
                           program_name(), system.name);
  json["seed"] = 1;
  json["duration"] = "5s";
  json["recovery"] = "2s";
  json["system"] = {{"kind", system.name}, {"nodes", system.default_nodes}};
  json["network"] = {{"latency", "1ms..5ms"}, {"//", "uniformly distributed, chosen at random for each message"}};
  json["disk"] = {{"sync", "0.5ms..2ms"}};
  if (!system.workloads.empty())
    json["workload"] = {{{"id", "load"}, {"kind", system.workloads.front().kind}, {"clients", 2}, {"rate", "20/s"}}};
  json["faults"] = {{{"id", "crash"},
                     {"at", "1s"},
                     {"crash", "n1"},
                     {"for", "500ms"},
                     {"//", "try \"leader\" or \"1 of servers\" if the system has such roles"}}};
  adapt_to_system(system, json);
  json["variants"] = {{"steady",
                       {{"faults.crash", nullptr},
                        {"check", Json::array({"!evidence.faults"})},
                        {"//", "the same scenario without the crash"}}},
                      {"crash", Json::object()}};
  return json;
}

int new_project(Console& console, const NewOptions& options) {
  namespace fs = std::filesystem;
  const std::string system = system_name_of(options.project);
  std::error_code failed;
  if (fs::exists(options.project, failed) && !fs::is_directory(options.project, failed))
    throw BadInput(fmt::format("{}: already exists and is not a directory", options.project));
  for (fs::directory_iterator it(options.project, failed), end; !failed && it != end; it.increment(failed))
    if (it->path().filename() != ".git")
      throw BadInput(fmt::format("{}: expected a new or empty directory", options.project));
  const fs::path directory = (fs::weakly_canonical(fs::absolute(options.project)) / "").parent_path();
  write_files(options.project, options.one_file ? one_file_project(system, directory, options.git)
                                                : project_files(system, directory, options.git));
  if (console.verbosity < 0) return as_expected;
  if (const fs::path workflow = project_workflow(directory); *workflow.lexically_relative(directory).begin() == "..")
    console.err << fmt::format("wrote {}; on GitLab, include the project's .gitlab-ci.yml in that of the repository\n",
                               shell_path(workflow.lexically_proximate(fs::current_path()).string()));
  console.err << fmt::format("wrote {0}; next: cd {0} && meson setup build && meson test -C build{1}\n",
                             shell_path(options.project), options.one_file ? " -v" : "");
  if (options.git.empty()) console.err << "it needs the library of Orrery's Debian package, or else --git\n";
  return as_expected;
}

int new_algorithm(Console& console, const NewOptions& options) {
  write_files(".", algorithm_files(options.algorithm, "."));
  if (console.verbosity >= 0)
    console.err << fmt::format("wrote algorithms/{0} and scenarios/{0}; next: tools/run scenarios/{0}\n",
                               options.algorithm);
  return as_expected;
}

void check_name(const NewOptions& options) {
  if (!scenario::is_name(options.name, true))
    throw BadInput(fmt::format("\"{}\" is not a valid name: expected a letter followed by letters, digits, _ or -{}",
                               options.name, options.output.empty() ? "; use -o to choose another path" : ""));
}

int new_command(Console& console, const NewOptions& options) {
  const int asked = static_cast<int>(!options.name.empty()) + static_cast<int>(!options.project.empty()) +
                    static_cast<int>(!options.algorithm.empty()) + static_cast<int>(!options.ci.empty());
  if (asked != 1) throw BadInput("new: expected one of NAME, --project DIR, --ci DIR and --algorithm NAME");
  if (!options.git.empty() && options.project.empty())
    throw BadInput("--git needs --project DIR: it says where that project fetches Orrery from");
  if (options.one_file && options.project.empty()) throw BadInput("--one-file needs --project DIR");
  const ProgramArguments& servers = options.servers;
  const bool has_servers = !servers.programs.empty() || !servers.files.empty() || servers.has_compose_options();
  if (!has_servers && !(servers.setup.empty() && servers.drivers.empty() && servers.final_checks.empty() &&
                        servers.probes.empty() && servers.suites.empty()))
    throw BadInput(
        "--setup, --driver, --final, --probe and --suite need --programs SERVERS: the servers that these jobs test");
  if (!has_servers && !servers.records.empty())
    throw BadInput("--records needs --programs SERVERS: the programs that print the records");
  const auto note_unused = [&](bool is_unused, std::string_view flag, std::string_view why) {
    if (is_unused && console.verbosity >= 0) console.err << fmt::format("note: {} has no effect: {}\n", flag, why);
  };
  if (!options.ci.empty()) {
    if (!options.system.empty() || has_servers || !options.output.empty())
      throw BadInput("--ci takes only a directory: --system, --programs and --output are for a new scenario");
    return new_ci(console, options.ci);
  }
  const bool writes_code = options.name.empty();
  note_unused(writes_code && !options.system.empty(), "--system",
              "new code always starts from the same template; `new NAME --system KIND` writes a scenario");
  note_unused(writes_code && has_servers, "--programs", "it needs a NAME, and not --project or --algorithm");
  note_unused(writes_code && !options.output.empty(), "--output", "--project and --algorithm name the directory");
  note_unused(!writes_code && has_servers && !options.system.empty() && options.system != "programs", "--system",
              "with --programs, the system is your servers");
  if (!options.project.empty()) return new_project(console, options);
  if (!options.algorithm.empty()) return new_algorithm(console, options);
  check_name(options);
  if (has_servers)
    return new_servers(console, options.name, options.output.empty() ? options.name : options.output, servers);
  const System& system = system_called(console, options.system);
  const std::string text =
      formatted("new", trace::line_of(starter_scenario(options.name, system, options.output != "-")));
  if (options.output == "-") {
    console.out << text;
    return as_expected;
  }
  const std::string path = options.output.empty() ? options.name + ".json" : options.output;
  if (std::filesystem::exists(path)) throw BadInput(fmt::format("{}: already exists and was not changed", path));
  OutputFile file(path, OutputKind::unmarked);
  file.write(text);
  const NewFile schema = schema_file(system);
  const std::filesystem::path schema_path = std::filesystem::path(path).replace_filename(schema.path);
  if (!std::filesystem::exists(schema_path)) write_output(schema_path, OutputKind::unmarked, schema.text);
  file.commit();
  if (console.verbosity >= 0)
    console.err << fmt::format("wrote {}; next: {} run {}\n", path, program_name(), shell_path(path));
  return as_expected;
}

void add_compose_options(Arguments& command, ProgramArguments& servers) {
  command.repeatable("-f,--file FILE", servers.files, "a further Compose file, which overrides the earlier ones");
  command.repeatable("--env-file FILE", servers.env_files,
                     "read the Compose file's variables from here, not from .env");
  command.repeatable("--profile NAME", servers.profiles, "also start the services of this Compose profile");
  command.repeatable("--without SERVICE", servers.without, "skip this Compose service");
  command.repeatable("--image IMAGE", servers.images,
                     "where to find the image of a service or a reference, such as web=app.tar or postgres:16=pg.tar");
  command.flag("--no-images", servers.no_images,
               "pull and build nothing: services without --image run the programs of this machine");
}

}  // namespace

Action add_new(Program& program) {
  const auto options = std::make_shared<NewOptions>();
  const bool is_orrery = program_name() == "orrery";
  Arguments command = program.command("new", "create a starter scenario, a test of your own servers, or a C++ project",
                                      is_orrery ? "  orrery new two-crashes\n"
                                                  "  orrery new my-service --programs docker-compose.yml\n"
                                                  "  orrery new --ci scenarios\n"
                                                  "  orrery new --project my-lock"
                                                : "  orrery new two-crashes\n"
                                                  "  orrery new --project my-lock");
  command.option("NAME", options->name, "the name of the scenario, which is written to NAME.json");
  command.option("--system KIND", options->system,
                 "a system from `orrery list systems` (default: raft if available, otherwise the first)");
  command.option("-o,--output FILE", options->output, "write to this file instead, or - for standard output");
  if (is_orrery) {
    command.repeatable("--programs SERVERS", options->servers.programs,
                       "create a directory that tests your own servers, given a compose file or 'n1..n3=python3 "
                       "store.py --port 6379'");
    command.repeatable("--setup JOB", options->servers.setup,
                       "with --programs: a job that runs before any fault, given as NAME=COMMAND or as a service");
    command.repeatable("--driver JOB", options->servers.drivers,
                       "with --programs: a job that sends requests during the faults, such as 'load=python3 load.py'");
    command.repeatable("--final JOB", options->servers.final_checks,
                       "with --programs: a job that checks the result once the faults have healed");
    command.repeatable("--probe JOB", options->servers.probes,
                       "with --programs: a command that must succeed before the faults and again after them");
    command.repeatable(
        "--suite JOB", options->servers.suites,
        "with --programs: an existing test suite as the probe and the load, such as 'tests=python3 -m pytest'");
    command.option("--records KIND", options->servers.records,
                   "with --programs: test a library that prints state records; raft, lock or ring");
    add_compose_options(command, options->servers);
    command.option("--ci DIR", options->ci, "add GitHub and GitLab workflows that run and fuzz the scenarios in DIR");
  }
  command.option("--project DIR", options->project,
                 "create a C++ project with a system, an invariant, a mutant, scenarios, tests and CI workflows");
  command.flag("--one-file", options->one_file,
               "with --project: write only a doctest case, with a protocol, its invariant and a bug to find");
  command.option("--git ADDRESS", options->git, "with --project: the Git repository from which Meson fetches Orrery");
  if (is_orrery)
    command.option("--algorithm NAME", options->algorithm,
                   "create the same starter system inside this checkout of Orrery");
  return [options](Console& console) { return new_command(console, *options); };
}

}  // namespace orrery::tools
