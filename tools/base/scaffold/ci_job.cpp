// Only a job that runs unmodified binaries asks for privileges.
#include "tools/base/scaffold/ci_job.hpp"

#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/trace/json_value.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/shell_path.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::tools {
namespace {

constexpr std::string_view github_privileges = R"(
      # The first line lets Orrery intercept system calls, and the second lets it give each node its own mounts.
      # Nodes keep their files in /dev/shm, which Docker limits to 64 MB by default.
      options: >-
        --security-opt seccomp=unconfined --cap-add SYS_PTRACE
        --security-opt apparmor=unconfined --cap-add SYS_ADMIN
        --shm-size 4g)";
constexpr std::string_view gitlab_privileges = R"(
# The runner needs `privileged = true`, so that Orrery can intercept system calls and give each node its own mounts.
# Nodes keep their files in /dev/shm: raise the runner's `shm_size` if they need more than 64 MB.)";

/// The job's own paths go through no shell, so they cannot be quoted. GitHub and GitLab expand variables and wildcards
/// in them, and a list of artifacts has one pattern on each trimmed line, which may be negated or a comment.
void check_working_directory(const std::string& where) {
  if (where.find_first_of("$*?[]{}\\") == std::string::npos && where.find_first_of("!#~ ") != 0 &&
      visible(where) == where)
    return;
  throw BadInput(
      fmt::format("{}: GitHub and GitLab would not read this directory's name as text; expected none of $*?[]{{}}\\ or "
                  "control characters in it, and none of !#~ or a space first; run this command at the top of the "
                  "repository instead",
                  visible(where)));
}

}  // namespace

std::filesystem::path repository_of(const std::filesystem::path& here) {
  std::error_code ignored;
  for (std::filesystem::path folder = here; folder.has_relative_path(); folder = folder.parent_path())
    if (std::filesystem::exists(folder / ".git", ignored)) return folder;
  return here;
}

Marks marks_of(const CiJob& job) {
  const std::filesystem::path repository = repository_of(job.here);
  const std::string where = job.here.lexically_relative(repository).generic_string();
  check_working_directory(where);
  const auto from_top = [&](const std::filesystem::path& path) {
    return trace::line_of((job.here / path).lexically_normal().lexically_relative(repository).generic_string());
  };
  std::set<std::string> installed = job.packages;
  installed.insert({"ca-certificates", "curl", "fonts-liberation", "graphviz"});
  std::vector<std::string> commands{"tar -xzf /tmp/orrery.tar.gz -C /usr/local --strip-components=1"};
  commands.insert(commands.end(), job.commands.begin(), job.commands.end());
  const auto saved = [&](const char* name) {
    return shell_path(
        (std::filesystem::path(job.folder) / (job.saved_prefix + name)).lexically_normal().generic_string());
  };
  return {{"NAME", job.name},
          {"FOLDER", shell_path(job.folder)},
          {"WHERE", trace::line_of(where)},
          {"RELEASE", job.image},
          {"GITHUB_PRIVILEGES", std::string(job.runs_binaries ? github_privileges : "")},
          {"GITLAB_PRIVILEGES", std::string(job.runs_binaries ? gitlab_privileges : "")},
          {"SOFTWARE", job.runs_binaries ? "the servers and Orrery" : "Orrery"},
          {"INSTALLED", fmt::format("{}", fmt::join(installed, " "))},
          {"GITHUB_COMMANDS", fmt::format("{}", fmt::join(commands, "\n          "))},
          {"GITLAB_COMMANDS", fmt::format("{}", fmt::join(commands, "\n      "))},
          {"GITLAB_FILE", from_top(job.folder + "/gitlab-ci.yml")},
          {"FOUND", from_top("orrery-out/")},
          {"JUNIT", from_top("orrery-out/*.xml")},
          {"PROGRAM", "orrery"},
          {"TARGET", shell_path(job.target)},
          {"KNOWN", saved("known")},
          {"REGRESSIONS", saved("regressions")},
          {"SEEDS", "200"},
          {"TESTS", ""}};
}

}  // namespace orrery::tools
