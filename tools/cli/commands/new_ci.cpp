// The job names only the directory, so it also finds the scenarios that are added later.
#include "tools/cli/commands/new_ci.hpp"

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <vector>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/scaffold/ci_job.hpp"
#include "tools/base/scaffold/new_file.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

bool is_within(const fs::path& path, const fs::path& directory) {
  return *path.lexically_relative(directory).begin() != "..";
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
      .target = folder.generic_string(),
      .saved_prefix = "_",  // the search for scenarios skips such a name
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
              << fmt::format("on GitLab, add `include: [local: {}]` to .gitlab-ci.yml\n", marks.at("GITLAB_FILE"));
  if (job.runs_binaries) console.err << "add the packages of your servers to `apt-get install` in the workflow\n";
  console.err << "next: write the URL of Orrery's Linux archive into the workflow, as ORRERY_URL\n";
  return as_expected;
}

}  // namespace orrery::tools
