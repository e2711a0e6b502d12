// Whatever RUN would install must already be on this machine; only the paths of a build matter.
#include "tools/intercept/compose/dockerfile.hpp"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "sim/language/words.hpp"
#include "tools/base/input/cells.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/shell_words.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;
using Words = std::vector<std::string>;

struct Instruction {
  std::string name;
  std::string arguments;
};

std::string in_capitals(std::string_view word) {
  std::string capitals(word);
  for (char& letter : capitals)
    if (letter >= 'a' && letter <= 'z') letter = static_cast<char>(letter - 'a' + 'A');
  return capitals;
}

/// The word that ends the here-document which this line opens; empty if it opens none.
std::string_view here_document_end(std::string_view line) {
  for (const std::string_view word : sim::words_in(line))
    if (word.starts_with("<<") && !word.starts_with("<<<")) return trimmed(word, "<-\"'");
  return {};
}

/// Splits a Dockerfile into instructions, dropping comments and joining continued lines and here-documents.
std::vector<Instruction> instructions_in(std::string_view text) {
  std::vector<Instruction> all;
  bool goes_on = false;
  std::string_view document_end;
  for (std::string_view line : lines_of(text)) {
    line = trimmed(line);
    if (line.empty() || line.starts_with('#')) continue;
    if (line == document_end) {
      document_end = {};
      continue;
    }
    const bool joins = std::exchange(goes_on, line.ends_with('\\'));
    if (goes_on) line.remove_suffix(1);
    const std::size_t blank = std::min(line.find_first_of(" \t"), line.size());
    if (joins || !document_end.empty())
      all.back().arguments += fmt::format("{}{}", joins ? " " : "; ", line);
    else
      all.push_back({in_capitals(line.substr(0, blank)), std::string(trimmed(line.substr(blank)))});
    if (document_end.empty()) document_end = here_document_end(line);
  }
  return all;
}

/// Whether a command of RUN only installs packages or prepares accounts and directories.
bool only_installs(Words call) {
  constexpr std::string_view harmless =
      "addgroup adduser apk apt apt-get cd chmod chown dnf export groupadd mkdir pip pip3 rm set useradd usermod yum";
  if (call.front().starts_with("<<") || sim::has_word(harmless, call.front())) return true;
  call.resize(3);
  if (call[0].starts_with("python")) return call[2] == "pip" || call[2] == "venv";
  return sim::has_word("bundle gem npm pipenv pnpm poetry yarn", call[0]) &&
         (call[1].empty() || sim::has_word("cache ci config i install", call[1]));
}

/// Parses the exec form, such as `["python", "app.py"]`. Returns nothing if the text is not a list.
std::optional<Words> list_in(const std::string& text) {
  const nlohmann::json list = nlohmann::json::parse(text, nullptr, false);
  const auto is_text = [](const nlohmann::json& word) { return word.is_string(); };
  if (!list.is_array() || !std::all_of(list.begin(), list.end(), is_text)) return std::nullopt;
  return list.get<Words>();
}

/// A command that is not a list is in shell form. The shell is omitted if the command does not need it.
Words command_of(const std::string& text) {
  if (const std::optional<Words> list = list_in(text)) return *list;
  if (text.find_first_of("$`*?~#()&|;<>") != std::string::npos) return {"sh", "-c", text};
  return words_in(text);
}

/// A build stage, which a later stage may use as its base.
struct Stage {
  std::string name;
  Service says;
  Variables variables{false};
  Words build_steps;  ///< the instructions that cannot be imitated
  /// Those that every image has, and those that instructions have created.
  std::set<fs::path> directories{"/", "/etc", "/home", "/opt", "/root", "/srv", "/tmp", "/usr/bin", "/usr/local/bin"};

  void add_directory(fs::path path) {
    while (directories.insert(path).second) path = path.parent_path();
  }
};

void set_variables(const std::string& text, Stage& stage) {
  const Words words = words_in(text);
  for (const std::string& word : words) {
    const std::size_t equals = word.find('=');
    const bool is_old_form = equals == std::string::npos;  // the legacy form, ENV NAME VALUE
    const std::string name = word.substr(0, equals);
    const std::string value =
        is_old_form ? std::string(trimmed(std::string_view(text).substr(name.size()))) : word.substr(equals + 1);
    stage.says.environment.emplace_back(name, value);
    stage.variables.add({{name, value}});
    if (is_old_form) return;
  }
}

/// Resolves a path in the image against the stage's working directory.
fs::path inside(const Stage& stage, const std::string& path) {
  fs::path whole = (fs::path("/") / stage.says.working_dir / path).lexically_normal();
  return whole.has_filename() ? whole : whole.parent_path();
}

