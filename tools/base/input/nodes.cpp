// Parses nodes given on the command line. Errors quote the input as the user wrote it.
#include "tools/base/input/nodes.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <ostream>
#include <utility>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/cells.hpp"
#include "tools/base/input/node_forms.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/table.hpp"

namespace orrery::tools {
namespace {

constexpr std::size_t kMostKeyBytes = 2'000'000'000;

/// Strips a trailing weight, as in ketama's server lists (`host:port weight`) and in YAML (`host: weight`).
std::string_view before_weight(std::string_view word, std::size_t blank) {
  std::string_view name = trimmed(word.substr(0, blank));
  if (name.ends_with(':')) name.remove_suffix(1);
  return name;
}

hashing::Member node_of(std::string_view option, std::string_view word) {
  const std::string place = fmt::format("{} {}", option, word);
  hashing::Member node;
  std::string_view rest = trimmed(word);
  if (const std::size_t equals = rest.rfind('='); equals != std::string_view::npos) {
    node.weight = weight_of(place, trimmed(rest.substr(equals + 1)));
    rest = trimmed(rest.substr(0, equals));
  } else if (const std::size_t blank = rest.find_last_of(" \t"); blank != std::string_view::npos) {
    node.weight = weight_of(place, rest.substr(blank + 1));
    rest = before_weight(rest, blank);
  }
  const std::string name = unquoted(rest);
  rest = name;
  if (const std::size_t at = rest.rfind('@'); at != std::string_view::npos) {
    node.zone = rest.substr(at + 1);
    if (node.zone.empty()) throw BadInput(fmt::format("{}: the zone after @ is empty", place));
    rest = rest.substr(0, at);
  }
  node.name = rest;
  if (node.name.empty()) throw BadInput(fmt::format("{} \"{}\": this node has no name", option, word));
  if (rest.find_first_of(" \t\"'{}") != std::string_view::npos || rest.ends_with(':'))
    throw BadInput(
        fmt::format("{}: \"{}\" is not a valid node name: it must not contain spaces, quotes or braces, or end in a "
                    "colon; expected NAME or NAME=WEIGHT",
                    place, rest));
  return node;
}

/// Rejects `a=2,5`, in which the 5 would be read as a node.
void refuse_decimal_comma(std::string_view option, std::string_view before, std::string_view word) {
  const std::size_t equals = std::min(before.rfind('='), before.size());
  const auto is_digits = [](std::string_view text) {
    return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
  };
  if (equals < before.size() && is_digits(before.substr(equals + 1)) && is_digits(word) &&
      !is_digits(before.substr(0, equals)))
    throw BadInput(
        fmt::format("{} {},{}: write a weight with a decimal point, as in 2.5; for a node named {}, write {}=1", option,
                    before, word, word, word));
}

std::string shown_name(const std::string& file) { return file == "-" ? "standard input" : file; }

/// Whether this is one of the lines that `nodetool ring` prints around its rows.
bool is_heading(const std::vector<std::string_view>& words) {
  constexpr std::array<std::string_view, 4> headings{"Datacenter:", "Address", "Warning:", "Note:"};
  return words.size() < 2 || sim::contains(headings, words.front()) || (words[0] == "To" && words[1] == "view");
}

/// Whether the text is one JSON object, or one per line. `{user1}.name` is a key, not an object.
bool is_object(std::string_view text) {
  text = trimmed(text);
  if (!text.starts_with('{')) return false;
  const std::string_view inside = trimmed(text.substr(1), " \t");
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

KeyList keys_in(std::string_view text) {
  if (auto items = items_in(text)) return {*std::move(items), {}};
  if (is_object(text))
    throw NoList(
        "found a JSON object, but expected keys, one per line or as [\"...\", \"...\"]; put a key that looks like an "
        "object in quotes");
  std::vector<std::string_view> keys = lines_of(text);
  for (const std::string_view key : keys)
    if (trimmed(key).starts_with("[\"") || key.starts_with("```"))
      throw NoList("there is extra text around this list, such as a comment or a code fence; remove it");
  if (auto column = key_column(keys)) return *std::move(column);
  KeyList list;
  if (keys.empty()) return list;
  std::size_t trimmed_keys = 0;
  for (std::string_view& key : keys) {
    const std::string_view whole = std::exchange(key, trimmed(key));
    if (key.size() != whole.size()) ++trimmed_keys;
  }
  if (trimmed_keys > 0) list.notes.push_back(fmt::format("removed the spaces around {}", counted(trimmed_keys, "key")));
  if (keys.front().find_first_of(",;\t") != std::string_view::npos)
    list.notes.emplace_back("read each whole line as one key, including its commas, semicolons and tabs");
  const bool quoted = std::ranges::all_of(keys, is_quoted);
  if (quoted) list.notes.emplace_back("removed the quotes around the keys");
  list.keys.reserve(keys.size());
  for (const std::string_view key : keys) list.keys.push_back(quoted ? unquoted(key) : std::string(key));
  if (list.keys.size() > 1 && (list.keys.front() == "key" || list.keys.front() == "keys"))
    list.notes.push_back(
        fmt::format("the first line, \"{}\", was also read as a key; remove it if it is a header", list.keys.front()));
  return list;
}

std::vector<hashing::Member> nodes_of(const GivenList& list) {
  if (auto nodes = nodes_with_columns(list.name, list.text)) return *std::move(nodes);
  std::vector<hashing::Member> nodes;
  std::string before;
  for (const std::string& word : names_of(list)) {
    refuse_decimal_comma(list.name, before, word);
    nodes.push_back(node_of(list.name, word));
    before = word;
  }
  return nodes;
}

void add_zones(std::vector<hashing::Member>& nodes, const GivenList& zones) {
  std::vector<std::string> names;
  names.reserve(nodes.size());
  for (const hashing::Member& node : nodes) names.push_back(node.name);
  for (const std::string& word : names_of(zones)) {
    const std::size_t equals = std::min(word.rfind('='), word.size());
    const std::string name = word.substr(0, equals);
    if (equals + 1 >= word.size()) throw BadInput(fmt::format("{} {}: expected NODE=ZONE", zones.name, word));
    const auto node = std::ranges::find_if(nodes, [&](const auto& each) { return each.name == name; });
    if (node == nodes.end())
      throw BadInput(fmt::format("{} {}: there is no node {}{}", zones.name, word, name, did_you_mean(name, names)));
    if (!node->zone.empty())
      throw BadInput(fmt::format("{} {}: {} is already in zone {}", zones.name, word, name, node->zone));
    node->zone = word.substr(equals + 1);
  }
}

std::vector<std::string> keys_of(Console& console, const std::string& file) {
  const std::string text = plain_input(console.in, file, kMostKeyBytes);
  KeyList list;
  try {
    list = keys_in(text);
  } catch (const NoList& error) {
    throw BadInput(fmt::format("{}: {}", shown_name(file), error.what()));
  }
  if (console.verbosity >= 0)
    for (const std::string& note : list.notes) console.err << fmt::format("note: {}: {}\n", shown_name(file), note);
  return std::move(list.keys);
}

std::map<std::string, std::vector<std::int64_t>> tokens_of(Console& console, const std::string& file) {
  const std::string text = plain_input(console.in, file);
  std::map<std::string, std::vector<std::int64_t>> tokens;
  std::size_t number = 0;
  for (const std::string_view line : sim::parts_of(text, '\n')) {
    const std::vector<std::string_view> words = sim::words_in(line, " \t\r");
    ++number;
    if (is_heading(words)) continue;
    const auto token = sim::number_in<std::int64_t>(words.back());
    if (!token)
      throw BadInput(
          fmt::format("{}:{}: \"{}\" is not a Cassandra token: expected NODE TOKEN, or the output of `nodetool ring`",
                      shown_name(file), number, words.back()));
    tokens[std::string(words.front())].push_back(*token);
  }
  if (tokens.empty())
    throw BadInput(fmt::format("{}: contains no tokens: expected lines of NODE TOKEN, or the output of `nodetool ring`",
                               shown_name(file)));
  return tokens;
}

}  // namespace orrery::tools
