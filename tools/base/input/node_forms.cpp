// Columns and keys are recognized only by name. The code never guesses which of two numbers is a weight.
#include "tools/base/input/node_forms.hpp"

#include <algorithm>
#include <charconv>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "sim/scenario/json_document.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/cells.hpp"
#include "tools/base/input/table.hpp"

namespace orrery::tools {
namespace {

using scenario::JsonMember;
using scenario::JsonValue;

const std::vector<std::string_view> name_words{"name",   "node",    "host",     "hostname", "server",  "address",
                                               "member", "backend", "instance", "endpoint", "servers", "nodes"};
const std::vector<std::string_view> weight_words{"weight", "weights"};
const std::vector<std::string_view> zone_words{"zone", "rack", "az"};
constexpr std::string_view forms_of_nodes = "NAME=WEIGHT, one per line, or the columns node,weight,zone";

bool is_one_of(const std::vector<std::string_view>& words, std::string_view word) { return sim::contains(words, word); }

[[noreturn]] void refuse(const scenario::ScenarioError& error) { throw scenario::BadScenario(error); }

bool is_text(const JsonValue& value) { return value.is(JsonValue::Kind::string) || value.is(JsonValue::Kind::number); }

/// Parses `{"name": "a", "weight": 2}`. `name` is used if the object has none.
hashing::Member node_of_object(const JsonValue& object, std::string name) {
  hashing::Member node{std::move(name), "", 1};
  for (const JsonMember& member : object.members) {
    if (!is_text(member.value)) refuse(member.value.error("expected a string or a number"));
    if (is_one_of(name_words, member.key) && node.name.empty())
      node.name = member.value.text;
    else if (is_one_of(weight_words, member.key))
      node.weight = weight_of(fmt::format("{}:{}", *member.value.file, member.value.place.line), member.value.text);
    else if (is_one_of(zone_words, member.key))
      node.zone = member.value.text;
    else
      refuse(member.error("unknown key for a node", "name (host:port if it has a port), weight or zone"));
  }
  if (node.name.empty()) refuse(object.error("this node has no name"));
  return node;
}

std::vector<hashing::Member> nodes_of_json(const JsonValue& root) {
  std::vector<hashing::Member> nodes;
  if (root.is(JsonValue::Kind::array)) {
    for (const JsonValue& item : root.items) {
      if (!is_text(item) && !item.is(JsonValue::Kind::object)) refuse(item.error("expected a node"));
      nodes.push_back(is_text(item) ? hashing::Member{item.text, "", 1} : node_of_object(item, ""));
    }
    return nodes;
  }
  // The list may be nested under a single key, and a single node may be a bare object.
  if (root.members.size() == 1 && !is_text(root.members.front().value) && is_one_of(name_words, root.members[0].key))
    return nodes_of_json(root.members.front().value);
  if (std::ranges::any_of(root.members, [](const JsonMember& member) {
        return is_one_of(name_words, member.key) && member.value.is(JsonValue::Kind::string);
      }))
    return {node_of_object(root, "")};
  for (const JsonMember& member : root.members) {
    if (member.value.is(JsonValue::Kind::object)) {
      nodes.push_back(node_of_object(member.value, member.key));
      continue;
    }
    if (!is_text(member.value)) refuse(member.value.error("expected the weight of this node"));
    nodes.push_back({member.key, "",
                     weight_of(fmt::format("{}:{}", *member.value.file, member.value.place.line), member.value.text)});
  }
  return nodes;
}

/// Turns one object per line into a JSON array.
std::string lines_as_array(const std::vector<std::string_view>& lines) {
  return fmt::format("[{}]", fmt::join(lines, ",\n"));
}

hashing::Member node_of_row(const std::string& name, const Table& table, std::size_t row) {
  const std::vector<std::string>& cells = table.rows[row];
  hashing::Member node{"", "", 1};
  for (std::size_t i = 0; i < table.columns(); ++i) {
    if (table.is_empty(i)) continue;
    if (table.is_called(i, name_words))
      node.name = cells[i];
    else if (table.is_called(i, weight_words))
      node.weight = weight_of(fmt::format("{}: row {}", name, row + 1), cells[i]);
    else
      node.zone = cells[i];
  }
  if (node.name.empty()) throw BadInput(fmt::format("{}: the node in row {} has no name", name, row + 1));
  return node;
}

bool is_column_header(std::string_view line) {
  const auto has = [cells = cells_of(line, "\t;,")](const std::vector<std::string_view>& words) {
    return std::ranges::any_of(
        cells, [&](std::string_view cell) { return is_one_of(words, sim::lower_case(unquoted(cell))); });
  };
  return has(name_words) && (has(weight_words) || has(zone_words));
}

/// Returns nothing if no column has a header that means "node" and none has numbers.
std::optional<std::vector<hashing::Member>> nodes_of_table(const std::string& name, const Table& table) {
  if (table.column_called(name_words) == table.columns()) {
    if (table.separator == '\t' && table.columns() == 2) return std::nullopt;  // `host:port weight`
    for (std::size_t i = 0; i < table.columns(); ++i)
      if (table.has_numbers(i))
        throw BadInput(fmt::format(
            "{}: the lines have {} columns, and it is unclear which holds the nodes and which the weights; expected {}",
            name, table.columns(), forms_of_nodes));
    return std::nullopt;
  }
  std::size_t names = 0;
  for (std::size_t i = 0; i < table.columns(); ++i) {
    if (table.is_empty(i)) continue;
    names += table.is_called(i, name_words) ? 1U : 0U;
    if (names > 1 ||
        (!table.is_called(i, name_words) && !table.is_called(i, weight_words) && !table.is_called(i, zone_words)))
      throw BadInput(
          fmt::format("{}: unknown column \"{}\"; expected {}", name, table.rows.front()[i], forms_of_nodes));
  }
  std::vector<hashing::Member> nodes;
  for (std::size_t row = 1; row < table.rows.size(); ++row) nodes.push_back(node_of_row(name, table, row));
  return nodes;
}

}  // namespace

double weight_of(const std::string& of, std::string_view text) {
  double weight = 0;
  const char* end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, weight);
  if (read.ec == std::errc() && read.ptr == end) return weight;
  throw BadInput(fmt::format("{}: the weight \"{}\" is {}", of, text,
                             read.ec == std::errc::result_out_of_range ? "out of range"
                             : is_number(text)                         ? "malformed: use a decimal point, as in 2.5"
                                                                       : "not a number"));
}

std::optional<std::vector<hashing::Member>> nodes_with_columns(const std::string& name, std::string_view text) {
  std::vector<std::string_view> lines = lines_of(text);
  std::erase_if(lines, [](std::string_view line) { return trimmed(line).starts_with('#'); });
  const std::string_view all = trimmed(text);
  const auto is_object = [](std::string_view line) {
    return trimmed(line).starts_with('{') && trimmed(line).ends_with('}');
  };
  if (lines.size() > 1 && std::ranges::all_of(lines, is_object))
    return nodes_of_json(scenario::read_json(name, lines_as_array(lines)));
  if (all.starts_with('{') || (all.starts_with('[') && trimmed(all.substr(1)).starts_with('{')))
    return nodes_of_json(scenario::read_json(name, all));
  if (all.starts_with('[') && all.ends_with(']')) return std::nullopt;
  const std::vector<std::string_view> rows = from_heading(lines, weight_words);
  if (rows.size() == 1 && is_column_header(rows.front()))
    throw BadInput(fmt::format("{}: no nodes; expected a row for each below the header \"{}\"", name, rows.front()));
  const Table table = table_of(rows);
  return table.rows.empty() ? std::nullopt : nodes_of_table(name, table);
}

}  // namespace orrery::tools
