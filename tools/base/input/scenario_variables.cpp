// No error message has a value in it.
#include "tools/base/input/scenario_variables.hpp"

#include <cstdlib>
#include <filesystem>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/cells.hpp"
#include "tools/base/input/host.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/shell_words.hpp"
#include "tools/base/input/variables.hpp"

namespace orrery::tools {
namespace {

constexpr std::string_view value_reference_start = "{var:";
constexpr std::string_view words_reference_start = "{words:";

/// The name in the reference with which the text begins; empty if there is none.
std::string_view name_in_leading_reference(std::string_view text) {
  if (!text.starts_with(value_reference_start) && !text.starts_with(words_reference_start)) return {};
  text.remove_prefix(text.find(':') + 1);
  const std::string_view name = variable_name_in(text);
  return text.substr(name.size()).starts_with('}') ? name : std::string_view();
}

/// Nothing if there is no such file. A pack has one only if its author included it, so this machine's is the fallback.
std::optional<std::string> text_of_variable_file(const std::string& path) {
  std::error_code failed;
  std::filesystem::path file = host_path(std::filesystem::path(project_directory()) / path);
  if (packed_host() && !(is_regular_file(file, failed) && file_size(file, failed) > 0)) file = path;
  if (!exists(file, failed)) return std::nullopt;
  PlainText plain = read_plain(file);
  if (!plain.why_not.empty()) throw BadText(fmt::format("{}: {}", path, plain.why_not));
  return std::move(plain.text);
}

/// `word`: PATH#NAME or raw:PATH#NAME.
std::optional<std::string> value_in_env_file(std::string_view word, Variables known) try {
  constexpr std::string_view raw = "raw:";
  const bool is_raw = word.starts_with(raw);
  if (is_raw) word.remove_prefix(raw.size());
  const std::string path(word.substr(0, word.rfind('#')));
  const std::string text = text_of_variable_file(path).value_or("");
  known.seal();
  Variables defined(false);
  defined.add(is_raw ? read_raw_env(text) : read_env(path, text, known));
  return defined.find(std::string(word.substr(path.size() + 1)));
} catch (const BadInput& error) {
  throw BadText(error.what());
}

}  // namespace

std::string reference_to_variable(std::string_view name) { return fmt::format("{}{}}}", value_reference_start, name); }

std::vector<std::string> referenced_variables(std::string_view text) {
  std::vector<std::string> names;
  for (std::size_t at = text.find('{'); at != std::string_view::npos; at = text.find('{', at + 1))
    if (const std::string_view name = name_in_leading_reference(text.substr(at)); !name.empty())
      names.emplace_back(name);
  return names;
}

ScenarioVariables ScenarioVariables::read(const ByName& sources) {
  ScenarioVariables variables;
  for (const auto& [name, source] : sources) variables.read_variable(sources, name, 0);
  return variables;
}

void ScenarioVariables::read_variable(const ByName& sources, const std::string& name, std::size_t depth) {
  if (values_.contains(name) || !sources.contains(name)) return;
  if (name.empty() || variable_name_in(name) != name)
    throw BadText(fmt::format("expected a name of letters, digits and _, found \"{}\"", name));
  if (depth == sources.size()) throw BadText(fmt::format("{}: the variables refer to each other in a cycle", name));
  const std::string& source = sources.at(name);
  for (const std::string& other : referenced_variables(source)) read_variable(sources, other, depth + 1);
  try {
    std::optional<std::string> value = value_from(source);
    if (!value) throw BadText(fmt::format("expected a value in {}, but it is not set", source));
    set(name, *std::move(value));
  } catch (const BadText& error) {
    throw BadText(fmt::format("{}: {}", name, error.what()));
  }
}

std::optional<std::string> ScenarioVariables::value_from(std::string_view source) const {
  constexpr std::string_view whole_file = "file:";
  Variables known(false);
  for (const std::string& word : words_in(source)) {
    const std::string name(variable_name_in(word));
    std::optional<std::string> value;
    if (word.starts_with('$')) {
      if (const char* const text = std::getenv(word.c_str() + 1)) value = text;
    } else if (!name.empty() && word[name.size()] == '=') {
      known.add({{name, in_text(word.substr(name.size() + 1))}});
    } else if (word.starts_with(whole_file)) {
      if (const auto text = text_of_variable_file(word.substr(whole_file.size()))) value = trimmed(*text);
    } else if (word.contains('#')) {
      value = value_in_env_file(word, known);
    } else {
      throw BadText("expected a source such as $NAME, .env#NAME or file:PATH");
    }
    if (value) return value;
  }
  return std::nullopt;
}

void ScenarioVariables::set(const std::string& name, std::string value) {
  secrets_.add(value, reference_to_variable(name));
  values_[name] = std::move(value);
}

std::string ScenarioVariables::replace_references(
    std::string_view text, const std::function<std::string(const Reference&)>& replacement) const {
  std::string result;
  char quote = '\0';
  bool is_escaped = false;
  while (!text.empty()) {
    const std::string_view name = name_in_leading_reference(text);
    if (const auto found = name.empty() ? values_.end() : values_.find(std::string(name)); found != values_.end()) {
      result += replacement({name, found->second, text.starts_with(words_reference_start), quote});
      text.remove_prefix(text.find('}') + 1);
      is_escaped = false;
      continue;
    }
    const char letter = text.front();
    if (!is_escaped && (letter == '\'' || letter == '"') && (quote == '\0' || quote == letter))
      quote = quote == '\0' ? letter : '\0';
    is_escaped = !is_escaped && letter == '\\' && quote != '\'';
    result += letter;
    text.remove_prefix(1);
  }
  return result;
}

std::string ScenarioVariables::in_text(std::string_view text) const {
  if (values_.empty()) return std::string(text);
  return replace_references(text, [](const Reference& reference) { return reference.value; });
}

std::string ScenarioVariables::in_command(std::string_view line) const {
  return replace_references(line, [](const Reference& reference) {
    std::vector<std::string> words = reference.is_split ? words_in(reference.value) : std::vector{reference.value};
    for (std::string& word : words) word = fmt::format("'{}'", sim::replaced(word, "'", R"('\'')"));
    const std::string quote(reference.quote == '\0' ? 0 : 1, reference.quote);
    return fmt::format("{0}{1}{0}", quote, fmt::join(words, " "));
  });
}

std::string ScenarioVariables::with_word_splitting(std::string_view line) const {
  return replace_references(line, [](const Reference& reference) {
    const bool is_split = reference.quote == '\0' && words_in(reference.value) != std::vector{reference.value};
    return fmt::format("{}{}}}", is_split ? words_reference_start : value_reference_start, reference.name);
  });
}

}  // namespace orrery::tools
