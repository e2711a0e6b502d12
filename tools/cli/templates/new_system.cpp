// The generated code is what this tree builds and tests. Only names, includes and namespaces change.
#include "tools/cli/templates/new_system.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>
#include <string_view>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/scenario/schema.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/scaffold/ci_job.hpp"
#include "tools/base/scaffold/embedded.hpp"
#include "tools/base/scaffold/filled_template.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kEcho = "algorithms/echo/";

/// Converts `two_phase` to `TwoPhase`.
std::string type_name(std::string_view system) {
  std::string name;
  bool begins = true;
  for (const char c : system) {
    if (c != '_') name += begins && c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
    begins = c == '_';
  }
  return name;
}

/// Rewrites echo's source for another system name.
std::string renamed(std::string_view text, const std::string& system) {
  std::string own =
      sim::replaced(std::string(text), "the smallest complete system, to be copied", "a small system to begin with");
  own = sim::replaced(std::move(own), "the smallest complete system, meant as a template",
                      "a small system to begin with");
  own = sim::replaced(std::move(own), "echo", system);
  return sim::replaced(std::move(own), "Echo", type_name(system));
}

/// Adapts a source file for a separate project, with its own namespace and local includes.
std::string outside(std::string text) {
  const bool first_header = text.find("#pragma once") != std::string::npos &&
                            text.find(fmt::format("#include \"{}", kEcho)) == std::string::npos;
  text = sim::replaced(std::move(text), fmt::format("#include \"{}", kEcho), "#include \"");
  return sim::replaced(sim::replaced(std::move(text), "namespace orrery::echo {",
                                     first_header ? "namespace echo {\n\nusing namespace orrery;" : "namespace echo {"),
                       "namespace orrery::echo", "namespace echo");
}

/// The contents of a file in the source tree, as edited by `add`.
class Changed {
 public:
  Changed(const std::string& root, std::string path) : path_(std::move(path)) {
    std::optional<std::string> text = read_file(fs::path(root) / path_);
    if (!text) throw BadInput(fmt::format("{}: no such file; run `new --algorithm` in a checkout of Orrery", path_));
    text_ = *std::move(text);
  }

  /// Inserts `line` after the last occurrence of `mark`.
  Changed& add(std::string_view mark, std::string_view line) {
    const std::size_t at = text_.rfind(mark);
    if (at == std::string::npos)
      throw BadInput(fmt::format("{}: expected \"{}\", next to which the new system is added", path_, mark));
    text_.insert(at + mark.size(), line);
    return *this;
  }
  [[nodiscard]] bool mentions(std::string_view what) const { return text_.find(what) != std::string::npos; }
  [[nodiscard]] NewFile file() && { return {std::move(path_), std::move(text_), true}; }

 private:
  std::string path_;
  std::string text_;
};

constexpr std::array<std::string_view, 24> kTaken{
    "orrery", "std",    "main",  "sim",    "fmt", "auto", "bool", "case",   "char",   "class",    "default", "delete",
    "double", "export", "float", "friend", "int", "new",  "not",  "switch", "system", "template", "union",   "using"};

void check_name(const std::string& name) {
  const auto fits = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_'; };
  const bool good = !name.empty() && name.front() >= 'a' && name.front() <= 'z' &&
                    std::all_of(name.begin(), name.end(), fits) && name.find("__") == std::string::npos;
  if (!good || std::find(kTaken.begin(), kTaken.end(), name) != kTaken.end())
    throw BadInput(
        fmt::format("\"{}\" is not a valid system name: expected a lowercase letter followed by lowercase letters, "
                    "digits or _, and not a word that C++ or Orrery reserves",
                    name));
}

std::vector<NewFile> with_common_files(std::vector<NewFile> files, const fs::path& directory,
                                       const std::string& orrery_git) {
  const Marks marks = marks_of({.name = project_workflow(directory).stem(), .here = directory, .folder = "."});
  files.push_back({".gitignore", std::string(template_text("project/gitignore"))});
  files.push_back(
      {project_workflow(directory).lexically_relative(directory), filled_template("project/test.yml", marks)});
  files.push_back({".gitlab-ci.yml", filled_template("project/gitlab-ci.yml", marks)});
  if (!orrery_git.empty())
    files.push_back({"subprojects/orrery.wrap", filled_template("project/orrery.wrap", {{"ORRERY", orrery_git}})});
  return files;
}

}  // namespace

std::string system_name_of(const std::string& folder) {
  std::string name = fs::path(folder).lexically_normal().filename().string();
  if (name.empty()) name = fs::path(folder).lexically_normal().parent_path().filename().string();
  if (name == "." || name == "..") name = fs::weakly_canonical(folder).filename().string();
  for (char& c : name) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    if (c == '-' || c == ' ' || c == '.') c = '_';
  }
  check_name(name);
  return name;
}

