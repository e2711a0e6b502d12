// A node inherits only PATH, so everything is installed where a program finds it without any other variable.
#include "tools/intercept/commands/programs_dependencies.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "tools/base/console/text.hpp"
#include "tools/base/input/needed_programs.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

/// Programs that needed_programs() does not know, because they are often installed outside PATH or by pip.
struct ProgramPackage {
  std::string_view program;
  std::string_view package;
  bool is_on_pypi = false;
};
constexpr std::array further_packages = std::to_array<ProgramPackage>({{"celery", "celery", true},
                                                                       {"flask", "python3-flask", true},
                                                                       {"go", "golang-go"},
                                                                       {"gunicorn", "gunicorn", true},
                                                                       {"postgres", "postgresql"},
                                                                       {"psql", "postgresql-client"},
                                                                       {"sqlite3", "sqlite3"},
                                                                       {"uvicorn", "uvicorn", true}});

/// `directory` is relative to `here`.
void add_manifests(const fs::path& directory, const fs::path& here, Dependencies& dependencies) {
  const auto has_file = [&](const char* name) {
    std::error_code ignored;
    return fs::is_regular_file(here / directory / name, ignored);
  };
  const auto add = [&](const char* package, std::string_view command) {
    dependencies.packages.emplace(package);
    dependencies.commands.push_back(
        directory == "." ? std::string(command)
                         : fmt::format("(cd {} && {})", shell_word(directory.generic_string()), command));
  };
  if (has_file("requirements.txt")) add("python3-pip", "pip install --break-system-packages -r requirements.txt");
  if (has_file("package.json")) add("npm", has_file("package-lock.json") ? "npm ci" : "npm install");
  if (has_file("go.mod")) add("golang-go", "GOBIN=/usr/local/bin go install ./...");
}

}  // namespace

Dependencies dependencies_of(const std::vector<ProgramNode>& nodes, const ProgramNodes& project, const fs::path& here) {
  Dependencies dependencies;
  std::set<fs::path> directories;
  if (std::ranges::any_of(project.nodes, [](const ProgramNode& node) { return node.image.empty(); }))
    directories.insert(".");
  for (const fs::path& source : project.sources) {
    const fs::path relative = (here / source / "").lexically_normal().parent_path().lexically_relative(here);
    directories.insert(relative);
  }
  for (const fs::path& directory : directories) add_manifests(directory, here, dependencies);
  const bool uses_pip = dependencies.packages.contains("python3-pip");
  for (const ProgramNode& node : nodes) {
    if (!node.image.empty()) {
      dependencies.packages.emplace("skopeo");
      continue;
    }
    for (const NeededProgram& each : needed_programs(node.command + "\n" + node.ready))
      dependencies.packages.emplace(each.package);
    for (const std::vector<std::string>& call : calls_in(node.command))
      for (const ProgramPackage& each : further_packages)
        if (fs::path(call.front()).filename() == each.program && !(each.is_on_pypi && uses_pip))
          dependencies.packages.emplace(each.package);
  }
  return dependencies;
}

}  // namespace orrery::tools
