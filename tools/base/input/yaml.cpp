// libyaml checks the syntax and produces events. Nested values are read recursively, with a depth limit that protects
// the stack.
#include "tools/base/input/yaml.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <yaml.h>

#include "sim/language/words.hpp"

namespace orrery::tools {
namespace {

using scenario::JsonMember;
using scenario::JsonValue;
using Kind = JsonValue::Kind;

constexpr unsigned most_depth = 100;
constexpr std::size_t most_values = 1'000'000;  // nested aliases can expand exponentially
constexpr std::size_t expanded_bytes_max = 50'000'000;
constexpr std::string_view merge_key = "<<";

scenario::Place place_of(const yaml_mark_t& mark) {
  return {static_cast<std::uint32_t>(mark.line + 1), static_cast<std::uint32_t>(mark.column + 1)};
}

std::string text_of(const yaml_char_t* text) { return text == nullptr ? "" : reinterpret_cast<const char*>(text); }

/// Returns the offset of the first character in an anchor or alias that YAML allows and libyaml does not, such as the
/// dot in `&app.env`.
std::optional<std::size_t> first_rejected_anchor_character(std::string_view text) {
  yaml_parser_t parser{};
  yaml_parser_initialize(&parser);
  yaml_parser_set_encoding(&parser, YAML_UTF8_ENCODING);
  yaml_parser_set_input_string(&parser, reinterpret_cast<const yaml_char_t*>(text.data()), text.size());
  for (yaml_token_t token{}; yaml_parser_scan(&parser, &token) != 0 && token.type != YAML_NO_TOKEN;)
    yaml_token_delete(&token);
  const std::string_view context = parser.context == nullptr ? "" : parser.context;
  std::size_t characters = parser.problem_mark.index;
  yaml_parser_delete(&parser);
  if (context != "while scanning an anchor" && context != "while scanning an alias") return std::nullopt;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!sim::begins_character(text[at]) || characters-- > 0) continue;
    return std::string_view("./+=$").find(text[at]) == std::string_view::npos ? std::nullopt : std::optional(at);
  }
  return std::nullopt;
}

/// Rewrites `&app.env` and `*app.env` as `app-2e-env`. Only libyaml can tell an anchor from the same text in a string.
std::string with_plain_anchors(std::string text) {
  while (const std::optional<std::size_t> at = first_rejected_anchor_character(text))
    text.replace(*at, 1, fmt::format("-{:x}-", static_cast<int>(text[*at])));
  return text;
}

bool is_null(std::string_view plain) {
  constexpr std::array<std::string_view, 5> words{"", "~", "null", "Null", "NULL"};
  return std::find(words.begin(), words.end(), plain) != words.end();
}

/// Whether a line is indented with a tab, which is hard to see and which YAML forbids.
bool has_tab(std::string_view text, const yaml_mark_t& mark) {
  for (std::size_t line = 0; line < mark.line; ++line) text.remove_prefix(std::min(text.find('\n') + 1, text.size()));
  return text.find_first_not_of(' ') == mark.column && text.substr(mark.column).starts_with('\t');
}

/// Owns the next event from the libyaml parser.
class Event {
 public:
  Event(yaml_parser_t& parser, const std::string& file, std::string_view text) {
    if (yaml_parser_parse(&parser, &event_) != 0) return;
    const scenario::Place place = place_of(parser.problem_mark);
    const std::string why = has_tab(text, parser.problem_mark) ? "found a tab, but YAML must be indented with spaces"
                            : parser.context == nullptr        ? parser.problem
                                                               : fmt::format("{} {}", parser.problem, parser.context);
    throw scenario::BadScenario({file, "", place.line, place.column, fmt::format("invalid YAML: {}", why), "", "", ""});
  }
  Event(const Event&) = delete;
  Event& operator=(const Event&) = delete;
  ~Event() { yaml_event_delete(&event_); }

  const yaml_event_t* operator->() const { return &event_; }
  [[nodiscard]] bool is(yaml_event_type_t type) const { return event_.type == type; }

 private:
  yaml_event_t event_{};
};

class YamlStream {
 public:
  YamlStream(std::string file, std::string_view text)
      : text_(text), file_(std::make_shared<const std::string>(std::move(file))) {
    yaml_parser_initialize(&parser_);
    yaml_parser_set_encoding(&parser_, YAML_UTF8_ENCODING);
    yaml_parser_set_input_string(&parser_, reinterpret_cast<const yaml_char_t*>(text.data()), text.size());
  }
  YamlStream(const YamlStream&) = delete;
  YamlStream& operator=(const YamlStream&) = delete;
  ~YamlStream() { yaml_parser_delete(&parser_); }

  std::vector<JsonValue> read() {
    std::vector<JsonValue> documents;
    static_cast<void>(next());  // start of stream
    while (true) {
      if (const Event start = next(); start.is(YAML_STREAM_END_EVENT)) {
        if (documents.empty()) documents.push_back(at(start, ""));
        return documents;
      }
      documents.push_back(value(next(), "", 0));
      static_cast<void>(next());  // end of document
    }
  }

 private:
  Event next() { return {parser_, *file_, text_}; }

  [[noreturn]] static void fail(const JsonValue& where, std::string message, std::string expected = "") {
    throw scenario::BadScenario(where.error(std::move(message), std::move(expected)));
  }

