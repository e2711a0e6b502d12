// Errors give the position of the value and what was expected there.
#include "tools/intercept/compose/values.hpp"

#include <charconv>
#include <cmath>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/nearest.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/reader.hpp"

namespace orrery::tools {

using scenario::BadScenario;
using scenario::JsonMember;
using scenario::JsonValue;

std::string scalar_of(const JsonValue& value, std::string_view expected) {
  if (value.is(JsonValue::Kind::boolean)) return value.boolean ? "true" : "false";
  if (value.is(JsonValue::Kind::string) || value.is(JsonValue::Kind::number)) return value.text;
  throw BadScenario(value.error(fmt::format("expected {}, found {}", expected, scenario::shown(value))));
}

std::string scalar_in(const JsonValue& object, std::string_view key, std::string_view expected) {
  const JsonValue* const value = scenario::given(object, key);
  return value == nullptr ? "" : scalar_of(*value, expected);
}

std::vector<const JsonValue*> each_of(const JsonValue* value) {
  if (value == nullptr) return {};
  if (!value->is(JsonValue::Kind::array)) return {value};
  std::vector<const JsonValue*> all;
  all.reserve(value->items.size());
  for (const JsonValue& item : value->items) all.push_back(&item);
  return all;
}

std::uint32_t number_of(const JsonValue& where, std::string_view text, std::uint32_t least, std::uint32_t most) {
  const auto number = sim::number_in<std::uint32_t>(text);
  if (number && *number >= least && *number <= most) return *number;
  throw BadScenario(
      where.error(fmt::format("expected a number from {} to {}, found \"{}\"", least, most, scenario::quotable(text))));
}

std::vector<std::string> scalars_in(const JsonValue& object, std::string_view key, std::string_view expected) {
  std::vector<std::string> texts;
  for (const JsonValue* item : each_of(scenario::given(object, key))) texts.push_back(scalar_of(*item, expected));
  return texts;
}

std::string choice_in(const JsonValue& object, std::string_view key, std::string_view choices) {
  const std::string expected = fmt::format("one of {}", fmt::join(sim::words_in(choices), ", "));
  std::string text = scalar_in(object, key, expected);
  if (text.empty() || sim::has_word(choices, text)) return text;
  throw BadScenario(
      object.find(key)->error(fmt::format("expected {}, found \"{}\"", expected, scenario::quotable(text))));
}

bool boolean_in(const JsonValue& object, std::string_view key, bool if_missing) {
  const std::string text = sim::lower_case(scalar_in(object, key, "true or false"));
  if (text.empty()) return if_missing;
  if (sim::has_word("true yes y on", text)) return true;
  if (sim::has_word("false no n off", text)) return false;
  throw BadScenario(
      object.find(key)->error(fmt::format("expected true or false, found \"{}\"", scenario::quotable(text))));
}

const scenario::JsonMembers& members_in(const JsonValue& object, std::string_view key) {
  static const scenario::JsonMembers no_members;
  const JsonValue* const value = object.find(key);
  return value == nullptr ? no_members : value->members;
}

std::string scenario_duration(const JsonValue& value) {
  static const std::map<std::string_view, double> milliseconds_per{
      {"us", 1e-3}, {"ms", 1}, {"s", 1e3}, {"m", 6e4}, {"h", 36e5}};
  const std::string text = scalar_of(value, "a duration");
  double milliseconds = 0;
  for (std::string_view rest = text; !rest.empty() && text != "0";) {
    double number = -1;
    const char* const end = std::from_chars(rest.data(), rest.data() + rest.size(), number).ptr;
    rest.remove_prefix(static_cast<std::size_t>(end - rest.data()));
    const auto unit = milliseconds_per.find(rest.substr(0, rest.find_first_of("0123456789")));
    if (number < 0 || !std::isfinite(number) || unit == milliseconds_per.end())
      throw BadScenario(
          value.error(fmt::format("expected a duration such as 1m30s, found \"{}\"", scenario::quotable(text))));
    milliseconds += number * unit->second;
    rest.remove_prefix(unit->first.size());
  }
  return fmt::format("{}s", std::ceil(milliseconds) / 1000);
}

const JsonMember& definition_of(const JsonValue& file, std::string_view kind, const std::string& name,
                                const JsonValue& reference) {
  std::vector<std::string> names;
  for (const JsonMember& member : members_in(file, fmt::format("{}s", kind))) {
    if (member.key == name) return member;
    names.push_back(member.key);
  }
  throw BadScenario(reference.error(fmt::format("unknown {} \"{}\"", kind, scenario::quotable(name)), "",
                                    sim::nearest(name, names).value_or("")));
}

void check_mapping(const JsonValue& value, std::string_view what, std::string_view keys) {
  if (!value.is(JsonValue::Kind::object) && !value.is(JsonValue::Kind::null))
    throw BadScenario(value.error(fmt::format("expected a mapping, found {}", scenario::shown(value))));
  const std::vector<std::string_view> words = sim::words_in(keys);
  const std::vector<std::string> names(words.begin(), words.end());
  for (const JsonMember& member : value.members)
    if (!member.key.starts_with("x-") && !sim::contains(names, member.key))
      throw BadScenario(member.error(fmt::format("{} has no key \"{}\"", what, scenario::quotable(member.key)), "",
                                     sim::nearest(member.key, names).value_or("")));
}

}  // namespace orrery::tools
