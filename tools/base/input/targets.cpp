// A path that exists is used as it is. Otherwise the name of a variant follows the longest part that is a file.
#include "tools/base/input/targets.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>
#include <span>
#include <string_view>
#include <system_error>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "algorithms/guest/system.hpp"
#include "sim/language/nearest.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/binding.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/scenario/migration/old_keys.hpp"
#include "sim/scenario/vocabulary.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/fetched_servers.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/shipped.hpp"
#include "tools/base/input/target_readings.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

bool is_hidden(const fs::path& path) {
  const std::string name = path.filename().string();
  return name.size() > 1 && name.front() == '.' && name != "..";
}

constexpr std::array<std::string_view, 1> json_endings{".json"};
/// Extensions of other formats in which a user might try to write a scenario.
constexpr std::array<std::string_view, 5> other_endings{".yaml", ".yml", ".toml", ".json5", ".jsonc"};

/// Ignores case, because some systems write extensions in capitals.
bool ends_in(const fs::path& path, std::span<const std::string_view> endings) {
  return sim::contains(endings, sim::lower_case(path.extension().string()));
}

bool is_build_folder(const fs::path& path) {
  std::error_code failed;
  return fs::is_directory(path / "meson-private", failed);
}

/// The files under a directory that have one of these extensions, sorted by path.
std::vector<std::string> files_in(const std::string& folder, std::span<const std::string_view> endings) {
  std::vector<std::string> paths;
  std::error_code failed;
  const fs::path place = located(folder);
  const auto options = fs::directory_options::skip_permission_denied;
  for (fs::recursive_directory_iterator it(place, options, failed), end; !failed && it != end; it.increment(failed)) {
    const bool below = it->is_directory(failed);
    if (below &&
        (is_hidden(it->path()) || it->path().filename().string().starts_with('_') || is_build_folder(it->path())))
      it.disable_recursion_pending();
    if (!below && it->is_regular_file(failed) && ends_in(it->path(), endings) && !is_hidden(it->path()))
      paths.push_back(place == folder ? it->path().generic_string()
                                      : (fs::path(folder) / it->path().lexically_relative(place)).generic_string());
  }
  if (failed) throw BadInput(fmt::format("{}: {}", folder, failed.message()));
  std::ranges::sort(paths);
  return paths;
}

/// For a JSON object with some scenario keys but none that is unique to scenarios: what it lacks. Empty if it has no
/// scenario keys.
std::string why_no_scenario(const nlohmann::json& json) {
  std::vector<std::string> keys;
  std::size_t shared = 0;
  for (const auto& [key, value] : json.items()) {
    const bool known = scenario::find_keyword(scenario::top_level_keys(), scenario::migrated_path(key)) != nullptr;
    shared += known ? 1 : 0;
    if (!known) keys.push_back(key);
  }
  const bool is_timed = json.contains("duration") && (json["duration"].is_string() || json["duration"].contains("max"));
  if (!is_timed || shared < 2) return "";
  const auto near = sim::nearest("system", keys);
  return "it has no \"system\"" + (near ? fmt::format("; is \"{}\" a misspelling of it?", *near) : std::string());
}

bool are_in_images(const nlohmann::json& system, const std::string& nodes) {
  std::vector<std::string> others = scenario::names_in(nodes);
  const nlohmann::json by_nodes = system.value("images", nlohmann::json::object());
  for (const auto& entry : by_nodes.items())
    for (const std::string& name : scenario::names_in(entry.key())) std::erase(others, name);
  return others.empty() || system.contains("image");
}

/// A message about a missing program that `system` needs; empty if none is missing.
std::string missing_in(const nlohmann::json& system) {
  if (const auto image = system.find("image"); image != system.end() && image->is_string())
    if (std::string missing = missing_server(image->get<std::string>()); !missing.empty()) return missing;
  for (const std::string_view key : {"nodes", "needs"}) {
    const nlohmann::json texts = system.value(std::string(key), nlohmann::json());
    if (!texts.is_object()) continue;
    for (const auto& [name, text] : texts.items()) {
      if (!text.is_string() || (key == "nodes" && are_in_images(system, name))) continue;
      const auto said = text.get<std::string>();
      std::string missing = key == "nodes" ? missing_program(said) : missing_program(NeededProgram{name, said});
      if (!missing.empty()) return missing;
    }
  }
  return "";
}

/// What is missing to run the file's system, or the system of a file that it extends; empty if nothing is.
std::string missing_for(const nlohmann::json& json, const fs::path& file,
                        const std::vector<std::string>& native_systems, int depth = 0) {
  constexpr int most_depth = 8;
  if (!json.is_object()) return "";
  for (const nlohmann::json& base : json.value("extends", nlohmann::json())) {
    if (!base.is_string() || depth == most_depth) continue;
    const fs::path path = file.parent_path() / base.get<std::string>();
    const PlainText plain = read_plain(located(path.string()));
    if (!plain.why_not.empty() || scenario::is_nested_too_deep(plain.text)) continue;
    if (std::string missing = missing_for(nlohmann::json::parse(std::string_view(plain.text), nullptr, false), path,
                                          native_systems, depth + 1);
        !missing.empty())
      return missing;
  }
  if (!json.contains("system") || !json["system"].is_object()) return "";
  const std::string kind = json["system"].value("kind", nlohmann::json()).is_string() ? json["system"]["kind"] : "";
  if (sim::contains(native_systems, kind)) return fmt::format("the system {} needs the native program for Linux", kind);
  if (std::string missing = missing_in(json["system"]); !missing.empty()) return missing;
  const std::string_view package = guest::missing_package(kind);
  return package.empty() ? "" : fmt::format("it is available only if {} is installed at build time", package);
}

