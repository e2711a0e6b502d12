// The job runs every scenario of the directory, but fuzzes only those on which a campaign can reach a verdict.
#include "tools/cli/commands/new_ci.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <ostream>
#include <vector>

#include <fmt/format.h>

#include "sim/run/obligation_collector.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/shell_path.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/scaffold/ci_job.hpp"
#include "tools/base/scaffold/new_file.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

/// A campaign needs faults and load. Steps, questions and expectations are written for the scenario's own seeds.
bool can_be_fuzzed(const sim::Plan& plan) {
  const sim::Expectation& expect = plan.expect;
  const bool has_load = !plan.streams.empty() || plan.system->workloads.empty() || plan.system->runs_programs;
  const bool is_about_own_seeds = plan.quiet || !plan.steps.empty() || !plan.questions.empty() ||
                                  expect.kind != sim::Expectation::Kind::pass || !expect.statistics.empty() ||
                                  !expect.operations.empty() || !expect.state.empty();
  return has_load && !is_about_own_seeds && std::ranges::any_of(plan.faults, sim::breaks_something);
}

bool is_within(const fs::path& path, const fs::path& directory) {
  return *path.lexically_relative(directory).begin() != "..";
}

/// Relative to `here`. A file stands for all of its variants.
std::vector<std::string> targets_to_fuzz(const std::vector<scenario::Scenario>& scenarios, const fs::path& here) {
  std::map<std::string, std::map<std::string, bool>> files;  // whether each variant can be fuzzed
  for (const scenario::Scenario& each : scenarios) {
    const fs::path file = fs::canonical(fs::absolute(each.file).parent_path()) / fs::path(each.file).filename();
    files[file.lexically_relative(here).generic_string()].try_emplace(each.plan.variant, true).first->second &=
        can_be_fuzzed(each.plan);
  }
  std::vector<std::string> targets;
  for (const auto& [file, variants] : files) {
    if (std::ranges::all_of(variants, [](const auto& variant) { return variant.second; })) {
      targets.push_back(file);
      continue;
    }
    for (const auto& [variant, is_fuzzed] : variants)
      if (is_fuzzed) targets.push_back(fmt::format("{}#{}", file, variant));
  }
  return targets;
}

/// Scenarios may refer to the current directory, so the job has the same one if that is in their repository.
fs::path working_directory_for(const fs::path& directory) {
  const fs::path current = fs::current_path();
  const fs::path repository = repository_of(directory);
  if (fs::exists(repository / ".git")) return is_within(current, repository) ? current : repository;
  return is_within(directory, current) ? current : directory;
}

std::string job_name_of(const fs::path& directory) {
  std::string name = "orrery-" + directory.filename().string();
  const auto is_special = [](char c) { return (c < 'a' || c > 'z') && (c < 'A' || c > 'Z') && (c < '0' || c > '9'); };
  std::ranges::replace_if(name, is_special, '-');
  return name;
}

}  // namespace

int new_ci(Console& console, const std::string& directory) {
  std::error_code failed;
  if (!fs::is_directory(directory, failed))
    throw BadInput(fmt::format("{}: expected a directory of scenario files", directory));
  const std::vector<scenario::Scenario> scenarios = load_all({{directory}, {}, {}}, console);
  const fs::path place = fs::canonical(directory);
  const fs::path here = working_directory_for(place);
  const fs::path folder = place.lexically_relative(here);
  const CiJob job{
      .name = job_name_of(place),
      .here = here,
      .folder = folder.generic_string(),
      .fuzzed = targets_to_fuzz(scenarios, here),
      .regressions = (folder / "_regressions").lexically_normal().generic_string(),  // `run` skips this name
      .tests = filled_template("scenarios/run.sh.in", {{"FOLDER", shell_path(folder.generic_string())}}),
      .runs_binaries = std::ranges::any_of(scenarios, [](const auto& each) { return each.system->runs_programs; })};
  const Marks marks = marks_of(job);
  const auto path = [](const fs::path& absolute) { return absolute.lexically_proximate(fs::current_path()).string(); };
  const std::vector<NewFile> files{{path(place / "ci.sh"), filled_template("ci.sh.in", marks)},
                                   {path(repository_of(here) / ".github/workflows" / (job.name + ".yml")),
                                    filled_template("programs/ci.yml", marks)},
                                   {path(place / "gitlab-ci.yml"), filled_template("programs/gitlab-ci.yml", marks)}};
  for (const NewFile& file : files)
    if (fs::exists(file.path, failed)) throw BadInput(fmt::format("{}: already exists and was not changed", file.path));
  write_files(".", files);
  if (console.verbosity < 0) return as_expected;
  console.err << fmt::format("wrote {}, {} and {}\n", files[0].path, files[1].path, files[2].path)
              << fmt::format("the job runs all scenarios in {}, and fuzzes the {} that ci.sh lists\n", directory,
                             job.fuzzed.size())
              << fmt::format("on GitLab, add `include: [local: {}]` to .gitlab-ci.yml\n", marks.at("GITLAB_FILE"));
  if (job.runs_binaries) console.err << "add the packages of your servers to `apt-get install` in the workflow\n";
  console.err << "next: set the CI variable ORRERY_ARCHIVE to the URL of Orrery's Linux archive\n";
  return as_expected;
}

}  // namespace orrery::tools