/// Handles the arguments of COPY or ADD, such as `--chown=me a b /app/`.
void add_copied(const std::string& text, const fs::path& context, Stage& stage) {
  Words words = list_in(text).value_or(words_in(text));
  for (; !words.empty() && words.front().starts_with("--"); words.erase(words.begin()))
    if (words.front().starts_with("--from=")) return stage.build_steps.push_back("COPY " + text);
  for (std::size_t i = 0; i + 1 < words.size(); ++i) {
    const fs::path outside = context / words[i];
    std::error_code failed;
    if (words[i].contains("://")) stage.build_steps.push_back("ADD " + text);
    if (!fs::exists(outside, failed)) continue;  // a glob pattern or a URL
    fs::path to = inside(stage, words.back());
    const bool is_directory = fs::is_directory(outside, failed);
    const bool names_directory = words.back().find_last_of("/.") + 1 == words.back().size();
    if (!is_directory && (names_directory || stage.directories.contains(to))) to /= outside.filename();
    stage.add_directory(is_directory ? to : to.parent_path());
    stage.says.mounts.push_back({to.string(), Mount::Type::bind, outside.string()});
  }
}

/// Handles `ARG NAME` and `ARG NAME=DEFAULT`.
void declare_build_argument(const std::string& text, const ImageBuild& build, Variables& variables) {
  const std::size_t equals = text.find('=');
  const std::string name = text.substr(0, equals);
  if (equals != std::string::npos) variables.add({{name, unquoted(text.substr(equals + 1))}});
  for (const auto& [argument, value] : build.arguments)
    if (argument == name) variables.add({{name, value}});
}

/// Build arguments may be references, which only ENV passes on.
void take(const Instruction& instruction, const ImageBuild& build, const ScenarioVariables& values, Stage& stage) {
  const auto& [name, written] = instruction;
  const auto text = [&] { return values.in_text(stage.variables.filled_in(written)); };
  if (name == "CMD") {
    stage.says.command = command_of(written);
  } else if (name == "ENTRYPOINT") {
    stage.says.entrypoint = command_of(written);
  } else if (name == "WORKDIR") {
    stage.says.working_dir = inside(stage, text()).string();
    stage.add_directory(stage.says.working_dir);
  } else if (name == "ENV") {
    set_variables(stage.variables.filled_in(written), stage);
  } else if (name == "ARG") {
    declare_build_argument(stage.variables.filled_in(written), build, stage.variables);
  } else if (name == "RUN") {
    for (const Words& call : calls_in(written))
      if (!only_installs(call)) stage.build_steps.push_back(fmt::format("RUN {}", fmt::join(call, " ")));
  } else if (name == "EXPOSE") {
    for (const std::string& word : words_in(text()))
      if (std::uint16_t port = 0; std::from_chars(word.data(), word.data() + word.size(), port).ec == std::errc())
        stage.says.ports.push_back(port);
  } else if (name == "COPY" || name == "ADD") {
    add_copied(text(), build.context, stage);
  }
}

/// Starts a stage from a line such as `FROM --platform=x python:3.12 AS web`.
Stage stage_from(const std::string& text, const std::vector<Stage>& earlier) {
  Words words = words_in(text);
  std::erase_if(words, [](const std::string& word) { return word.starts_with("--"); });
  if (words.empty()) throw BadText("FROM without an image");
  const auto found =
      std::find_if(earlier.begin(), earlier.end(), [&](const Stage& each) { return each.name == words.front(); });
  Stage stage;
  if (found != earlier.end()) stage = *found;
  if (found == earlier.end()) stage.says.image = words.front();
  stage.name = words.back();
  return stage;
}

/// The stages up to the build's target.
std::vector<Stage> stages_of(const ImageBuild& build, const ScenarioVariables& values) {
  const std::string text =
      build.inline_dockerfile.empty() ? read_plain(build.dockerfile).text : build.inline_dockerfile;
  std::vector<Stage> stages;
  Stage preamble;
  for (const Instruction& instruction : instructions_in(text)) try {
      if (instruction.name != "FROM")
        take(instruction, build, values, stages.empty() ? preamble : stages.back());
      else if (!stages.empty() && stages.back().name == build.target)
        break;
      else
        stages.push_back(stage_from(values.in_text(preamble.variables.filled_in(instruction.arguments)), stages));
    } catch (const BadText&) {
      if (!stages.empty()) stages.back().build_steps.push_back(instruction.name + " " + instruction.arguments);
    }
  return stages;
}

}  // namespace

std::vector<std::string> add_dockerfile(Service& service) {
  std::vector<Stage> stages =
      service.build ? stages_of(*service.build, service.references->variables()) : std::vector<Stage>();
  if (stages.empty()) return {};
  Service& says = stages.back().says;
  service.image = says.image;
  if (!service.entrypoint && !service.command) service.command = says.command;
  if (!service.entrypoint) service.entrypoint = says.entrypoint;
  if (service.working_dir.empty()) service.working_dir = says.working_dir;
  if (service.ports.empty()) service.ports = says.ports;
  // The image's PATH would hide this machine's programs.
  std::erase_if(says.environment,
                [&](const auto& each) { return each.first == "PATH" || !service.variable(each.first).empty(); });
  service.environment.insert(service.environment.begin(), says.environment.begin(), says.environment.end());
  service.mounts.insert(service.mounts.end(), says.mounts.begin(), says.mounts.end());
  return stages.back().build_steps;
}

}  // namespace orrery::tools
