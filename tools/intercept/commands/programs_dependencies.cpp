// A node inherits only PATH, so everything is installed where a program finds it without any other variable.
#include "tools/intercept/commands/programs_dependencies.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/base/console/shell_path.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/files.hpp"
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
                                                                       {"gotestsum", "gotestsum"},
                                                                       {"gunicorn", "gunicorn", true},
                                                                       {"npx", "npm"},
                                                                       {"postgres", "postgresql"},
                                                                       {"psql", "postgresql-client"},
                                                                       {"sqlite3", "sqlite3"},
                                                                       {"uvicorn", "uvicorn", true}});

constexpr std::string_view pip_install = "pip install --break-system-packages";

/// A release of Go, as go.mod names it.
struct GoVersion {
  std::array<unsigned, 3> numbers{};  ///< a release candidate has the patch number 0
  std::string name{};                 ///< in the names of downloads
  bool operator<(const GoVersion& other) const { return numbers < other.numbers; }
};
constexpr std::array<unsigned, 3> first_go_after_debian_12{1, 20, 0};

std::optional<GoVersion> go_version(std::string_view text) {
  constexpr unsigned first_minor_with_patch_0 = 21;
  const std::size_t candidate = std::min(text.find("rc"), text.size());
  const std::vector<std::string_view> parts = sim::parts_of(text.substr(0, candidate), '.');
  if (parts.size() < 2 || parts.size() > 3) return std::nullopt;
  if (candidate < text.size() && !sim::number_in<unsigned>(text.substr(candidate + 2))) return std::nullopt;
  GoVersion version{.name = std::string(text)};
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const std::optional<unsigned> number = sim::number_in<unsigned>(parts[i]);
    if (!number) return std::nullopt;
    version.numbers.at(i) = *number;
  }
  if (parts.size() == 2 && candidate == text.size() && version.numbers[1] >= first_minor_with_patch_0)
    version.name += ".0";
  return version;
}

/// The later of the lines `go` and `toolchain`. A node has no network, from which Go could fetch that toolchain itself.
GoVersion go_version_of(const fs::path& go_mod) {
  GoVersion latest;
  const std::string text = read_file(go_mod).value_or("");
  for (const std::string_view line : sim::parts_of(text, '\n')) {
    const std::vector<std::string_view> words = sim::words_in(line, " \t\r");
    if (words.size() < 2) continue;
    if (words[0] == "go") latest = std::max(latest, go_version(words[1]).value_or(latest));
    if (words[0] == "toolchain" && words[1].starts_with("go"))
      latest = std::max(go_version(words[1].substr(2)).value_or(latest), latest);
  }
  return latest;
}

void add_go(const GoVersion& version, Dependencies& dependencies) {
  if (version.numbers < first_go_after_debian_12) {
    dependencies.packages.emplace("golang-go");
    return;
  }
  dependencies.commands.insert(
      dependencies.commands.begin(),
      {fmt::format(
           R"sh(curl -fsSL -o /tmp/go.tar.gz "https://go.dev/dl/go{}.linux-$(dpkg --print-architecture).tar.gz")sh",
           version.name),
       "tar -xzf /tmp/go.tar.gz -C /usr/local", "ln -s /usr/local/go/bin/go /usr/local/bin/go"});
}

/// The version of Node.js that a directory asks for, such as `v22.11.0` or `^22`; empty if any recent one will do.
std::string node_version_in(const fs::path& directory) {
  const trace::Json package = scenario::guarded_json(read_file(directory / "package.json").value_or(""));
  const trace::Json::json_pointer engine("/engines/node");
  const std::array versions{
      read_file(directory / ".nvmrc").value_or(""), read_file(directory / ".node-version").value_or(""),
      package.contains(engine) && package[engine].is_string() ? package[engine].get<std::string>() : std::string()};
  for (const std::string& each : versions) {
    const std::string version(sim::trimmed(each.substr(0, each.find_first_of("\r\n#"))));
    const bool has_no_maximum = version.contains('>') && !version.contains('<');
    if (!has_no_maximum && version.find_first_of("0123456789") != std::string::npos) return version;
  }
  return "";
}

/// The directory of that version under nodejs.org/dist.
std::string node_release(const std::string& version) {
  if (version.empty()) return "latest-v26.x";
  const std::size_t begin = version.find_first_of("0123456789");
  const std::string_view rest = std::string_view(version).substr(begin);
  const bool is_exact =
      version.find_first_not_of("v=0123456789.") == std::string::npos && std::ranges::count(rest, '.') == 2;
  return is_exact ? fmt::format("v{}", rest)
                  : fmt::format("latest-v{}.x", rest.substr(0, rest.find_first_not_of("0123456789")));
}

