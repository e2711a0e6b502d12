// The README explains the scenario that was generated, and what its owner still has to add.
#include "tools/intercept/commands/new_programs.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/enum_names.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/scaffold/ci_job.hpp"
#include "tools/base/scaffold/filled_template.hpp"
#include "tools/intercept/commands/programs_dependencies.hpp"
#include "tools/intercept/commands/programs_scenario.hpp"
#include "tools/intercept/compose/given.hpp"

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

Names jobs_in_role(const ProgramsPlan& plan, ProgramNode::Role role) {
  Names names;
  for (const ProgramNode& node : plan.nodes)
    if (node.role == role) names.push_back(node.names);
  return names;
}

/// What the test checks, and then what it does not.
Names scope_of_test(const ProgramsPlan& plan) {
  using Role = ProgramNode::Role;
  const Store& store = plan.clients.store;
  Names probes = jobs_in_role(plan, Role::probe);
  std::ranges::copy(jobs_in_role(plan, Role::suite), std::back_inserter(probes));
  Names lines{"checked: no server exits on its own, jobs end with status 0, and printed assertions hold"};
  if (plan.records)
    lines.push_back(
        fmt::format("checked: the `{}` invariants, once the programs print the records that README.md shows",
                    name_of(*plan.records)));
  if (!probes.empty())
    lines.push_back(
        fmt::format("checked: {} must succeed before the faults, and within 60s after them", enumerated(probes)));
  if (plan.checks_linearizability)
    lines.push_back(fmt::format("checked: what {} return{} to {} clients is `linearizable`", enumerated(store.nodes),
                                store.nodes.size() == 1 ? "s" : "",
                                plan.records == RecordKind::raft ? "the" : "three"));
  else if (plan.loads_store)
    lines.push_back(fmt::format(
        R"(not checked: the replies of {}, because none of these servers refers to another; if they form one store, remove the `!` from `"!linearizable"` in `check`)",
        enumerated(store.nodes)));
  else if (!plan.records)
    lines.emplace_back("not checked: whether data is lost or wrong, unless a job prints an assertion about it");
  if (plan.has(Role::suite))
    lines.emplace_back(
        "not checked: tests that fail while a fault makes requests fail, unless you set `tolerated_failures`");
  if (probes.empty() && !plan.loads_store && !plan.records)
    lines.emplace_back(
        "not checked: whether the application works again after the faults; give a command for that with `--probe`, or "
        "a test suite with `--suite`");
  return lines;
}

/// What limits the test, or may surprise its owner.
Names remarks_on(const ProgramsPlan& plan) {
  const Store& store = plan.clients.store;
  Names remarks;
  if (!plan.visitor.empty())
    remarks.push_back(fmt::format(
        "`{}` only requests each web server's home page; to test what the application does, replace it in `drivers`",
        plan.visitor));
  else if (plan.records == RecordKind::raft && !plan.loads_store && !plan.has_load())
    remarks.emplace_back("nothing sends requests to the servers, so the leader has to propose entries by itself");
  else if (!plan.loads_store && !plan.has_load() && !plan.records)
    remarks.emplace_back("nothing sends requests to the servers yet; add a program that does to `drivers`");
  for (const ProgramNode& node : plan.nodes)
    if (node.role == ProgramNode::Role::driver && calls_test_runner(node.command))
      remarks.push_back(
          fmt::format("as a driver, `{}` runs once and must pass in spite of the faults; for tests that do not expect "
                      "faults, use `--suite`",
                      node.names));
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

}  // namespace

ServersProject servers_project(const ServersPlace& place, const ProgramNodes& programs,
                               std::optional<RecordKind> records) {
  const ProgramsPlan plan = plan_for_programs(programs, records);
  if (!place.source.empty() && !records && plan.is_idle())
    throw BadInput(
        fmt::format("nothing would send requests to {}, so a run would test nothing; add a client, such as --driver "
                    "'load=python3 load.py'",
                    fmt::join(plan.servers, ", ")));
  ServersProject project;
  project.scope = scope_of_test(plan);
  for (const std::vector<LeftOut>* all : {&programs.left_out, &plan.clients.left_out})
    for (const LeftOut& each : with_equal_reasons_merged(*all)) project.notes.push_back(text_of(each));
  const ProgramsScenario scenario = programs_scenario(place.name, plan);
  if (!scenario.variables.empty())
    project.notes.push_back(text_of(
        LeftOut{"variables", scenario.variables,
                "each run reads their values from where `variables` in `scenario.json` says, so CI needs them too"}));
  for (const std::string& remark : remarks_on(plan)) project.notes.push_back(remark);
  const auto part = [](std::string_view heading, const std::string& text) {
    return text.empty() ? "" : fmt::format("\n{}{}\n", heading, text);
  };
  const fs::path repository = repository_of(place.here);
  const std::string top =
      place.here == repository ? "" : repository.lexically_relative(place.here).generic_string() + "/";
  const Dependencies dependencies = dependencies_of(plan.nodes, programs, place.here);
  const std::string packages = fmt::format("{}", fmt::join(dependencies.packages, " "));
  CiJob job{.name = place.name,
            .here = place.here,
            .folder = place.folder,
            .target = place.folder + "/scenario.json",
            .runs_binaries = true,
            .packages = dependencies.packages,
            .commands = dependencies.commands};
  for (const std::string& command : programs.build_commands) {
    job.packages.insert({"docker-buildx", "docker-cli", "docker-compose"});
    job.commands.push_back(command);
  }
  if (job.packages.contains("valkey-server") || job.packages.contains("docker-cli")) job.image = "debian:13";
  Marks marks{
      {"SERVERS", enumerated(plan.servers) +
                      (place.source.empty() || place.source == "-" ? "" : fmt::format(" of `{}`", place.source))},
      {"NEEDS", part("They need these Debian packages:\n\n    apt-get install ", packages)},
      {"ORIGIN", origin_of_programs(programs)},
      {"RECORDS", records ? "\n" + filled_template(fmt::format("programs/{}.md", name_of(*records)),
                                                   {{"FOLDER", shell_word(place.folder)}})
                          : ""},
      {"REBUILD", part("After you change the sources, rebuild the images:\n\n    ",
                       fmt::format("{}", fmt::join(programs.build_commands, "\n    ")))},
      {"JUDGED", fmt::format("- {}\n", fmt::join(project.scope, "\n- "))},
      {"NOTES", part("## Notes\n\n- ", fmt::format("{}", fmt::join(project.notes, "\n- ")))},
      {"TOP", shell_word(top + ".github/workflows")}};
  marks.merge(marks_of(job));
  project.files = {{"scenario.json", scenario.text},
                   {"README.md", filled_template("programs/README.md", marks)},
                   {"ci.yml", filled_template("programs/ci.yml", marks)},
                   {"gitlab-ci.yml", filled_template("programs/gitlab-ci.yml", marks)},
                   {"ci.sh", filled_template("ci.sh.in", marks)}};
  return project;
}

}  // namespace orrery::tools
