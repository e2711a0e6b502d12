// Reader: one function for each kind of value, all with one way to say what was expected and found.
#include "sim/scenario/reader.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/decimal.hpp"
#include "sim/language/identifiers.hpp"
#include "sim/language/nearest.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/meant.hpp"
#include "sim/scenario/meant_values.hpp"

namespace orrery::scenario {
namespace {

using Kind = JsonValue::Kind;

constexpr std::size_t kLongestShown = 40;
constexpr std::string_view kDuration = "a duration such as \"5ms\" (units ns us ms s m h)";
constexpr std::string_view kSpread =
    "a duration or a distribution, such as \"5ms\" or \"1ms..5ms\" (units ns us ms s m h)";

}  // namespace

const JsonValue* given(const JsonValue& object, std::string_view key) {
  const JsonValue* value = object.find(key);
  return value == nullptr || value->is(Kind::null) ? nullptr : value;
}

std::string shown(const JsonValue& value) {
  switch (value.kind) {
    case Kind::number:
      return quotable(value.text);
    case Kind::boolean:
      return value.boolean ? "true" : "false";
    case Kind::string:
      if (value.text.size() > kLongestShown) return "a long string";
      return fmt::format("\"{}\"", quotable(value.text));
    default:
      return std::string(name_of(value.kind));
  }
}

bool is_name(std::string_view text, bool dashes) {
  const auto is_of_name = [&](char c) {
    return sim::is_letter(c) || sim::is_digit(c) || c == '_' || (dashes && c == '-');
  };
  return !text.empty() && !sim::is_digit(text.front()) && text.front() != '-' && std::ranges::all_of(text, is_of_name);
}

void Reader::fail_expected(const JsonValue& value, std::string_view expected, std::string_view written) const {
  // {"pik": [1, 2]}: a pick may stand anywhere.
  const bool one_key = value.is(Kind::object) && value.members.size() == 1;
  const std::array<std::string, 1> pick{"pick"};
  const auto meant = one_key ? sim::nearest(value.members.front().key, pick) : std::nullopt;
  fail(value, fmt::format("expected {}, found {}{}{}", expected, shown(value), written.empty() ? "" : ": ", written),
       meant.value_or(""));
}

bool Reader::object(const JsonValue& value) const {
  if (!value.is(Kind::object)) fail_expected(value, "an object");
  return value.is(Kind::object);
}

bool Reader::list(const JsonValue& value, std::string_view expected) const {
  if (!value.is(Kind::array)) fail_expected(value, expected);
  return value.is(Kind::array);
}

std::optional<std::string> Reader::text(const JsonValue& value, std::string_view expected) const {
  if (value.is(Kind::string) && !value.text.empty()) return value.text;
  fail_expected(value, expected);
  return std::nullopt;
}

std::optional<std::string> Reader::name(const JsonValue& value, std::string_view expected) const {
  if (!value.is(Kind::string) || value.text.empty()) {
    fail_expected(value, expected);
  } else if (!sim::is_identifier(value.text)) {
    fail(value, fmt::format("\"{}\" is not a valid name: expected letters, digits and _, not starting with a digit",
                            quotable(value.text)));
  } else {
    return value.text;
  }
  return std::nullopt;
}

std::optional<bool> Reader::flag(const JsonValue& value) const {
  if (value.is(Kind::boolean)) return value.boolean;
  const bool quoted = value.is(Kind::string) && (value.text == "true" || value.text == "false");
  fail_expected(value, "true or false", quoted ? fmt::format("write {} without quotes", value.text) : "");
  return std::nullopt;
}

std::optional<std::int64_t> Reader::count(const JsonValue& value, std::int64_t min, std::int64_t max) const {
  const std::optional<std::int64_t> number = value.as_integer();
  if (number && *number >= min && *number <= max) return number;
  // Where nobody reaches the upper bound it is told only to those who are beyond it.
  const bool beyond = value.is(Kind::number) && !number && !value.text.starts_with('-') &&
                      value.text.find_first_of(".eE") == std::string::npos;
  fail_expected(value,
                max == std::numeric_limits<std::int64_t>::max() && !beyond
                    ? fmt::format("a whole number of at least {}", min)
                    : fmt::format("a whole number from {} to {}", min, max),
                meant_number(value, false));
  return std::nullopt;
}

std::optional<std::int64_t> Reader::scaled(const JsonValue& value, std::int64_t unit) const {
  if (value.is(Kind::number)) {
    const auto product = sim::number_times(value.text, unit);
    if (!product) fail(value, fmt::format("{} is too precise or too large", value.text));
    return product;
  }
  fail_expected(value, "a number", meant_number(value, false));
  return std::nullopt;
}

std::optional<std::uint32_t> Reader::chance(const JsonValue& value) const {
  if (!value.is(Kind::number)) {
    fail_expected(value, "a probability from 0 to 1", meant_number(value, true));
    return std::nullopt;
  }
  try {
    return static_cast<std::uint32_t>(sim::parse_chance(value.text).parts_per_billion);
  } catch (const sim::ValueError& error) {
    const std::string written = meant_number(value, true);
    fail(value, error.message() + (written.empty() ? "" : ": " + written));
    return std::nullopt;
  }
}

std::optional<Duration> Reader::duration(const JsonValue& value, sim::Sign sign) const {
  return parsed(value, kDuration, [&](std::string_view text) { return sim::parse_duration(text, sign); });
}
std::optional<Spread> Reader::spread(const JsonValue& value, sim::Sign sign) const {
  return parsed(value, kSpread, [&](std::string_view text) { return sim::parse_spread(text, sign); });
}
std::optional<sim::Rate> Reader::rate(const JsonValue& value) const {
  return parsed(value, "a rate such as \"100/s\"", sim::parse_rate);
}
std::optional<std::uint64_t> Reader::size(const JsonValue& value) const {
  return parsed(value, "a size such as \"64KiB\"", sim::parse_size);
}
std::optional<std::uint64_t> Reader::bandwidth(const JsonValue& value) const {
  return parsed(value, "a bandwidth such as \"1MB/s\"", sim::parse_bandwidth);
}

std::optional<sim::IntegerRange> Reader::integers(const JsonValue& value) const {
  if (const auto whole = value.as_integer()) return sim::IntegerRange{*whole, *whole};
  return parsed(value, "a whole number or a range such as \"-500..500\"", sim::parse_integer_range);
}

std::optional<std::size_t> Reader::one_of(const JsonValue& value, std::span<const std::string> names,
                                          std::string_view what) const {
  if (value.is(Kind::string)) {
    const auto found = std::ranges::find(names, value.text);
    if (found != names.end()) return static_cast<std::size_t>(found - names.begin());
    std::string message = fmt::format("unknown {} \"{}\"", what, quotable(value.text));
    if (errors_.many()) {
      errors_.add(value.error(std::move(message)));
      return std::nullopt;
    }
    const auto near = sim::nearest(value.text, names);
    errors_.add(value.error(std::move(message), names.empty() ? "none" : fmt::format("{}", fmt::join(names, ", ")),
                            near.value_or("")));
  } else {
    fail_expected(value, fmt::format("a {}: {}", what, fmt::join(names, ", ")));
  }
  return std::nullopt;
}

void Reader::check_keys(const JsonValue& object, std::span<const Keyword> known,
                        std::span<const std::string> more) const {
  for (const JsonMember& member : object.members) {
    if (find_keyword(known, member.key) != nullptr) {
      if (member.key == "note" && !member.value.is(Kind::null)) (void)text(member.value, "a string");
    } else if (!sim::contains(more, member.key)) {
      std::vector<std::string> names = names_of_keywords(known);
      names.insert(names.end(), more.begin(), more.end());
      unknown_key(member, names);
    }
  }
}

void Reader::unknown_key(const JsonMember& member, std::span<const std::string> known) const {
  std::string message = fmt::format("unknown key \"{}\"", quotable(member.key));
  if (errors_.many()) return errors_.add(member.error(std::move(message)));
  auto near = same_meaning(member.key, known);
  if (!near) near = sim::nearest(member.key, known);
  errors_.add(member.error(std::move(message), near ? "" : fmt::format("one of {}", fmt::join(known, ", ")),
                           near.value_or("")));
}

}  // namespace orrery::scenario
