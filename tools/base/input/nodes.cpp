// Parses nodes given on the command line. Errors quote the input as the user wrote it.
#include "tools/base/input/nodes.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>
#include <ostream>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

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

std::string shown_name(const std::string& file) { return file == "-" ? "standard input" : file; }

void write_notes(Console& console, const std::string& input, const std::vector<std::string>& notes) {
  if (console.verbosity < 0) return;
  for (const std::string& note : notes) console.err << fmt::format("note: {}: {}\n", input, visible(note));
}

/// Whether this is one of the lines that `nodetool ring` prints around its rows. It repeats the last token above them.
bool is_heading(const std::vector<std::string_view>& words) {
  constexpr std::array<std::string_view, 3> headings{"Address", "Warning:", "Note:"};
  if (words.empty() || words.front().starts_with('#') || sim::contains(headings, words.front())) return true;
  if (words.size() == 1) return words.front().starts_with("==") || sim::number_in<std::int64_t>(words.front());
  return words[0] == "To" && words[1] == "view";
}

/// The rack in a row of `nodetool ring`, or nothing for another line. A name of 12 characters or more fills its
/// column, so that no space separates it from the status.
std::optional<std::string> rack_in(const std::vector<std::string_view>& words) {
  constexpr std::array<std::string_view, 4> states{"Normal", "Joining", "Leaving", "Moving"};
  const auto state = std::ranges::find_first_of(words.begin() + 1, words.end(), states.begin(), states.end());
  if (state == words.end()) return std::nullopt;
  const std::string text = fmt::format("{}", fmt::join(words.begin() + 1, state, " "));
  for (const std::string_view status : {"Up", "Down", "?"})
    if (text.ends_with(status)) return std::string(trimmed(text.substr(0, text.size() - status.size())));
  return std::nullopt;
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

std::vector<hashing::Member> nodes_of(Console& console, std::string_view option, const std::string& given) {
  std::error_code ignored;
  if (const auto file = std::filesystem::status(given, ignored); is_regular_file(file) || is_fifo(file))
    throw BadInput(
        fmt::format("{0} {1}: this is a file; write @{1} to read it, or {1}=1 for a node of that name", option, given));
  const GivenList list = given_list(console, option, given);
  NodeList read = nodes_in(list);
  write_notes(console, list.name, read.notes);
  return std::move(read.nodes);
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
  write_notes(console, shown_name(file), list.notes);
  return std::move(list.keys);
}

TokenOwners tokens_of(Console& console, const std::string& file) {
  const std::string text = plain_input(console.in, file);
  TokenOwners owners;
  std::string datacenter;
  std::size_t number = 0;
  for (const std::string_view line : sim::parts_of(text, '\n')) {
    const std::vector<std::string_view> words = sim::words_in(line, " \t\r");
    ++number;
    if (is_heading(words)) continue;
    if (words.front() == "Datacenter:") {
      datacenter = fmt::format("{}", fmt::join(words.begin() + 1, words.end(), " "));
      continue;
    }
    const auto refusal = [&](const std::string& why) {
      return BadInput(fmt::format("{}:{}: {}: expected NODE TOKEN, or the output of `nodetool ring`", shown_name(file),
                                  number, why));
    };
    const auto token = sim::number_in<std::int64_t>(words.back());
    if (!token) throw refusal(fmt::format("\"{}\" is not a Cassandra token", words.back()));
    const std::optional<std::string> rack = words.size() == 2 ? "" : rack_in(words);
    if (!rack) throw refusal("the columns of this line are unknown");
    TokenOwner& owner = owners.try_emplace(std::string(words.front()), TokenOwner{datacenter, *rack, {}}).first->second;
    if (owner.datacenter != datacenter || owner.rack != *rack)
      throw refusal(fmt::format("an earlier line has {} in another rack or datacenter", words.front()));
    const auto change = std::ranges::find_first_of(words, std::array{"Joining", "Leaving", "Moving"});
    if (owner.tokens.empty() && change != words.end())
      write_notes(console, shown_name(file),
                  {fmt::format("{} is {}, but counts as a full owner of its tokens", words.front(), *change)});
    owner.tokens.push_back(*token);
  }
  if (owners.empty())
    throw BadInput(fmt::format("{}: contains no tokens: expected lines of NODE TOKEN, or the output of `nodetool ring`",
                               shown_name(file)));
  return owners;
}

}  // namespace orrery::tools