/// Why the file is skipped. Returns nothing if it has a top-level key unique to scenarios, or is not JSON.
std::optional<PassedOver> reason_to_skip_file(const std::string& path, const std::vector<std::string>& native_systems) {
  const PlainText plain = read_plain(located(path));
  if (!plain.why_not.empty() || scenario::is_nested_too_deep(plain.text)) return std::nullopt;
  const nlohmann::json json = nlohmann::json::parse(std::string_view(plain.text), nullptr, false);
  if (json.is_discarded()) return std::nullopt;
  if (const std::string missing = missing_for(json, path, native_systems); !missing.empty())
    return PassedOver{path, missing};
  static constexpr std::array<const char*, 5> telling{"orrery", "system", "extends", "workload", "faults"};
  if (std::ranges::any_of(telling, [&](const char* key) { return json.contains(key); })) return std::nullopt;
  return PassedOver{path, json.is_object() ? why_no_scenario(json) : ""};
}

bool is_base(const std::string& path) { return fs::path(path).filename().string().starts_with('_'); }

/// The scenarios in a directory, optionally with the base files that they extend.
std::vector<std::string> scenarios_in(const std::string& folder, bool with_bases, std::vector<PassedOver>* passed_over,
                                      const std::vector<std::string>& native_systems) {
  std::vector<std::string> files;
  std::string meant;
  const auto pass_over = [&](PassedOver file) {
    if (!file.why.empty()) meant += fmt::format("\n{}: skipped: {}", file.file, file.why);
    if (passed_over != nullptr) passed_over->push_back(std::move(file));
  };
  for (std::string& path : json_files_in(folder)) {
    if (path.ends_with("schema.json") || (is_base(path) && !with_bases)) continue;
    std::optional<PassedOver> passed = is_base(path) ? std::nullopt : reason_to_skip_file(path, native_systems);
    if (passed)
      pass_over(*std::move(passed));
    else
      files.push_back(std::move(path));
  }
  for (std::string& path : files_in(folder, other_endings)) {
    const std::string text = read_plain(located(path)).text;
    if (!is_base(path) && text.contains("system") && text.contains("duration"))
      pass_over({std::move(path), "a scenario must be a JSON file whose name ends in .json"});
  }
  if (files.empty())
    throw BadInput(
        fmt::format("{}: no scenario in this directory; expected files that end in .json and do not start with _{}",
                    folder, meant));
  return files;
}

bool is_there(const std::string& path) {
  std::error_code failed;
  return fs::exists(fs::symlink_status(located(path), failed));
}

bool is_folder(const std::string& path) {
  std::error_code failed;
  return path != "-" && fs::is_directory(located(path), failed);
}

Target find_file(const std::string& argument) {
  const std::vector<Target> readings = readings_of(argument);
  for (const Target& each : readings) {
    if (each.file != "-" && (!is_there(each.file) || is_folder(each.file))) continue;
    if (each.file != argument && each.variant.empty())
      throw BadInput(fmt::format("{}: expected the name of a variant after #", argument));
    return each;
  }
  if (std::ranges::any_of(readings, is_folder, &Target::file))
    throw BadInput(fmt::format("{}: a directory has no variants; expected FILE#variant", argument));
  for (const Target& each : readings)
    if (const std::optional<std::string> named = scenario_called(each.file)) return {*named, each.variant};
  const auto likely =
      std::ranges::find_if(readings, [](const Target& each) { return ends_in(each.file, json_endings); });
  const std::string& file = (likely != readings.end() ? *likely : readings.back()).file;
  std::string meant = nearest_file(file);
  if (meant.empty()) meant = sim::nearest(file, scenario_names()).value_or("");
  throw BadInput(fmt::format("{}: no such file or directory{}", file,
                             meant.empty() ? "" : fmt::format("; did you mean \"{}\"?", meant)));
}

}  // namespace

std::optional<std::string> generated_system(const std::string& argument) {
  constexpr std::string_view prefix = "generated:";
  if (!argument.starts_with(prefix) || is_there(argument)) return std::nullopt;
  return argument.substr(prefix.size());
}

std::vector<std::string> json_files_in(const std::string& folder) { return files_in(folder, json_endings); }

std::vector<Target> find_targets(const std::vector<std::string>& arguments, std::vector<PassedOver>* passed_over,
                                 const std::vector<std::string>& native_systems) {
  if (arguments.empty()) throw BadInput("nothing selected; expected a scenario: FILE, DIR, FILE#variant or -");
  std::vector<Target> targets;
  for (const std::string& argument : arguments) {
    if (is_folder(argument)) {
      for (std::string& file : scenarios_in(argument, false, passed_over, native_systems))
        targets.push_back({std::move(file), {}});
    } else {
      targets.push_back(generated_system(argument) ? Target{argument, {}} : find_file(argument));
    }
  }
  return targets;
}

std::vector<std::string> find_files(const std::vector<std::string>& arguments) {
  if (arguments.empty()) throw BadInput("nothing selected; expected FILE, DIR or -");
  std::vector<std::string> files;
  for (const std::string& argument : arguments) {
    if (is_folder(argument)) {
      for (std::string& file : scenarios_in(argument, true, nullptr, {})) files.push_back(std::move(file));
      continue;
    }
    Target target = find_file(argument);
    if (!target.variant.empty())
      throw BadInput(fmt::format("{}: expected the whole file, not a variant of it", argument));
    files.push_back(std::move(target.file));
  }
  return files;
}

}  // namespace orrery::tools