/// Replaces Debian's Node.js, which is years old, if the job needs one.
void add_node(const std::set<fs::path>& directories, const fs::path& here, Dependencies& dependencies) {
  if (dependencies.packages.erase("nodejs") + dependencies.packages.erase("npm") == 0) return;
  std::string version;
  for (const fs::path& directory : directories)
    if (version.empty()) version = node_version_in(here / directory);
  dependencies.packages.emplace("libatomic1");
  dependencies.commands.insert(
      dependencies.commands.begin(),
      {"node=https://nodejs.org/dist/" + node_release(version),
       "platform=linux-$(dpkg --print-architecture | sed s/amd64/x64/)",
       R"sh(file=$(curl -fsSL "$node/SHASUMS256.txt" | grep -o "node-v.*-$platform.tar.gz"))sh",
       R"sh(curl -fsSL -o /tmp/node.tar.gz "$node/$file")sh",
       "tar -xzf /tmp/node.tar.gz -C /usr/local --strip-components=1"});
}

/// The programs that the nodes without an image run, and the modules that they run with `python -m`.
std::set<std::string> called_programs(const std::vector<ProgramNode>& nodes) {
  std::set<std::string> programs;
  for (const ProgramNode& node : nodes) {
    if (!node.image.empty()) continue;
    for (const std::vector<std::string>& call : calls_in(node.command)) {
      const std::string program = fs::path(call.front()).filename();
      programs.insert(program);
      const auto flag = std::ranges::find(call, "-m");
      if (program.starts_with("python") && call.end() - flag > 1) programs.insert(*(flag + 1));
    }
  }
  return programs;
}

/// `directory` is relative to `here`.
void add_manifests(const fs::path& directory, const fs::path& here, bool runs_pytest, Dependencies& dependencies) {
  const auto has_file = [&](const char* name) {
    std::error_code ignored;
    return fs::is_regular_file(here / directory / name, ignored);
  };
  const auto add = [&](std::string_view package, std::string_view command) {
    if (!package.empty()) dependencies.packages.emplace(package);
    dependencies.commands.push_back(
        directory == "." ? std::string(command)
                         : fmt::format("(cd {} && {})", shell_path(directory.generic_string()), command));
  };
  for (const char* const file : {"requirements.txt", "requirements-dev.txt", "requirements-test.txt"})
    if (has_file(file) && (runs_pytest || file == std::string_view("requirements.txt")))
      add("python3-pip", fmt::format("{} -r {}", pip_install, file));
  if (has_file("package.json")) add("npm", has_file("package-lock.json") ? "npm ci" : "npm install");
  if (has_file("go.mod")) add({}, "GOBIN=/usr/local/bin go install ./...");  // see add_go()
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
  const std::set<std::string> programs = called_programs(nodes);
  const bool runs_pytest = programs.contains("pytest") || programs.contains("py.test");
  std::optional<GoVersion> go;
  if (programs.contains("go") || programs.contains("gotestsum")) go.emplace();
  for (const fs::path& directory : directories) {
    add_manifests(directory, here, runs_pytest, dependencies);
    if (std::error_code ignored; fs::is_regular_file(here / directory / "go.mod", ignored))
      go = std::max(go.value_or(GoVersion()), go_version_of(here / directory / "go.mod"));
  }
  if (go) add_go(*go, dependencies);
  const bool uses_pip = dependencies.packages.contains("python3-pip");
  // An application's requirements often leave out its test runner. If they have it, pip keeps that version.
  if (runs_pytest && uses_pip) dependencies.commands.push_back(fmt::format("{} pytest", pip_install));
  if (runs_pytest && !uses_pip) dependencies.packages.emplace("python3-pytest");
  for (const ProgramPackage& each : further_packages)
    if (programs.contains(std::string(each.program)) && !(each.is_on_pypi && uses_pip))
      dependencies.packages.emplace(each.package);
  for (const ProgramNode& node : nodes) {
    if (!node.image.empty()) {
      dependencies.packages.emplace("skopeo");
      continue;
    }
    for (const NeededProgram& each : needed_programs(node.command + "\n" + node.ready))
      dependencies.packages.emplace(each.package);
  }
  add_node(directories, here, dependencies);
  return dependencies;
}

}  // namespace orrery::tools
