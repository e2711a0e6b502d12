// A pattern is matched against the whole line, regardless of its length.
#include "tools/intercept/nodes/line_patterns.hpp"

#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/options.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/json_text.hpp"

namespace orrery::programs {
namespace {

std::optional<std::uint64_t> whole_number(std::string_view text) {
  return text.starts_with("0x") ? sim::number_in<std::uint64_t>(text.substr(2), 16)
                                : sim::number_in<std::uint64_t>(text);
}

trace::Json field_value(std::string_view text) {
  if (const std::optional<std::uint64_t> number = whole_number(text)) return *number;
  const trace::Json value = scenario::guarded_json(text);
  return value.is_number() || value.is_boolean() ? value : trace::Json(trace::as_utf8(text));
}

Regex regex_of(const std::string& option, const std::string& text) {
  try {
    return Regex(text);
  } catch (const RegexError& error) {
    throw OptionError(
        option, fmt::format(R"x(expected a regular expression such as "leader at term (?<term>\\d+)", found "{}": {})x",
                            text, error.what()));
  }
}

}  // namespace

LinePattern::LinePattern(const std::string& option, std::string what, const std::string& text, std::optional<Role> role)
    : what_(std::move(what)), role_(role), expression_(regex_of(option, text)) {}

std::optional<LinePattern::Match> LinePattern::match(const std::string& line) const {
  std::optional<std::vector<Regex::Group>> groups;
  try {
    groups = expression_.search(line);
  } catch (const RegexError& error) {
    throw RegexError(fmt::format("the pattern of {} could not be matched against a line of {} bytes: {}; simplify it",
                                 what_, line.size(), error.what()));
  }
  if (!groups) return std::nullopt;
  Match match{{what_}};
  for (const auto& [name, text] : *groups) {
    if (name == "index") match.fact.index = text;
    if (name == "value") match.fact.value = text;
    const std::optional<std::uint64_t> number = whole_number(text);
    if (!name.empty() && !text.empty()) match.fields[std::string(name)] = field_value(text);
    const bool is_term = role_ && name == "term";
    if (is_term && !number && !text.empty()) match.has_bad_term = true;
    if (!number) continue;
    if (!match.has_number || is_term) match.fact.number = *number;
    match.has_number = true;
  }
  return match;
}

std::optional<LinePattern> optional_pattern(const std::string& name, const std::string& text) {
  return text.empty() ? std::nullopt : std::optional(LinePattern(name, name, text, std::nullopt));
}

}  // namespace orrery::programs
