// Histories of JSON: one object an event. They may stand in lines, in an array, or under a name such as "history".
#include <algorithm>
#include <array>
#include <cmath>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/scenario/source_text.hpp"
#include "tools/histories/escapes.hpp"
#include "tools/histories/formats.hpp"

namespace orrery::tools {
namespace {

using history::ValueId;
using history::Values;

constexpr std::uint32_t deepest_json = 500;

bool is_list_of_entries(std::string_view name) {
  static constexpr std::array names{std::string_view("history"),    std::string_view("events"),
                                    std::string_view("operations"), std::string_view("ops"),
                                    std::string_view("records"),    std::string_view("entries")};
  return sim::contains(names, name);
}

class JsonReader {
 public:
  JsonReader(Cursor& cursor, RawHistory& raw) : cursor_(cursor), raw_(raw), values_(raw.values) {}

  void read() {
    raw_.format = "orrery";
    for (skip(); !cursor_.at_end() && !cut_; skip()) {
      if (cursor_.peek() == '[')
        events();
      else
        event();
      skip();
      cursor_.take(',');  // what is left of an array whose brackets were cut off
    }
  }

 private:
  void skip() { cursor_.skip_blanks(true); }

  void events() {
    const Place begin = cursor_.place();
    cursor_.take();
    while (true) {
      skip();
      if (cursor_.take(']')) return;  // a comma after the last one does no harm
      event();
      skip();
      if (cursor_.take(']') || cut_) return;
      if (cursor_.at_end()) {
        cut_ = true;
        raw_.remarks.push_back(
            fmt::format("the file was cut off: it ends within the array that begins in line {}", begin.line));
        return;
      }
      if (!cursor_.take(',')) cursor_.fail_expected("`,` or `]`");
    }
  }

  void event() {
    Entry entry;
    entry.place = cursor_.place();
    if (cursor_.peek() != '{') cursor_.fail_expected("an object, `{\"process\": ...}`");
    bool is_wrapper = false;
    const auto member = [&](const std::string& name, Place place) {
      if (cursor_.peek() == '[' && is_list_of_entries(name)) {
        raw_.forget_entry();
        events();
        is_wrapper = true;
        return;
      }
      if (!is_wrapper && raw_.take_micro_ops(entry, name, cursor_)) return;
      const Place value_place = cursor_.place();
      const ValueId given = value();
      if (!is_wrapper) raw_.member(entry, name, place, given, value_place);
    };
    try {
      members(member);
    } catch (const BadInput& error) {
      if (!cursor_.at_end() || is_wrapper) throw;
      cut_ = true;
      return raw_.cut_off(entry.place, error.what());
    }
    if (!is_wrapper && !cut_) raw_.add(entry);
  }

  template <class Member>
  void members(Member&& member) {
    const Place begin = cursor_.place();
    cursor_.take();
    while (true) {
      skip();
      if (cursor_.take('}')) return;
      const Place place = cursor_.place();
      if (cursor_.peek() == '\'')
        cursor_.fail("expected a name in double quotes: single ones are Python's; json.dumps() writes JSON");
      if (cursor_.peek() != '"') cursor_.fail_expected("the name of an entry, in quotes");
      const std::string name = text();
      skip();
      if (!cursor_.take(':')) cursor_.fail_expected("`:`");
      skip();
      member(name, place);
      skip();
      if (cursor_.take('}')) return;
      if (cursor_.at_end())
        cursor_.fail(
            fmt::format("the file ends within the object that begins in line {}, column {}", begin.line, begin.column));
      if (!cursor_.take(',')) cursor_.fail_expected("`,` or `}`");
    }
  }

  ValueId value() {
    if (depth_ == deepest_json) cursor_.fail(fmt::format("the value is nested more than {} deep", deepest_json));
    ++depth_;
    const char c = cursor_.peek();
    const ValueId found = c == '"' ? values_.text(text()) : c == '[' ? list() : c == '{' ? map() : word();
    --depth_;
    return found;
  }

  ValueId list() {
    cursor_.take();
    ValueId list = Values::empty_list;
    while (true) {
      skip();
      if (cursor_.take(']')) return list;
      const ValueId element = value();
      list = values_.extended(list, element);
      skip();
      if (cursor_.take(']')) return list;
      if (!cursor_.take(',')) cursor_.fail_expected("`,` or `]`");
    }
  }

  ValueId map() {
    std::vector<std::pair<ValueId, ValueId>> items;
    members([&](const std::string& name, Place) {
      const ValueId key = values_.text(name);
      items.emplace_back(key, value());
    });
    return values_.map_of(std::move(items));
  }

  /// JSON has one kind of number: 1, 1.0 and 1e0 are the same.
  ValueId word() {
    const Place place = cursor_.place();
    const std::string_view word = cursor_.take_while([](char c) {
      return (c >= '0' && c <= '9') || c == '-' || c == '+' || c == '.' || (c >= 'a' && c <= 'z') ||
             (c >= 'A' && c <= 'Z');
    });
    if (word.empty()) cursor_.fail_expected("a value");
    if (word == "null") return Values::nil;
    if (word == "true" || word == "false") return Values::flag(word == "true");
    if (const auto whole = sim::number_in<std::int64_t>(word)) return values_.integer(*whole);
    const auto real = sim::number_in<double>(word);
    const bool is_name = word == "NaN" || word == "Infinity" || word == "-Infinity";  // as Python writes them
    if (!is_name && !real) cursor_.fail(place, fmt::format("expected a value, got `{}`", word));
    if (word.find_first_of(".eE") == std::string_view::npos)
      return values_.word(word);                // more digits than 64 bits hold
    constexpr double exact = 9007199254740992;  // 2^53: up to there every whole number is one
    if (!is_name && std::abs(*real) < exact && *real == std::floor(*real))
      return values_.integer(static_cast<std::int64_t>(*real));
    return values_.word(fmt::format("{}", *real));
  }

  std::string text() {
    const Place begin = cursor_.place();
    cursor_.take();
    std::string whole;
    while (true) {
      whole += cursor_.take_while([](char c) { return c != '"' && c != '\\'; });
      if (cursor_.at_end() || cursor_.peek() == '\n') cursor_.fail(begin, "the text that begins here does not end");
      if (cursor_.take('"')) return whole;
      const Place escape = cursor_.place();
      cursor_.take();
      const char c = cursor_.at_end() ? '\0' : cursor_.take();
      static constexpr std::string_view letters = "\"\\/bfnrt";
      static constexpr std::string_view meanings = "\"\\/\b\f\n\r\t";
      if (const std::size_t at = letters.find(c); c != '\0' && at != std::string_view::npos)
        whole += meanings[at];
      else if (c == 'u')
        scenario::append_utf8(whole, take_code(cursor_, escape));
      else
        cursor_.fail(escape, "no escape of JSON begins so");
    }
  }

  Cursor& cursor_;
  RawHistory& raw_;
  Values& values_;
  std::uint32_t depth_ = 0;
  bool cut_ = false;  // the file ends within what was read last
};

}  // namespace

void read_json(Cursor& cursor, RawHistory& raw) { JsonReader(cursor, raw).read(); }

}  // namespace orrery::tools
