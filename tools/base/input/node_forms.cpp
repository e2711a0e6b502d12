// One misread row changes where all keys go. So columns and keys are recognized only by name, and a row that may be a
// header or a total is an error. A node that only looks like one can always be written as NAME=WEIGHT.
#include "tools/base/input/node_forms.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "sim/scenario/json_document.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/cells.hpp"
#include "tools/base/input/table.hpp"
#include "tools/base/input/yaml.hpp"

namespace orrery::tools {
namespace {

using scenario::JsonMember;
using scenario::JsonValue;

// Lists of words, in lower case and separated by commas.
constexpr std::string_view header_words = "name,node,nodes,node name,host,hosts,hostname,host name,address,servers";
constexpr std::string_view header_or_node_words = "server,member,backend,instance,endpoint";
constexpr std::string_view weight_words = "weight,weights";
constexpr std::string_view zone_words = "zone,rack,az";
constexpr std::string_view zone_like_words = "zone,zones,rack,az,availabilityzone,region,dc,datacenter,location,site";
constexpr std::string_view status_words = "status,state,active,enabled,disabled";
constexpr std::string_view total_words = "total,totals,subtotal,sum,average";

constexpr std::string_view forms_of_nodes = "NAME=WEIGHT, one per line, or the columns node,weight,zone";
constexpr std::string_view decimal_digits = "0123456789";

bool is_one_of(std::string_view words, std::string_view word) {
  return sim::has_word(words, sim::lower_case(word), ',');
}

bool has_one_of(std::string_view words, std::string_view text, std::string_view separators) {
  return std::ranges::any_of(sim::words_in(text, separators), [&](auto word) { return is_one_of(words, word); });
}

bool means_name(std::string_view word) {
  return is_one_of(header_words, word) || is_one_of(header_or_node_words, word);
}
bool means_weight_or_zone(std::string_view word) {
  return is_one_of(weight_words, word) || is_one_of(zone_words, word);
}

double weight_of(const std::string& place, std::string_view text) {
  double weight = 0;
  const char* end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, weight);
  if (read.ec == std::errc() && read.ptr == end) return weight;
  throw BadInput(fmt::format("{}: the weight \"{}\" is {}", place, text,
                             read.ec == std::errc::result_out_of_range ? "out of range"
                             : is_number(text)                         ? "malformed: use a decimal point, as in 2.5"
                                                                       : "not a number"));
}

/// Whether it is twemproxy's `HOST:PORT:WEIGHT`.
bool has_port_and_weight(std::string_view word) {
  const std::vector<std::string_view> parts = sim::parts_of(word, ':');
  return parts.size() == 3 && !parts[0].empty() && is_number(parts[1]) && is_number(parts[2]);
}

/// Parses `NAME@ZONE=WEIGHT`. The weight may also follow a space, as in ketama's server lists, a colon and a space, or
/// a port and a colon.
hashing::Member node_of_word(std::string_view option, std::string_view word) {
  const std::string place = fmt::format("{} {}", option, word);
  hashing::Member node;
  std::string_view rest = trimmed(word);
  if (const std::size_t equals = rest.rfind('='); equals != std::string_view::npos) {
    node.weight = weight_of(place, trimmed(rest.substr(equals + 1)));
    rest = trimmed(rest.substr(0, equals));
  } else if (const std::size_t blank = rest.find_last_of(" \t"); blank != std::string_view::npos) {
    node.weight = weight_of(place, rest.substr(blank + 1));
    rest = trimmed(rest.substr(0, blank));
    if (rest.ends_with(':')) rest.remove_suffix(1);
  } else if (has_port_and_weight(rest)) {
    node.weight = weight_of(place, rest.substr(rest.rfind(':') + 1));
    rest = rest.substr(0, rest.rfind(':'));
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
  if (rest.find_first_of(" \t\"'{}|") != std::string_view::npos || rest.ends_with(':'))
    throw BadInput(
        fmt::format("{}: \"{}\" is not a valid node name: it must not contain spaces, quotes, braces or |, or end in a "
                    "colon; expected NAME or NAME=WEIGHT",
                    place, rest));
  return node;
}

/// Rejects `a=2,5`, in which the 5 would be read as a node.
void refuse_decimal_comma(std::string_view option, std::string_view before, std::string_view word) {
  const std::size_t equals = std::min(before.rfind('='), before.size());
  const auto is_digits = [](std::string_view text) {
    return !text.empty() && text.find_first_not_of(decimal_digits) == std::string_view::npos;
  };
  if (equals < before.size() && is_digits(before.substr(equals + 1)) && is_digits(word) &&
      !is_digits(before.substr(0, equals)))
    throw BadInput(
        fmt::format("{} {},{}: write a weight with a decimal point, as in 2.5; for a node named {}, write {}=1", option,
                    before, word, word, word));
}

/// Whether a name stands out from the others as a label does: only it lacks a digit, or only it is capitalized.
bool looks_like_label(std::string_view name, std::span<const hashing::Member> others) {
  const auto has_digit = [](std::string_view text) { return text.find_first_of(decimal_digits) != text.npos; };
  const auto is_capitalized = [](std::string_view text) { return text.front() >= 'A' && text.front() <= 'Z'; };
  return others.size() > 1 && !has_digit(name) &&
         (std::ranges::all_of(others, has_digit, &hashing::Member::name) ||
          (is_capitalized(name) && std::ranges::none_of(others, is_capitalized, &hashing::Member::name)));
}

bool has_invisible_characters(std::string_view text) {
  const auto is_in_text = [&](std::string_view space) { return text.contains(space); };
  return trimmed(text) != sim::one_line(text) ||
         std::ranges::any_of(std::array{"\u00a0", "\u200b", "\u202f", "\ufeff"}, is_in_text);
}

/// A cell with the header of its column, or a member of an object.
struct NodeField {
  std::string key;
  std::string value;
};

/// What an unknown field may say about its node; empty if it is safe to ignore.
std::string_view possible_meaning(const NodeField& field, bool has_weight, bool has_zone) {
  const auto mentions = [&](std::string_view words) { return has_one_of(words, field.key, " _-.()"); };
  if (mentions("port")) return "a part of the name, as in host:port";
  if (mentions(status_words)) return "whether the node is a member";
  if (!has_zone && mentions(zone_like_words)) return "the zone";
  if (!has_weight && (mentions(weight_words) || field.value.find_first_of(decimal_digits) == 0)) return "the weight";
  return "";
}

/// The cells of a line that are not empty.
std::vector<std::string> filled_cells(std::string_view line, std::string_view separators) {
  std::vector<std::string> cells;
  for (const std::string_view cell : cells_of(line, separators))
    if (std::string text = unquoted(cell); !text.empty()) cells.push_back(std::move(text));
  return cells;
}

std::string_view without_comment(std::string_view line) {
  return line.substr(0, std::min(line.find(" #"), line.find("\t#")));
}

bool is_scalar(const JsonValue& value) {
  return value.is(JsonValue::Kind::string) || value.is(JsonValue::Kind::number);
}

class NodeListReader {
 public:
  explicit NodeListReader(const GivenList& list) : list_(list), lines_(lines_of(list.text)) {
    std::erase_if(lines_, [](std::string_view line) { return trimmed(line).starts_with('#'); });
  }

  NodeList read() && {
    if (lines_.empty()) return {};
    if (const std::optional<JsonValue> root = document())
      read_value(*root);
    else if (trimmed(list_.text).starts_with('[') && is_array())
      read_words(list_.name, names_of(list_));
    else if (const auto header = std::ranges::find_if(lines_, is_header); header != lines_.end() && lines_.size() > 1)
      read_table({lines_.begin(), header}, *header, {header + 1, lines_.end()});
    else if (lines_.size() > 1)
      read_lines();
    else
      read_only_line();
    return std::move(result_);
  }

 private:
  static constexpr std::string_view separators = "\t;,";

  static bool is_header(std::string_view line) {
    const std::vector<std::string> cells = filled_cells(line, separators);
    const auto is_no_node = [](std::string_view cell) {
      return is_one_of(header_words, cell) || means_weight_or_zone(cell);
    };
    return cells.size() > 1 && std::ranges::any_of(cells, means_name) && std::ranges::any_of(cells, is_no_node) &&
           std::ranges::none_of(cells, is_number);
  }

  /// REQUIRES: `line` is one of lines_. Lines that are asked for in order take linear time together.
  std::string place_of(std::string_view line) {
    const auto offset = static_cast<std::size_t>(line.data() - list_.text.data());
    if (offset < counted_to_) counted_to_ = newlines_ = 0;
    for (; counted_to_ < offset; ++counted_to_) newlines_ += list_.text[counted_to_] == '\n' ? 1U : 0U;
    return fmt::format("{}: line {}", list_.name, newlines_ + 1);
  }
  [[nodiscard]] std::string place_of(const JsonValue& value) const {
    return fmt::format("{}: line {}", list_.name, value.place.line);
  }

  void note(std::string text) {
    if (!sim::contains(result_.notes, text)) result_.notes.push_back(std::move(text));
  }

  [[noreturn]] static void refuse_label(const std::string& place, const hashing::Member& node, std::string_view kind) {
    throw BadInput(fmt::format("{}: \"{}\" looks like {}; remove it, or write a node of that name as {}={} in a list",
                               place, node.name, kind, node.name, node.weight));
  }

  /// Adds a node that was not written as NAME=WEIGHT.
  void add_row(const std::string& place, hashing::Member node) {
    if (is_one_of(header_words, node.name) || means_weight_or_zone(node.name)) refuse_label(place, node, "a header");
    if (has_one_of(total_words, node.name, " :")) refuse_label(place, node, "a total");
    if (trimmed(node.name, "-=_*+.~").empty()) refuse_label(place, node, "a dividing line");
    for (const std::string& text : {node.name, node.zone})
      if (has_invisible_characters(text))
        throw BadInput(fmt::format("{}: \"{}\" has an invisible character, such as a no-break space; remove it", place,
                                   scenario::quotable(text)));
    const std::string plain_zone = sim::lower_case(trimmed(node.zone, "."));
    if (const std::string& first = zones_.try_emplace(plain_zone, node.zone).first->second; first != node.zone)
      throw BadInput(fmt::format(R"({}: the zones "{}" and "{}" are almost the same)", place, first, node.zone));
    result_.nodes.push_back(std::move(node));
  }

  /// Rejects a total that is labeled with an unknown word.
  void check_last_row(std::string_view line) {
    const hashing::Member& last = result_.nodes.back();
    const auto others = std::span(result_.nodes).first(result_.nodes.size() - 1);
    double sum = 0;
    for (const hashing::Member& node : others) sum += node.weight;
    if (std::abs(sum - last.weight) < 1e-9 * sum && looks_like_label(last.name, others))
      refuse_label(place_of(line), last, "a total");
  }

  // Lists

  /// `[::1]:80` is none.
  [[nodiscard]] bool is_array() const try { return items_in(list_.text).has_value(); } catch (const NoList&) {
    return true;  // names_of() reports it
  }

  void read_words(const std::string& option, const std::vector<std::string>& words) {
    std::string_view before;
    for (const std::string& word : words) {
      refuse_decimal_comma(option, std::exchange(before, word), word);
      result_.nodes.push_back(node_of_word(option, word));
    }
  }

  void read_only_line() {
    const std::string_view line = without_comment(lines_.front());
    const std::vector<std::string> cells = filled_cells(line, separators);
    const bool is_saved = list_.text.contains('\n');
    if ((is_header(line) && std::ranges::any_of(cells, means_weight_or_zone)) ||
        (is_saved && cells.size() == 1 && is_one_of(header_words, cells.front())))
      throw BadInput(fmt::format("{}: no nodes; expected a row for each below the header \"{}\"", list_.name, line));
    read_words(list_.name, names_of({list_.name, std::string(line)}));
  }

  void read_lines() {
    const auto is_explicit = [](std::string_view word) { return word.find_first_of("=@") != word.npos; };
    std::optional<std::string_view> bare_first_line;
    bool is_last_bare = false;
    for (const std::string_view line : lines_) {
      const std::vector<std::string> words = filled_cells(without_comment(line), ",;");
      if (words.empty()) continue;
      const std::string place = place_of(line);
      is_last_bare = !std::ranges::all_of(words, is_explicit);
      if (words.size() > 1) refuse_decimal_comma(place + ":", words[0], words[1]);
      if (!is_last_bare) {
        read_words(place + ":", words);
      } else if (words.size() > 1) {
        throw BadInput(fmt::format(
            "{} has {} columns, and it is unclear which holds the nodes and which the weights or zones; expected {}",
            place, words.size(), forms_of_nodes));
      } else if (result_.nodes.empty() && is_one_of(header_words, words.front())) {
        note(fmt::format("skipped the header \"{}\"", words.front()));
      } else {
        const bool may_be_header = result_.nodes.empty() && result_.notes.empty();
        add_row(place, node_of_word(place + ":", words.front()));
        if (may_be_header && result_.nodes.front().name == words.front()) bare_first_line = line;
      }
    }
    if (result_.nodes.empty()) return;
    const hashing::Member& first = result_.nodes.front();
    if (bare_first_line &&
        (means_name(first.name) || looks_like_label(first.name, std::span(result_.nodes).subspan(1))))
      refuse_label(place_of(*bare_first_line), first, "a header");
    if (is_last_bare) check_last_row(lines_.back());
  }

  // Tables

  void read_table(std::span<const std::string_view> above, std::string_view header,
                  std::span<const std::string_view> rows) {
    const auto splits_header = [&](const char& each) { return cells_of(header, {&each, 1}).size() > 1; };
    const std::string separator(1, *std::ranges::find_if(separators, splits_header));
    for (const std::string_view line : above) {
      const std::vector<std::string> cells = filled_cells(line, separator);
      if (cells.size() > 1)
        throw BadInput(
            fmt::format("{}: this row is above the header \"{}\"; move or remove it", place_of(line), header));
      if (!cells.empty()) note(fmt::format("skipped the title \"{}\"", cells.front()));
    }
    const std::vector<std::string_view> keys = cells_of(header, separator);
    std::string_view last_row;
    for (const std::string_view line : rows) {
      if (filled_cells(line, separator).empty()) continue;
      const std::string place = place_of(last_row = line);
      const std::vector<std::string_view> cells = cells_of(line, separator);
      if (line == header) throw BadInput(place + ": the header is repeated; remove it");
      if (cells.size() != keys.size())
        throw BadInput(fmt::format("{}: expected {} cells, as in the header, but found {} in \"{}\"", place,
                                   keys.size(), cells.size(), line));
      std::vector<NodeField> fields;
      for (std::size_t i = 0; i < keys.size(); ++i) {
        if (cells[i].starts_with('"') && !is_quoted(cells[i]))
          throw BadInput(fmt::format("{}: the quote in {} does not end with the cell", place, cells[i]));
        fields.push_back({std::string(trimmed(unquoted(keys[i]))), std::string(trimmed(unquoted(cells[i])))});
      }
      read_fields(place, fields, "column");
      const hashing::Member& node = result_.nodes.back();
      if (node.zone.empty() != result_.nodes.front().zone.empty())
        throw BadInput(fmt::format("{}: only one of \"{}\" and \"{}\" has a zone; give every node one, or none", place,
                                   result_.nodes.front().name, node.name));
    }
    if (!result_.nodes.empty()) check_last_row(last_row);
  }

  /// `kind` is what messages call a field.
  void read_fields(const std::string& place, const std::vector<NodeField>& fields, std::string_view kind) {
    const NodeField* name = nullptr;
    const NodeField* weight = nullptr;
    const NodeField* zone = nullptr;
    std::vector<const NodeField*> unknown;
    for (const NodeField& field : fields) {
      const NodeField** const known = means_name(field.key)                ? &name
                                      : is_one_of(weight_words, field.key) ? &weight
                                      : is_one_of(zone_words, field.key)   ? &zone
                                                                           : nullptr;
      if (known == nullptr) {
        if (!field.value.empty()) unknown.push_back(&field);
      } else if (const NodeField* const earlier = std::exchange(*known, &field)) {
        throw BadInput(
            fmt::format(R"({}: the {}s "{}" and "{}" mean the same; keep one)", place, kind, earlier->key, field.key));
      } else if (without_comment(field.value) != field.value) {
        throw BadInput(fmt::format("{}: \"{}\" has a comment; put it on a line of its own", place, field.value));
      }
    }
    if (name == nullptr || name->value.empty()) throw BadInput(place + ": this node has no name");
    for (const NodeField* field : unknown) {
      if (const std::string_view meaning = possible_meaning(*field, weight != nullptr, zone != nullptr);
          !meaning.empty())
        throw BadInput(fmt::format("{}: the unknown {} \"{}\" may be {}; remove it, or use only node, weight and zone",
                                   place, kind, field->key, meaning));
      note(fmt::format("ignored the {} \"{}\"", kind, field->key));
    }
    add_row(place,
            {name->value, zone == nullptr ? "" : zone->value, weight == nullptr ? 1 : weight_of(place, weight->value)});
  }

  // JSON and YAML

  /// Nothing for other text, or for an array of names on its own.
  [[nodiscard]] std::optional<JsonValue> document() const {
    const std::string_view all = trimmed(list_.text);
    const auto is_object_line = [](std::string_view line) {
      return trimmed(line).starts_with('{') && trimmed(line).ends_with('}');
    };
    if (lines_.size() > 1 && std::ranges::all_of(lines_, is_object_line))
      return scenario::read_json(list_.name, fmt::format("[{}]", fmt::join(lines_, ",\n")));
    if (all.starts_with('{') || (all.starts_with('[') && trimmed(all.substr(1)).starts_with('{')))
      return scenario::read_json(list_.name, list_.text);
    const std::string_view first = trimmed(without_comment(lines_.front()));
    if (first != "---" && first != "-" && !first.starts_with("- ") && !first.ends_with(':')) return std::nullopt;
    std::vector<JsonValue> documents = read_yaml(list_.name, list_.text);
    if (documents.size() > 1) throw BadInput(place_of(documents[1]) + ": expected a single YAML document");
    return std::move(documents.front());
  }

  /// Whether the keys are those of one node's fields, and not the names of nodes. `server: 2` is a node and its weight.
  static bool has_node_fields(const JsonValue& object) {
    return std::ranges::any_of(object.members, [](const JsonMember& member) {
      return is_scalar(member.value) && (is_one_of(header_words, member.key) || means_weight_or_zone(member.key) ||
                                         (means_name(member.key) && !is_number(member.value.text)));
    });
  }

  void read_object(const JsonValue& object, std::vector<NodeField> fields) {
    for (const JsonMember& member : object.members) {
      if (!is_scalar(member.value)) throw scenario::BadScenario(member.value.error("expected a string or a number"));
      fields.push_back({member.key, member.value.text});
    }
    read_fields(place_of(object), fields, "key");
  }

  /// Reads `{"a": 2, "b": {"zone": "east"}}`.
  void read_nodes_by_name(const JsonValue& object) {
    for (const JsonMember& member : object.members) {
      if (member.value.is(JsonValue::Kind::object))
        read_object(member.value, {{"name", member.key}});
      else if (is_scalar(member.value))
        add_row(place_of(member.value), {member.key, "", weight_of(place_of(member.value), member.value.text)});
      else
        throw scenario::BadScenario(member.value.error("expected the weight of this node"));
    }
  }

  void read_value(const JsonValue& root) {
    if (root.is(JsonValue::Kind::array)) {
      for (const JsonValue& item : root.items) {
        if (is_scalar(item))
          read_words(place_of(item) + ":", {item.text});
        else if (!item.is(JsonValue::Kind::object))
          throw scenario::BadScenario(item.error("expected a node"));
        else if (item.members.size() == 1 && !has_node_fields(item))
          read_nodes_by_name(item);
        else
          read_object(item, {});
      }
    } else if (!root.is(JsonValue::Kind::object)) {
      throw scenario::BadScenario(root.error("expected a list of nodes"));
    } else if (has_node_fields(root)) {
      read_object(root, {});
    } else if (root.members.size() == 1 && is_wrapper(root.members.front())) {
      read_value(root.members.front().value);
    } else {
      read_nodes_by_name(root);
    }
  }

  /// Whether the nodes are nested under this key.
  static bool is_wrapper(const JsonMember& member) {
    const auto is_numeric = [](const JsonValue& item) { return item.is(JsonValue::Kind::number); };
    if (means_name(member.key)) return !is_scalar(member.value);
    return member.value.is(JsonValue::Kind::array) && std::ranges::none_of(member.value.items, is_numeric);
  }

  const GivenList& list_;
  std::vector<std::string_view> lines_;       // without comments and blank lines
  std::map<std::string, std::string> zones_;  // the first spelling, by name in lower case and without periods
  std::size_t counted_to_ = 0;                // there are `newlines_` before this offset
  std::size_t newlines_ = 0;
  NodeList result_;
};

}  // namespace

NodeList nodes_in(const GivenList& list) { return NodeListReader(list).read(); }

}  // namespace orrery::tools
