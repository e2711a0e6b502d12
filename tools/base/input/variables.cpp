// A default is expanded only when it is used, so errors in an unused default are not reported.
#include "tools/base/input/variables.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdlib>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/cells.hpp"

namespace orrery::tools {
namespace {

constexpr std::string_view variable_letters = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_";

/// The position of the brace that closes one opened just before the text, or npos.
std::size_t closing_brace_of_reference(std::string_view text) {
  std::size_t open = 1;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '{') ++open;
    if (text[at] == '}' && --open == 0) return at;
  }
  return std::string_view::npos;
}

/// The number of the line on which a suffix of the text begins.
std::size_t line_number_of_rest(std::string_view text, std::string_view rest) {
  const std::string_view before = text.substr(0, text.size() - rest.size());
  return 1 + static_cast<std::size_t>(std::count(before.begin(), before.end(), '\n'));
}

/// Consumes a quoted value and expands its backslash escapes. Returns nothing if the closing quote is missing.
std::optional<std::string> take_quoted_env_value(std::string_view& rest) {
  constexpr std::array<std::pair<char, char>, 3> escapes{{{'n', '\n'}, {'r', '\r'}, {'t', '\t'}}};
  const char quote = rest.front();
  std::string value;
  for (std::size_t at = 1; at < rest.size(); ++at) {
    if (rest[at] == quote) {
      rest.remove_prefix(at + 1);
      return value;
    }
    const char next = rest[at] == '\\' && at + 1 < rest.size() ? rest[at + 1] : '\0';
    const auto* const escape =
        std::find_if(escapes.begin(), escapes.end(), [&](const auto& each) { return each.first == next; });
    if (next == quote || (quote == '"' && next == '\\')) {
      value += next;
      ++at;
    } else if (quote == '"' && escape != escapes.end()) {
      value += escape->second;
      ++at;
    } else if (quote == '"' && next == '$') {
      value += "$$";
      ++at;
    } else {
      value += rest[at];
    }
  }
  return std::nullopt;
}

}  // namespace

std::string_view variable_name_in(std::string_view text) {
  const std::string_view name = text.substr(0, text.find_first_not_of(variable_letters));
  return name.find_first_of("0123456789") == 0 ? std::string_view() : name;
}

void Variables::add(const EnvVariables& variables) {
  for (const auto& [name, value] : variables)
    if (value) own_[name] = *value;
}

std::optional<std::string> Variables::find(const std::string& name) const {
  const char* const value = sees_environment_ ? std::getenv(name.c_str()) : nullptr;
  if (value != nullptr) return value;
  if (const auto sealed = sealed_.find(name); sealed != sealed_.end()) return sealed->second;
  const auto own = own_.find(name);
  return own == own_.end() ? std::nullopt : std::optional(own->second);
}

std::string Variables::filled_in(std::string_view text, const StandIn& stand_in) {
  std::string filled;
  while (true) {
    const std::size_t dollar = std::min(text.find('$'), text.size());
    filled += text.substr(0, dollar);
    text.remove_prefix(dollar);
    if (text.empty()) return filled;
    text.remove_prefix(1);
    if (text.starts_with('$')) {
      filled += '$';
      text.remove_prefix(1);
    } else if (text.starts_with('{')) {
      const std::size_t end = closing_brace_of_reference(text.substr(1));
      if (end == std::string_view::npos) throw BadText("${ has no closing brace; write $$ for a literal $");
      filled += value_of(text.substr(1, end), stand_in);
      text.remove_prefix(end + 2);
    } else if (const std::string_view name = variable_name_in(text); !name.empty()) {
      filled += value_of(name, stand_in);
      text.remove_prefix(name.size());
    } else {
      filled += '$';
    }
  }
}

std::string Variables::value_of(std::string_view inside, const StandIn& stand_in) {
  const std::string name(variable_name_in(inside));
  std::string_view rest = inside.substr(name.size());
  const bool or_empty = rest.starts_with(':');
  if (or_empty) rest.remove_prefix(1);
  const char wanted = rest.empty() ? '\0' : rest.front();
  const bool is_known = wanted == '\0' ? !or_empty : std::string_view("-+?").contains(wanted);
  if (name.empty() || !is_known)
    throw BadText(
        fmt::format("${{{}}} is not a valid variable reference: expected ${{NAME}}, ${{NAME:-default}}, "
                    "${{NAME:+replacement}} or ${{NAME:?error}}; write $$ for a literal $",
                    inside));
  const std::string_view other = rest.empty() ? rest : rest.substr(1);
  const std::optional<std::string> value = find(name);
  const bool is_set = value && !(or_empty && value->empty());
  if (wanted == '+') return is_set ? filled_in(other, stand_in) : "";
  if (is_set && stand_in) return stand_in(name);
  if (is_set) {
    used_.insert(name);
    return *value;
  }
  if (wanted == '-') return filled_in(other, stand_in);
  if (wanted == '?') throw BadText(fmt::format("{} is not set{}{}", name, other.empty() ? "" : ": ", filled_in(other)));
  if (!value) unset_.insert(name);
  return "";
}

EnvVariables read_env(const std::string& name, std::string_view text, Variables known) {
  EnvVariables variables;
  const auto fail = [&](std::string_view at, std::string_view why) {
    throw BadInput(fmt::format("{}:{}: {}", name, line_number_of_rest(text, at), why));
  };
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view begin = rest;
    std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    line = trimmed(line);
    if (line.empty() || line.starts_with('#')) continue;
    if (line.starts_with("export ")) line = trimmed(line.substr(7));
    const std::size_t equals = line.find_first_of("=:");
    const std::string key(trimmed(line.substr(0, equals)));
    if (key.empty() || key.find_first_of(" \t\"'") != std::string::npos) fail(begin, "expected NAME=VALUE");
    if (equals == std::string_view::npos) {
      variables.emplace_back(key, std::nullopt);
      continue;
    }
    std::string value(trimmed(line.substr(equals + 1)));
    try {
      if (value.starts_with('"') || value.starts_with('\'')) {
        const char quote = value.front();
        // A quoted value may span several lines.
        rest = begin.substr(begin.find(quote, begin.find_first_of("=:")));
        const std::optional<std::string> quoted = take_quoted_env_value(rest);
        if (!quoted) fail(begin, fmt::format("the {} of this value is not closed", quote));
        value = quote == '"' ? known.filled_in(*quoted) : *quoted;
        const std::string_view behind = trimmed(rest.substr(0, rest.find('\n')));
        if (!behind.empty() && !behind.starts_with('#')) fail(begin, "unexpected text after the closing quote");
        rest.remove_prefix(std::min(rest.find('\n'), rest.size()));
      } else {
        const std::string_view written = line.substr(equals + 1);
        value = known.filled_in(trimmed(written.substr(0, written.find(" #"))));
      }
    } catch (const BadText& error) {
      fail(begin, error.what());
    }
    known.add({{key, value}});
    variables.emplace_back(key, value);
  }
  return variables;
}

EnvVariables read_raw_env(std::string_view text) {
  EnvVariables variables;
  for (const std::string_view line : lines_of(text)) {
    const std::size_t equals = line.find('=');
    const std::string_view name = trimmed(line.substr(0, equals));
    if (name.empty() || name.starts_with('#')) continue;
    variables.emplace_back(name, std::nullopt);
    if (equals != std::string_view::npos) variables.back().second = line.substr(equals + 1);
  }
  return variables;
}

}  // namespace orrery::tools
