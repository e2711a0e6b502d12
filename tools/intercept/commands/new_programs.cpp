// The README explains the scenario that was generated, and what its owner still has to add.
#include "tools/intercept/commands/new_programs.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/trace/json_value.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/scaffold/filled_template.hpp"
#include "tools/intercept/commands/programs_dependencies.hpp"
#include "tools/intercept/commands/programs_scenario.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;
using Names = std::vector<std::string>;

/// Formats names as "`a`, `b` and `c`".
std::string enumerated(const Names& names) {
  std::string text;
  for (std::size_t i = 0; i < names.size(); ++i)
    text += fmt::format("{}`{}`", i == 0 ? "" : i + 1 < names.size() ? ", " : " and ", names[i]);
  return text;
}

std::string checked_properties_text(const ProgramsPlan& plan) {
  const Store& store = plan.clients.store;
  std::string text =
      "- `programs`: no server exits on its own or prints an uncaught exception, every job exits with status 0, "
      "clients that\n  keep asking are answered again after the faults, and every assertion that a program prints "
      "holds\n";
  if (plan.checks_linearizability)
    text += fmt::format(
        "- `linearizable`: what {} return{} to three clients is consistent with a single copy of the data\n",
        enumerated(store.nodes), store.nodes.size() == 1 ? "s" : "");
  else if (plan.loads_store)
    text += fmt::format(
        "\nClients send requests to {}, but none of these servers refers to another. If they form one store, add "
        "`\"linearizable\"` to `check`.\n",
        enumerated(store.nodes));
  return text;
}

/// What limits the test, or may surprise its owner.
Names remarks_on(const ProgramsPlan& plan) {
  const Store& store = plan.clients.store;
  Names remarks;
  if (!plan.visitor.empty())
    remarks.push_back(fmt::format(
        "`{}` only requests each web server's home page; to test what the application does, replace it in `drivers`",
        plan.visitor));
  else if (!plan.loads_store && !plan.has(ProgramNode::Role::driver))
    remarks.emplace_back("nothing sends requests to the servers yet; add a program that does to `drivers`");
  if (plan.spares_primary)
    remarks.emplace_back("faults affect only the replicas, because a Sentinel failover can lose acknowledged writes");
  else if (store.is_volatile && plan.checks_linearizability)
    remarks.push_back(
        fmt::format("no crashes are injected, because {} would lose acknowledged writes", enumerated(store.nodes)));
  else if (store.is_volatile && store.client == "redis" && !plan.loads_store)
    remarks.push_back(
        fmt::format("a crash of {} can lose acknowledged writes; unless it is only a cache, start it with "
                    "`--appendonly yes --appendfsync always`",
                    enumerated(store.nodes)));
  return remarks;
}

std::string origin_of_programs(const ProgramNodes& programs) {
  Names on_host;
  for (const ProgramNode& node : programs.nodes)
    if (node.image.empty()) on_host.push_back(node.names);
  if (on_host.size() == programs.nodes.size())
    return "The servers are the unmodified binaries installed on this machine.";
  if (on_host.empty()) return "The servers run in their container images.";
  return fmt::format("The nodes run in their container images, except for {}.", enumerated(on_host));
}

/// The root of the repository that contains `here`, or `here` itself if there is none.
fs::path repository_of(const fs::path& here) {
  std::error_code ignored;
  for (fs::path folder = here; folder.has_relative_path(); folder = folder.parent_path())
    if (fs::exists(folder / ".git", ignored)) return folder;
  return here;
}

}  // namespace

ServersProject servers_project(const ServersPlace& place, const ProgramNodes& programs) {
  const ProgramsPlan plan = plan_for_programs(programs.nodes);
  if (!place.source.empty() && plan.is_idle())
    throw BadInput(
        fmt::format("nothing would send requests to {}, so a run would test nothing; add a client, such as --driver "
                    "'load=python3 load.py'",
                    fmt::join(plan.servers, ", ")));
  ServersProject project;
  for (const std::vector<LeftOut>* all : {&programs.left_out, &plan.clients.left_out})
    for (const LeftOut& each : with_equal_reasons_merged(*all)) project.notes.push_back(text_of(each));
  for (const std::string& remark : remarks_on(plan)) project.notes.push_back(remark);
  const auto part = [](std::string_view heading, const std::string& text) {
    return text.empty() ? "" : fmt::format("\n{}{}\n", heading, text);
  };
  const fs::path repository = repository_of(place.here);
  const std::string top =
      place.here == repository ? "" : repository.lexically_relative(place.here).generic_string() + "/";
  const Dependencies dependencies = dependencies_of(plan.nodes, programs, place.here);
  const std::string packages = fmt::format("{}", fmt::join(dependencies.packages, " "));
  std::string install_commands;
  for (const std::string& command : dependencies.commands) install_commands += "\n          " + command;
  std::set<std::string> installed = dependencies.packages;
  installed.insert({"ca-certificates", "curl"});
  for (const std::string& command : programs.build_commands) {
    installed.insert({"docker-buildx", "docker-cli", "docker-compose"});
    install_commands += "\n          " + command;
  }
  const bool needs_debian_13 = installed.contains("valkey-server") || installed.contains("docker-cli");
  const std::map<std::string, std::string, std::less<>> marks{
      {"NAME", place.name},
      {"FOLDER", shell_word(place.folder)},
      {"SERVERS", enumerated(plan.servers) +
                      (place.source.empty() || place.source == "-" ? "" : fmt::format(" of `{}`", place.source))},
      {"NEEDS", part("They need these Debian packages:\n\n    apt-get install ", packages)},
      {"ORIGIN", origin_of_programs(programs)},
      {"REBUILD", part("After you change the sources, rebuild the images:\n\n    ",
                       fmt::format("{}", fmt::join(programs.build_commands, "\n    ")))},
      {"JUDGED", checked_properties_text(plan)},
      {"NOTES", part("## Notes\n\n- ", fmt::format("{}", fmt::join(project.notes, "\n- ")))},
      {"TOP", shell_word(top + ".github/workflows")},
      {"WHERE", trace::line_of(place.here.lexically_relative(repository).generic_string())},
      {"INSTALLED", fmt::format("{}", fmt::join(installed, " "))},
      {"DEPENDENCIES", install_commands},
      {"FOUND", trace::line_of((place.here / "orrery-out").lexically_relative(repository).generic_string())},
      {"RELEASE", needs_debian_13 ? "debian:13" : "debian:12"}};
  project.files = {{"scenario.json", programs_scenario(place.name, plan)},
                   {"README.md", filled_template("programs/README.md", marks)},
                   {"ci.yml", filled_template("programs/ci.yml", marks)}};
  return project;
}

}  // namespace orrery::tools