fs::path project_workflow(const fs::path& directory) {
  const fs::path repository = repository_of(directory);
  return repository / ".github/workflows" /
         (repository == directory ? "test.yml" : fmt::format("test-{}.yml", system_name_of(directory)));
}

std::vector<NewFile> project_files(const std::string& system, const fs::path& directory,
                                   const std::string& orrery_git) {
  std::vector<NewFile> files;
  const auto add = [&](const std::string& path, const std::string& text) {
    files.push_back({renamed(path, system), renamed(text, system)});
  };
  for (const EmbeddedFile& file : embedded_files())
    if (file.path.starts_with(kEcho))
      add(fmt::format("src/{}", file.path.substr(kEcho.size())), outside(std::string(file.text)));
  const std::array<std::pair<std::string_view, std::string_view>, 6> others{
      {{"project/main.cpp", "src/main.cpp"},
       {"project/meson.build", "meson.build"},
       {"project/CMakeLists.txt", "CMakeLists.txt"},
       {"project/README.md", "README.md"},
       {"crash.json", "scenarios/crash.json"},
       {"chaos.json", "scenarios/chaos.json"}}};
  for (const auto& [from, to] : others) add(std::string(to), std::string(template_text(from)));
  files.push_back({"ci.sh", filled_template("ci.sh.in", {{"PROGRAM", "build/" + system},
                                                         {"TARGET", "scenarios"},
                                                         {"KNOWN", "known"},
                                                         {"REGRESSIONS", "regressions"},
                                                         {"SEEDS", "10000"},
                                                         {"TESTS",
                                                          R"(
if [ -s "$out/tests.xml" ] && ! grep -qxF "$mark" "$out/tests.xml"; then
  printf '%s: already exists and was not changed; expected a file that this script wrote\n' "$out/tests.xml" >&2
  exit 2
fi
also tests meson test -C build --print-errorlogs
cp build/meson-logs/testlog.junit.xml "$out/tests.xml" && printf '\n%s\n' "$mark" >>"$out/tests.xml"
)"}})});
  return with_common_files(std::move(files), directory, orrery_git);
}

std::vector<NewFile> one_file_project(const std::string& name, const fs::path& directory,
                                      const std::string& orrery_git) {
  std::vector<NewFile> files{{"ci.sh", std::string(template_text("project/one_file/ci.sh.in"))}};
  for (const std::string file : {"test.cpp", "main.cpp", "meson.build", "CMakeLists.txt"})
    files.push_back({file, filled_template("project/one_file/" + file, {{"NAME", name}})});
  return with_common_files(std::move(files), directory, orrery_git);
}

std::vector<NewFile> algorithm_files(const std::string& system, const std::string& root) {
  check_name(system);
  Changed catalog(root, "algorithms/catalog.cpp");
  Changed build(root, "algorithms/meson.build");
  Changed rules(root, "tools/dev/layout_rules.py");
  const std::string folder = fmt::format("algorithms/{}", system);
  if (fs::exists(fs::path(root) / folder) || catalog.mentions(fmt::format("&{}::", system)))
    throw BadInput(fmt::format("{}: already exists and was not changed", folder));
  std::vector<NewFile> files;
  for (const EmbeddedFile& file : embedded_files())
    if (file.path.starts_with(kEcho)) files.push_back({renamed(file.path, system), renamed(file.text, system)});
  files.push_back({folder + "/meson.build", renamed(template_text("algorithm.meson.build"), system)});
  for (const std::string_view name : {"crash.json", "chaos.json"})
    files.push_back({fmt::format("scenarios/{}/{}", system, name), renamed(template_text(name), system)});
  catalog.add("#include \"algorithms/echo/echo.hpp\"\n", fmt::format("#include \"{0}/{1}.hpp\"\n", folder, system))
      .add("&echo::system(),", fmt::format("\n                                  &{}::system(),", system));
  build.add("subdir('echo')\n", fmt::format("subdir('{}')\n", system));
  build.add("own_systems = [", fmt::format("{}_dep, ", system));
  rules.add("    \"algorithms/echo\": {_PROCESS},\n", fmt::format("    \"{}\": {{_PROCESS}},\n", folder))
      .add("\"algorithms/catalog\": {_PROCESS, ", fmt::format("\"{}\",\n                           ", folder));
  files.push_back(std::move(catalog).file());
  files.push_back(std::move(build).file());
  files.push_back(std::move(rules).file());
  return files;
}

NewFile schema_file(const System& system) {
  return {schema_name(system.name), scenario::schema_text(std::array{&system})};
}

}  // namespace orrery::tools
