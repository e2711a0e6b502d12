// Input that starts like JSON is parsed as JSON or rejected, because a stray bracket in a key would change its hash.
// All other input is split into lines and cells.
#include "tools/base/input/name_list.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/scenario/json_trouble.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/cells.hpp"

namespace orrery::tools {
namespace {

constexpr std::string_view blanks = " \t";
constexpr std::string_view separators = ",;";

/// Collects strings and numbers, keeping numbers as they were written.
struct ArrayReader : nlohmann::json_sax<nlohmann::json> {
  std::vector<std::string> names;
  std::string_view other;  ///< describes any other kind of value found
  bool open = false;

  bool refuse(std::string_view what) {
    other = what;
    return false;
  }
  bool add(std::string name) {
    names.push_back(std::move(name));
    return true;
  }
  bool null() override { return refuse("null"); }
  bool boolean(bool) override { return refuse("true or false"); }
  bool number_integer(number_integer_t value) override { return add(std::to_string(value)); }
  bool number_unsigned(number_unsigned_t value) override { return add(std::to_string(value)); }
  bool number_float(number_float_t, const string_t& digits) override { return add(digits); }
  bool string(string_t& value) override { return add(std::move(value)); }
  bool binary(binary_t&) override { return refuse("binary data"); }
  bool start_object(std::size_t) override { return refuse("an object"); }
  bool end_object() override { return false; }
  bool key(string_t&) override { return false; }
  bool start_array(std::size_t) override { return std::exchange(open, true) ? refuse("an array") : true; }
  bool end_array() override { return true; }
  bool parse_error(std::size_t, const std::string&, const nlohmann::detail::exception&) override { return false; }
};

/// Whether text that starts with [ continues like a JSON array, unlike `[::1]:80`.
bool goes_on_as_array(std::string_view text) {
  const std::string_view inside = trimmed(text.substr(1));
  if (inside.empty() || std::string_view("\"[{]").contains(inside.front())) return true;
  const std::size_t digits = std::min(inside.find_first_not_of("+-.0123456789eE"), inside.size());
  const std::string_view behind = trimmed(inside.substr(digits));
  return digits > 0 && (behind.empty() || behind.front() == ',');
}

/// Parses `["a", "b"]`, also with single quotes or none. Returns nothing for text that is not an array, like
/// `[::1]:80`.
std::optional<std::vector<std::string>> array_in(std::string_view text) {
  text = trimmed(text);
  if (!text.starts_with('[')) return std::nullopt;
  ArrayReader reader;
  nlohmann::json::json_sax_t* const events = &reader;  // so that one compiled parser serves every reader
  if (nlohmann::json::sax_parse(text.begin(), text.end(), events)) return std::move(reader.names);
  if (!reader.other.empty())
    throw NoList(fmt::format("expected strings and numbers, but element {} of this array is {}",
                             reader.names.size() + 1, reader.other));
  if (goes_on_as_array(text)) throw NoList(fmt::format("not a valid JSON array: {}", scenario::why_no_json(text)));
  const std::string_view inside = trimmed(text.substr(1, text.size() - 2));
  if (inside.starts_with('\'') && !text.ends_with(']')) throw NoList("the list begins with [ but has no closing ]");
  const bool is_closed = text.find(']') == text.size() - 1;
  if (!inside.starts_with('\'') && (!is_closed || !inside.contains(','))) return std::nullopt;
  return names_in(inside.ends_with(',') ? inside.substr(0, inside.size() - 1) : inside);
}

/// The items of a YAML list, which may have a heading. Returns nothing if the lines are not such a list.
std::optional<std::vector<std::string_view>> yaml_list_in(const std::vector<std::string_view>& lines) {
  const auto is_item = [](std::string_view line) { return trimmed(line).starts_with("- "); };
  const auto is_heading = [](std::string_view line) { return trimmed(line) == "---" || trimmed(line).ends_with(':'); };
  const auto first = std::ranges::find_if_not(lines, is_heading);
  if (first == lines.end() || !std::all_of(first, lines.end(), is_item)) return std::nullopt;
  std::vector<std::string_view> items;
  for (auto line = first; line != lines.end(); ++line) items.push_back(trimmed(trimmed(*line).substr(2)));
  return items;
}

/// Whether the text is one JSON object, or one per line. `{user1}.name` is a key, not an object.
bool is_object(std::string_view text) {
  text = trimmed(text);
  if (!text.starts_with('{')) return false;
  const std::string_view inside = trimmed(text.substr(1), blanks);
  return inside.empty() || std::string_view("\"'\n").contains(inside.front());
}

/// The key column of a table whose header names it. Returns nothing if each line is a key. Throws NoList if there is a
/// header above numbers that names no key column.
std::optional<KeyList> key_column(const std::vector<std::string_view>& lines) {
  const Table table = table_of(from_heading(lines, {"key", "keys"}));
  if (table.rows.empty()) return std::nullopt;
  const std::size_t column = table.column_called({"key", "keys"});
  if (column < table.columns()) {
    KeyList list;
    for (std::size_t row = 1; row < table.rows.size(); ++row) {
      list.keys.push_back(table.rows[row][column]);
      if (list.keys.back().empty()) throw NoList(fmt::format("row {} of this table has no key", row + 1));
    }
    list.notes.push_back(
        fmt::format("read as a table, with the keys in the column \"{}\"", visible(table.rows.front()[column])));
    return list;
  }
  for (std::size_t i = 0; i < table.columns(); ++i)
    if (table.has_numbers(i) && !is_number(table.rows.front()[i]))
      throw NoList(
          fmt::format("this table has {} columns, and none is named \"key\": rename the column of keys, or save it on "
                      "its own; write keys that contain commas as [\"...\", \"...\"]",
                      table.columns()));
  return std::nullopt;
}

}  // namespace

std::vector<std::string> names_in(std::string_view text) {
  if (auto array = array_in(text)) return *std::move(array);
  std::vector<std::string_view> lines = lines_of(text);
  std::erase_if(lines, [](std::string_view line) { return trimmed(line).starts_with('#'); });
  if (auto items = yaml_list_in(lines)) lines = *std::move(items);
  std::vector<std::string> names;
  for (const std::string_view line : lines) {
    std::vector<std::string_view> cells = cells_of(line, separators);
    if (lines.size() > 1 && cells.size() > 1 && cells.back().empty()) cells.pop_back();  // a trailing comma, as in `a,`
    for (const std::string_view cell : cells) names.push_back(unquoted(cell));
  }
  return names;
}

KeyList keys_in(std::string_view text) {
  if (auto array = array_in(text)) return {*std::move(array), {}};
  if (is_object(text))
    throw NoList(
        "found a JSON object, but expected keys, one per line or as [\"...\", \"...\"]; put a key that looks like an "
        "object in quotes");
  KeyList list;
  std::vector<std::string_view> keys = lines_of(text);
  for (const std::string_view key : keys)
    if (trimmed(key).starts_with("[\"") || key.starts_with("```"))
      throw NoList("there is extra text around this list, such as a comment or a code fence; remove it");
  if (auto items = yaml_list_in(keys)) {
    keys = *std::move(items);
    list.notes.emplace_back("removed the dashes before the keys");
  } else if (auto column = key_column(keys)) {
    return *std::move(column);
  } else if (keys.size() == 1) {
    keys = cells_of(keys.front(), separators);
    std::erase(keys, std::string_view());
    if (keys.size() > 1)
      list.notes.push_back(
          fmt::format("read the single line as {}; write a key that contains a comma or a semicolon as [\"...\"]",
                      counted(keys.size(), "key")));
  }
  std::size_t trimmed_keys = 0;
  for (std::string_view& key : keys) {
    const std::string_view whole = key;
    key = trimmed(key, blanks);
    if (key.size() != whole.size()) ++trimmed_keys;
  }
  if (trimmed_keys > 0) list.notes.push_back(fmt::format("removed the spaces around {}", counted(trimmed_keys, "key")));
  const auto ends_in_comma = [](std::string_view key) { return key.size() > 1 && key.ends_with(','); };
  if (keys.size() > 1 && std::all_of(keys.begin(), keys.end() - 1, ends_in_comma)) {
    for (std::string_view& key : keys)
      if (ends_in_comma(key)) key = trimmed(key.substr(0, key.size() - 1), blanks);
    list.notes.emplace_back("removed the commas at the ends of the lines");
  }
  const auto has_columns = [](std::string_view key) { return key.find_first_of(",;\t") != std::string_view::npos; };
  if (keys.size() > 1 && std::ranges::all_of(keys, has_columns))
    list.notes.emplace_back("read each whole line as one key; if this is a table, pass only the column of keys");
  const bool quoted = !keys.empty() && std::ranges::all_of(keys, is_quoted);
  if (quoted) list.notes.emplace_back("removed the quotes around the keys");
  list.keys.reserve(keys.size());
  for (const std::string_view key : keys) list.keys.push_back(quoted ? unquoted(key) : std::string(key));
  if (list.keys.size() > 1 && (list.keys.front() == "key" || list.keys.front() == "keys"))
    list.notes.push_back(
        fmt::format("the first line, \"{}\", was also read as a key; remove it if it is a header", list.keys.front()));
  return list;
}

}  // namespace orrery::tools