  /// A null value with the event's source position.
  JsonValue at(const Event& event, std::string path) {
    JsonValue value;
    value.place = place_of(event->start_mark);
    value.path = std::move(path);
    value.file = file_;
    return value;
  }

  /// Adds `value` and all below it to the size of the file.
  void count(const JsonValue& where, const JsonValue& value) {
    bytes_ += value.text.size() + value.path.size();
    if (++values_ > most_values) fail(where, fmt::format("the file has more than {} values", most_values));
    if (bytes_ > expanded_bytes_max)
      fail(where, fmt::format("the file expands to more than {} MB", expanded_bytes_max / 1'000'000));
    for (const JsonValue& item : value.items) count(where, item);
    for (const JsonMember& member : value.members) count(where, member.value);
  }

  JsonValue value(const Event& event, std::string path, unsigned depth) {
    JsonValue value = at(event, std::move(path));
    if (depth > most_depth) fail(value, fmt::format("this is nested deeper than {} levels", most_depth));
    if (event.is(YAML_ALIAS_EVENT)) {
      const std::string name = text_of(event->data.alias.anchor);
      const auto anchor = anchors_.find(name);
      if (anchor == anchors_.end()) fail(value, fmt::format("the anchor &{} is not defined before this alias", name));
      count(value, anchor->second);
      return anchor->second;
    }
    count(value, value);
    std::string anchor;
    std::string tag;
    if (event.is(YAML_SCALAR_EVENT)) {
      const auto& scalar = event->data.scalar;
      anchor = text_of(scalar.anchor);
      tag = text_of(scalar.tag);
      value.text.assign(reinterpret_cast<const char*>(scalar.value), scalar.length);
      const bool is_plain =
          scalar.style == YAML_PLAIN_SCALAR_STYLE && (scalar.plain_implicit != 0 || tag == override_tag);
      value.kind = is_plain && is_null(value.text) ? Kind::null : Kind::string;
      if (is_plain && sim::has_word("True TRUE False FALSE", value.text)) value.text = sim::lower_case(value.text);
      if (value.text.contains('\0')) fail(value, "a string with a NUL byte cannot be passed to a program");
    } else if (event.is(YAML_SEQUENCE_START_EVENT)) {
      anchor = text_of(event->data.sequence_start.anchor);
      tag = text_of(event->data.sequence_start.tag);
      items(value, depth);
    } else {
      anchor = text_of(event->data.mapping_start.anchor);
      tag = text_of(event->data.mapping_start.tag);
      members(value, depth);
    }
    apply_tag(value, tag);
    if (!anchor.empty()) anchors_[anchor] = value;
    return value;
  }

  static void apply_tag(JsonValue& value, const std::string& tag) {
    if (tag.empty() || tag == "!" || tag.starts_with("tag:yaml.org,2002:")) return;
    if (tag != reset_tag && tag != override_tag) fail(value, fmt::format("unknown tag {}", scenario::quotable(tag)));
    JsonMember tagged{tag, value.place, value};
    value.kind = Kind::object;
    value.items.clear();
    value.members.clear();
    value.members.push_back(std::move(tagged));
  }

  void items(JsonValue& list, unsigned depth) {
    list.kind = Kind::array;
    while (true) {
      const Event event = next();
      if (event.is(YAML_SEQUENCE_END_EVENT)) return;
      list.items.push_back(value(event, fmt::format("{}/{}", list.path, list.items.size()), depth + 1));
    }
  }

  void members(JsonValue& object, unsigned depth) {
    object.kind = Kind::object;
    std::vector<JsonValue> merged;
    while (true) {
      const Event event = next();
      if (event.is(YAML_MAPPING_END_EVENT)) break;
      const JsonValue key = value(event, object.path, depth + 1);
      if (!key.is(Kind::string)) fail(key, "a key must be a string");
      JsonValue value = this->value(next(), fmt::format("{}/{}", object.path, key.text), depth + 1);
      if (key.text == merge_key) {
        if (value.is(Kind::array))
          merged.insert(merged.end(), value.items.begin(), value.items.end());
        else
          merged.push_back(std::move(value));
        continue;
      }
      if (const JsonMember* earlier = object.members.find(key.text))
        fail(key, fmt::format("duplicate key \"{}\": first used at {}:{}", scenario::quotable(key.text),
                              earlier->key_place.line, earlier->key_place.column));
      object.members.push_back({key.text, key.place, std::move(value)});
    }
    for (const JsonValue& other : merged) {
      if (!other.is(Kind::object)) fail(other, "a merge key (<<) must refer to a mapping", "an object");
      for (const JsonMember& member : other.members)
        if (object.members.find(member.key) == nullptr) object.members.push_back(member);
    }
  }

  std::string_view text_;
  yaml_parser_t parser_{};
  std::shared_ptr<const std::string> file_;
  std::map<std::string, JsonValue> anchors_;
  std::size_t values_ = 0;
  std::size_t bytes_ = 0;
};

}  // namespace

std::vector<JsonValue> read_yaml(std::string file, std::string_view text) {
  const std::string plain = with_plain_anchors(std::string(text));
  return YamlStream(std::move(file), plain).read();
}

}  // namespace orrery::tools
