// Input that starts like JSON is parsed as JSON or rejected, because a stray bracket in a key would change its hash.
// The same holds for YAML. All other input is split into lines and cells.
#include "tools/base/input/name_list.hpp"

#include <algorithm>
#include <cstddef>
#include <memory>
#include <new>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <yaml.h>

#include "sim/scenario/json_trouble.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/cells.hpp"
#include "tools/base/input/plain_text.hpp"

namespace orrery::tools {
namespace {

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

using YamlDocument = std::unique_ptr<yaml_document_t, void (*)(yaml_document_t*)>;

YamlDocument load_document(yaml_parser_t& parser, yaml_document_t& storage) {
  if (yaml_parser_load(&parser, &storage) == 0)
    throw NoList(fmt::format("not a valid YAML list: line {}: {}", parser.problem_mark.line + 1,
                             parser.problem == nullptr ? "out of memory" : parser.problem));
  return {&storage, yaml_document_delete};
}

/// The pair of a mapping that has exactly one; otherwise null.
const yaml_node_pair_t* only_pair(const yaml_node_t& node) {
  if (node.type != YAML_MAPPING_NODE) return nullptr;
  const auto& pairs = node.data.mapping.pairs;
  return pairs.top - pairs.start == 1 ? pairs.start : nullptr;
}

std::string scalar_text(const yaml_node_t& node) {
  if (node.type != YAML_SCALAR_NODE)
    throw NoList(fmt::format("line {}: expected one name in each item of the YAML list", node.start_mark.line + 1));
  return {node.data.scalar.value, node.data.scalar.value + node.data.scalar.length};
}

/// The list may be nested under a single key. An item `a: 2` is returned as that text.
std::vector<std::string> yaml_items(std::string_view text) {
  yaml_parser_t parser{};
  if (yaml_parser_initialize(&parser) == 0) throw std::bad_alloc();
  const std::unique_ptr<yaml_parser_t, void (*)(yaml_parser_t*)> owner(&parser, yaml_parser_delete);
  yaml_parser_set_input_string(&parser, reinterpret_cast<const unsigned char*>(text.data()), text.size());
  yaml_document_t first{};
  yaml_document_t second{};
  const YamlDocument document = load_document(parser, first);
  const auto node = [&](int id) -> const yaml_node_t& { return *yaml_document_get_node(document.get(), id); };
  const yaml_node_t* list = yaml_document_get_root_node(document.get());
  if (const yaml_node_pair_t* pair = list == nullptr ? nullptr : only_pair(*list)) list = &node(pair->value);
  if (list == nullptr || list->type != YAML_SEQUENCE_NODE ||
      yaml_document_get_root_node(load_document(parser, second).get()) != nullptr)
    throw NoList("expected a single YAML list");
  std::vector<std::string> items;
  for (const int id : std::span(list->data.sequence.items.start, list->data.sequence.items.top)) {
    const yaml_node_pair_t* pair = only_pair(node(id));
    items.push_back(pair == nullptr ? scalar_text(node(id))
                                    : scalar_text(node(pair->key)) + ": " + scalar_text(node(pair->value)));
  }
  return items;
}

/// Whether the first line after comments and headings is an item of a YAML list.
bool starts_with_item(std::string_view text) {
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    const std::string_view line = trimmed(text.substr(0, end));
    if (line.starts_with("- ")) return true;
    if (!line.empty() && !line.starts_with('#') && line != "---" && !line.ends_with(':')) return false;
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return false;
}

}  // namespace

std::optional<std::vector<std::string>> items_in(std::string_view text) {
  if (starts_with_item(text)) return yaml_items(text);
  const std::string_view array = trimmed(text);
  if (!array.starts_with('[')) return std::nullopt;
  ArrayReader reader;
  nlohmann::json::json_sax_t* const events = &reader;  // so that one compiled parser serves every reader
  if (nlohmann::json::sax_parse(array.begin(), array.end(), events)) return std::move(reader.names);
  if (!reader.other.empty())
    throw NoList(fmt::format("expected strings and numbers, but element {} of this array is {}",
                             reader.names.size() + 1, reader.other));
  if (goes_on_as_array(array)) throw NoList(fmt::format("not a valid JSON array: {}", scenario::why_no_json(array)));
  if (trimmed(array.substr(1)).starts_with('\'') || (array.find(']') == array.size() - 1 && array.contains(',')))
    return yaml_items(text);
  return std::nullopt;
}

std::vector<std::string> names_in(std::string_view text) {
  if (auto items = items_in(text)) return *std::move(items);
  std::vector<std::string_view> lines = lines_of(text);
  std::erase_if(lines, [](std::string_view line) { return trimmed(line).starts_with('#'); });
  std::vector<std::string> names;
  for (const std::string_view line : lines) {
    std::vector<std::string_view> cells = cells_of(line, ",;");
    if (lines.size() > 1 && cells.size() > 1 && cells.back().empty()) cells.pop_back();  // a trailing comma, as in `a,`
    for (const std::string_view cell : cells) names.push_back(unquoted(cell));
  }
  return names;
}

GivenList given_list(Console& console, std::string_view option, const std::string& given) {
  if (!given.starts_with('@')) return {std::string(option), given};
  return {fmt::format("{} {}", option, given), plain_input(console.in, given.substr(1))};
}

std::vector<std::string> names_of(const GivenList& list) {
  try {
    return names_in(list.text);
  } catch (const NoList& error) {
    throw BadInput(fmt::format("{}: {}", list.name, error.what()));
  }
}

}  // namespace orrery::tools
