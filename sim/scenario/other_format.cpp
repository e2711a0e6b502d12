// The format is guessed from the first significant line. Characters that only resemble JSON's are found anywhere.
#include "sim/scenario/other_format.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/language/words.hpp"
#include "sim/scenario/error.hpp"

namespace orrery::scenario {
namespace {

constexpr std::string_view blanks = " \t\r";

struct Lookalike {
  std::string_view letter;
  std::string_view name;
  std::string_view meant;
};
constexpr std::array lookalikes{
    Lookalike{"\u201c", "a typographic quote", "\""}, Lookalike{"\u201d", "a typographic quote", "\""},
    Lookalike{"\u201e", "a typographic quote", "\""}, Lookalike{"\u00ab", "a typographic quote", "\""},
    Lookalike{"\u00bb", "a typographic quote", "\""}, Lookalike{"\u2018", "a typographic quote", "\""},
    Lookalike{"\u2019", "a typographic quote", "\""}, Lookalike{"\uff02", "a full-width quote", "\""},
    Lookalike{"\uff1a", "a full-width colon", ":"},   Lookalike{"\uff0c", "a full-width comma", ","},
    Lookalike{"\uff5b", "a full-width brace", "{"},   Lookalike{"\uff5d", "a full-width brace", "}"},
    Lookalike{"\u00a0", "a no-break space", " "},     Lookalike{"\u200b", "an invisible space", ""},
};

const Lookalike* lookalike_at(std::string_view text) {
  const auto found =
      std::ranges::find_if(lookalikes, [&](const Lookalike& each) { return text.starts_with(each.letter); });
  return found == lookalikes.end() ? nullptr : &*found;
}

std::string repaired(std::string_view line) {
  std::string plain;
  while (!line.empty()) {
    const Lookalike* found = lookalike_at(line);
    plain += found == nullptr ? line.substr(0, 1) : found->meant;
    line.remove_prefix(found == nullptr ? 1 : found->letter.size());
  }
  return plain;
}

/// REQUIRES: a lookalike is there.
JsonTrouble trouble_at(std::string_view text, std::size_t at) {
  const std::size_t begin = text.rfind('\n', at) + 1;
  const std::string line = repaired(text.substr(begin, text.find('\n', at) - begin));
  return {SourceCursor(text).place_of_byte(at),
          fmt::format("this is {}; the line should be {}", lookalike_at(text.substr(at))->name,
                      quotable(sim::trimmed(line, blanks)))};
}

/// Finds a character outside strings that only resembles one of JSON's. A string that opens with a straight quote and
/// closes with a typographic one is taken to end with its line.
std::optional<JsonTrouble> find_lookalike_character(std::string_view text) {
  std::optional<std::size_t> within;  // the last lookalike in the open string
  bool open = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '\n') {
      if (within) return trouble_at(text, *within);
      open = false;
    } else if (c == '\\' && open) {
      ++at;
    } else if (c == '"') {
      open = !open;
      within.reset();
    } else if (const Lookalike* found = lookalike_at(text.substr(at)); found != nullptr) {
      const bool ends_key =
          found->meant == "\"" && sim::trimmed(text.substr(at + found->letter.size(), 8), blanks).starts_with(':');
      if (!open || ends_key) return trouble_at(text, at);
      if (found->meant == "\"") within = at;
    }
  }
  return std::nullopt;
}

/// The value of a YAML or TOML line as JSON writes it.
std::string json_value(std::string_view value) {
  value = sim::trimmed(value.substr(0, value.find(" #")), blanks);
  if (value.empty()) return "{...}";
  if (value.front() == '\'' && value.back() == '\'' && value.size() > 1) value = value.substr(1, value.size() - 2);
  if (nlohmann::json::accept(value)) return std::string(value);
  if (value.front() == '[' || value.front() == '{') return value.front() == '[' ? "[...]" : "{...}";
  return nlohmann::json(quotable(value)).dump();
}

/// `name: t` and `name = "t"`, whatever the separator.
std::optional<std::string> member_line(std::string_view line, char separator) {
  const std::size_t end = line.find(separator);
  if (end == std::string_view::npos) return std::nullopt;
  const std::string_view key = sim::trimmed(line.substr(0, end), blanks);
  const std::string_view value = line.substr(end + 1);
  const auto is_of_key = [](char c) {
    return sim::is_letter(c) || sim::is_digit(c) || std::string_view("_-.$").contains(c);
  };
  if (key.empty() || !std::ranges::all_of(key, is_of_key)) return std::nullopt;
  if (separator == ':' && !value.empty() && value.front() != ' ' && value.front() != '\t') return std::nullopt;
  return fmt::format("\"{}\": {}", key, json_value(value));
}

std::optional<std::string> format_of(std::string_view line) {
  const auto looks_like = [](std::string_view what, const std::string& as_json) {
    return fmt::format("this looks like {}; a scenario is JSON, where the line is {}", what, as_json);
  };
  if (line.starts_with("```")) return "this is a Markdown code fence: remove the lines that begin with ```";
  if (line.starts_with("INFO") || line.starts_with("{:") || line.starts_with("{\"process\":"))
    return "this looks like a recorded history, which `orrery check` reads; a scenario is JSON: {\"name\": ...}";
  if (line.starts_with("<")) return "this looks like XML or HTML; a scenario is JSON: {\"name\": ...}";
  if (line == "---" || line.starts_with("--- ") || line.starts_with("%YAML"))
    return "this looks like YAML; a scenario is JSON: {\"name\": ...}";
  if (auto member = member_line(line, ':')) return looks_like("YAML", *member);
  if (auto member = member_line(line, '=')) return looks_like("TOML", *member);
  if (line.front() == '[' && line.back() == ']' && !nlohmann::json::accept(line))
    if (auto table = member_line(fmt::format("{} =", line.substr(1, line.size() - 2)), '='))
      return looks_like("TOML", *table);
  if (line.front() == '"' &&
      sim::trimmed(line.substr(std::min(line.find('"', 1), line.size() - 1) + 1), blanks).starts_with(':'))
    return "the outer braces { and } are missing";
  return std::nullopt;
}

}  // namespace

std::optional<JsonTrouble> other_format(std::string_view text) {
  constexpr std::string_view between = " \t\r\n";
  if (text.starts_with(byte_order_mark)) text.remove_prefix(byte_order_mark.size());
  std::size_t begin = text.find_first_not_of(between);
  while (begin != std::string_view::npos && text[begin] == '#')
    begin = text.find_first_not_of(between, text.find('\n', begin));
  if (begin != std::string_view::npos)
    if (auto format = format_of(sim::trimmed(text.substr(begin, text.find('\n', begin) - begin), blanks)))
      return JsonTrouble{SourceCursor(text).place_of_byte(begin), *std::move(format)};
  return find_lookalike_character(text);
}

}  // namespace orrery::scenario
