// A source is evaluated as a run would evaluate it, so a scenario that is written gives the values that Compose would.
#include "tools/intercept/compose/references.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "sim/scenario/reader.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/cells.hpp"
#include "tools/base/input/shell_words.hpp"

namespace orrery::tools {
namespace {

/// Relative to the working directory, so that the project can move.
std::string path_in_variable_source(const std::filesystem::path& path) {
  const std::string relative = absolute(path).lexically_normal().lexically_proximate(std::filesystem::current_path());
  return quoted_word(relative.find_first_of("$:=") == std::string::npos ? relative : "./" + relative);
}

/// The words NAME=TEXT to try in front of a file's path, simplest first: none, those for the known variables that the
/// file does not override, and those for all that it mentions.
std::array<std::string, 3> bindings_to_try(const EnvFile& file, const EnvVariables& defined) {
  Variables overridden = file.known;
  overridden.add(defined);
  std::set<std::string> names;
  for (std::size_t at = file.text.find('$'); at != std::string::npos; at = file.text.find('$', at + 1))
    names.emplace(variable_name_in(std::string_view(file.text).substr(at + (file.text[at + 1] == '{' ? 2 : 1))));
  std::array<std::string, 3> bindings;
  for (const std::string& name : names) {
    if (file.is_raw || !file.known.find(name)) continue;
    const std::string word = quoted_word(fmt::format("{}={}", name, file.written_value(name))) + " ";
    if (overridden.find(name) == file.known.find(name)) bindings[1] += word;
    bindings[2] += word;
  }
  return bindings;
}

}  // namespace

EnvVariables EnvFile::variables() const { return is_raw ? read_raw_env(text) : read_env(path, text, known); }

std::string VariableReferences::declare(std::string name, const std::string& source, const std::string& value) {
  if (value.empty()) return value;
  std::ranges::replace_if(
      name,
      [](char letter) {
        return !scenario::is_name(std::string{'_', letter});
      },
      '_');
  if (!scenario::is_name(name)) name.insert(0, "_");
  std::string unique = name;
  for (int number = 2; sources_.try_emplace(unique, source).first->second != source; ++number)
    unique = fmt::format("{}_{}", name, number);
  if (!variables_.values().contains(unique)) variables_.set(unique, value);
  return reference_to_variable(unique);
}

void VariableReferences::declare_file(const std::filesystem::path& path, const std::string& content) {
  declare(path.filename(), "file:" + path_in_variable_source(path), std::string(trimmed(content)));
}

EnvVariables VariableReferences::sources_in(const EnvFile& file) const {
  const EnvVariables defined = file.variables();
  const std::array<std::string, 3> bindings = bindings_to_try(file, defined);
  Variables last(false);
  last.add(defined);
  EnvVariables sources;
  for (const auto& [name, value] : defined) {
    if (!value) continue;
    if (std::error_code failed; !is_regular_file(file.path, failed)) {  // a run cannot read a pipe again
      sources.emplace_back(name, "$" + quoted_word(name));
      continue;
    }
    const std::string word =
        fmt::format("{}{}#{}", file.is_raw ? "raw:" : "", path_in_variable_source(file.path), quoted_word(name));
    const auto gives_value = [&](const std::string& before) {
      try {
        return variables_.value_from(before + word) == last.find(name);
      } catch (const BadText&) {
        return false;  // the file requires a variable: ${NAME:?}
      }
    };
    const auto* const found = std::ranges::find_if(bindings, gives_value);
    if (found == bindings.end())
      throw BadInput(
          fmt::format("{}: {} depends on a variable that changes within the file; expected one value for each",
                      file.path.string(), name));
    sources.emplace_back(name, *found + word);
  }
  return sources;
}

std::vector<std::string> VariableReferences::resolved(const std::vector<std::string>& words) const {
  std::string line;
  for (const std::string& word : words) line += " " + quoted_word(word);
  return words_in(variables_.in_command(line));
}

ScenarioVariables::ByName VariableReferences::sources_for(std::string_view scenario) const {
  ScenarioVariables::ByName used;
  for (const std::string& name : referenced_variables(scenario))
    if (const auto found = sources_.find(name); found != sources_.end() && used.insert(*found).second)
      used.merge(sources_for(found->second));
  return used;
}

}  // namespace orrery::tools
