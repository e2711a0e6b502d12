// Splits a string into the sides of a link or partition, and those into node names. The separators that other tools use
// (a bar, a slash, an arrow, a dash) have no other meaning here, so the guess is unambiguous.
#include "sim/scenario/meant_values.hpp"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/decimal.hpp"
#include "sim/language/identifiers.hpp"
#include "sim/language/selector.hpp"
#include "sim/language/value_error.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/reader.hpp"

namespace orrery::scenario {
namespace {

using Kind = JsonValue::Kind;
using Side = std::vector<std::string>;

/// Separators between two sides. Longer ones come before their prefixes.
constexpr std::array<std::string_view, 18> kBetweenSides{"<->", "<=>",    "-->",    "<--",    "->",     "=>",
                                                         "<>",  "||",     "|",      "/",      ";",      ":",
                                                         "-",   "\u2194", "\u2192", "\u2013", "\u2014", "\\"};
constexpr std::array<std::string_view, 4> kOneWay{"-->", "->", "=>", "\u2192"};
constexpr std::string_view kBetweenNames = " \t,&+()[]{}\"'";

struct Sides {
  std::vector<Side> sides;
  bool one_way = false;
};

/// The names on each side; nothing if there is more than names in the text.
std::optional<Sides> sides_of(std::string_view text) {
  Sides result;
  result.sides.emplace_back();
  while (!text.empty()) {
    const auto between =
        std::ranges::find_if(kBetweenSides, [&](std::string_view each) { return text.starts_with(each); });
    if (between != kBetweenSides.end()) {
      result.one_way = result.one_way || sim::contains(kOneWay, *between);
      text.remove_prefix(between->size());
      result.sides.emplace_back();
      continue;
    }
    if (kBetweenNames.contains(text.front())) {
      if (std::string_view("([{").contains(text.front())) result.sides.emplace_back();
      text.remove_prefix(1);
      continue;
    }
    const std::size_t length = sim::identifier_length(text);
    if (!sim::is_identifier(text.substr(0, length))) return std::nullopt;
    const std::string_view word = text.substr(0, length);
    text.remove_prefix(length);
    if (word == "vs" || word == "versus" || word == "from")
      result.sides.emplace_back();
    else if (word != "and" && word != "with")
      result.sides.back().emplace_back(word);
  }
  std::erase_if(result.sides, [](const Side& side) { return side.empty(); });
  if (result.sides.empty()) return std::nullopt;
  return result;
}

/// For a list: each nested list is a side, and so is each name if there are exactly two.
std::optional<Sides> sides_of(const JsonValue& list) {
  Sides result;
  for (const JsonValue& item : list.items) {
    Side side;
    if (item.is(Kind::string)) side.push_back(item.text);
    for (const JsonValue& each : item.items)
      if (each.is(Kind::string)) side.push_back(each.text);
    if (side.empty() || !std::ranges::all_of(side, [](const std::string& name) { return sim::is_identifier(name); }))
      return std::nullopt;
    result.sides.push_back(std::move(side));
  }
  return result;
}

std::string one_side(const Side& side) {
  return side.size() == 1 ? side.front() : fmt::format("[{}]", fmt::join(side, ","));
}

std::string quoted_list(const Side& side) { return fmt::format("[\"{}\"]", fmt::join(side, "\", \"")); }

std::string partition_of(const std::vector<Side>& sides) {
  std::vector<std::string> groups;
  groups.reserve(sides.size());
  for (const Side& side : sides) groups.push_back(quoted_list(side));
  return fmt::format("\"partition\": [{}]", fmt::join(groups, ", "));
}

/// "a<->b" or another verb that does what is meant.
std::optional<std::string> link_of(std::string_view verb, Sides found) {
  if (found.sides.size() == 1 && found.sides.front().size() == 2) {
    found.sides.push_back({found.sides.front().back()});
    found.sides.front().pop_back();
  }
  if (found.sides.size() == 2)
    return fmt::format("\"{}\": \"{}{}{}\"", verb, one_side(found.sides[0]), found.one_way ? "->" : "<->",
                       one_side(found.sides[1]));
  if (verb != "cut") return std::nullopt;
  if (found.sides.size() > 2) return partition_of(found.sides);
  if (found.sides.front().size() == 1) return fmt::format("\"isolate\": \"{}\"", found.sides.front().front());
  return std::nullopt;
}

struct Percent {
  std::string share;      ///< as a number from 0 to 1
  std::string_view rest;  ///< the surrounding text, without an "of"
};

/// N / 100, in digits.
std::string hundredth(sim::Decimal number) {
  number.decimals += 2;
  for (; number.decimals > 0 && number.mantissa % 10 == 0; --number.decimals) number.mantissa /= 10;
  return sim::text_of(number);
}

/// "10%", "10 % of x" or "x 10%".
std::optional<Percent> percent_in(std::string_view text) {
  const std::size_t sign = text.find('%');
  if (sign == std::string_view::npos) return std::nullopt;
  const std::size_t digit = text.substr(0, sign).find_last_of("0123456789");
  if (digit == std::string_view::npos || !sim::trimmed(text.substr(digit + 1, sign - digit - 1)).empty())
    return std::nullopt;
  const std::size_t before = text.substr(0, digit + 1).find_last_not_of("0123456789.");
  const std::size_t begin = before == std::string_view::npos ? 0 : before + 1;
  const sim::DecimalPrefix number = sim::read_decimal(text.substr(begin));
  if (number.length != digit + 1 - begin || number.too_long || number.value.decimals > 15) return std::nullopt;
  const std::string_view head = sim::trimmed(text.substr(0, begin));
  std::string_view tail = sim::trimmed(text.substr(sign + 1));
  if (tail.starts_with("of ")) tail = sim::trimmed(tail.substr(3));
  if (!head.empty() && !tail.empty()) return std::nullopt;
  return Percent{hundredth(number.value), head.empty() ? tail : head};
}

template <class Parse>
bool can_be_read(std::string_view text, Parse parse) {
  try {
    (void)parse(text);
    return true;
  } catch (const sim::ValueError&) {
    return false;
  }
}

std::optional<std::string> meant_nodes(std::string_view verb, std::string_view text) {
  if (const std::optional<Percent> percent = percent_in(text))
    return fmt::format("\"{}\": \"{} of {}\"", verb, percent->share,
                       percent->rest.empty() ? std::string_view("servers") : percent->rest);
  const std::optional<Sides> found = sides_of(text);
  if (!found) return std::nullopt;
  Side all;
  for (const Side& side : found->sides) all.insert(all.end(), side.begin(), side.end());
  return all.size() < 2 ? std::nullopt : std::optional(fmt::format("\"{}\": {}", verb, quoted_list(all)));
}

std::optional<std::string> meant_messages(std::string_view verb, const JsonValue& value) {
  if (value.is(Kind::boolean) && value.boolean) return fmt::format("\"{}\": \"*->*\"", verb);
  if (value.is(Kind::number)) return fmt::format("\"{}\": \"*->*\", \"probability\": {}", verb, value.text);
  if (!value.is(Kind::string)) return std::nullopt;
  std::string_view rest = sim::trimmed(value.text);
  std::string share;
  if (const std::optional<Percent> percent = percent_in(rest)) {
    share = ", \"probability\": " + percent->share;
    rest = percent->rest;
  }
  if (rest.empty() || rest == "*" || rest == "all" || rest == "messages")
    return fmt::format("\"{}\": \"*->*\"{}", verb, share);
  if (can_be_read(rest, sim::parse_messages)) return fmt::format("\"{}\": \"{}\"{}", verb, rest, share);
  const std::optional<Sides> found = sides_of(rest);
  const std::optional<std::string> link = found ? link_of(verb, *found) : std::nullopt;
  return link ? std::optional(*link + share) : std::nullopt;
}

}  // namespace

std::optional<std::string> meant_whom(sim::FaultTarget whom, std::string_view verb, const JsonValue& value) {
  const std::string& text = value.text;
  const bool is_text = value.is(Kind::string) && !text.empty();
  switch (whom) {
    case sim::FaultTarget::nodes:
      return is_text && !can_be_read(text, sim::parse_nodes) ? meant_nodes(verb, text) : std::nullopt;
    case sim::FaultTarget::link: {
      if (is_text && can_be_read(text, sim::parse_link)) return std::nullopt;
      if (!is_text && !value.is(Kind::array)) return std::nullopt;
      const std::optional<Sides> found = is_text ? sides_of(text) : sides_of(value);
      return found && !found->sides.empty() ? link_of(verb, *found) : std::nullopt;
    }
    case sim::FaultTarget::messages:
      return is_text && can_be_read(text, sim::parse_messages) ? std::nullopt : meant_messages(verb, value);
    case sim::FaultTarget::partition: {
      std::optional<Sides> found = is_text ? sides_of(text) : std::nullopt;
      if (!found || text == "overlapping-majorities") return std::nullopt;
      if (found->sides.size() == 1 && found->sides.front().size() == 1) return std::nullopt;
      if (found->sides.size() == 1) found->sides.push_back({"rest"});
      return partition_of(found->sides);
    }
    default:
      return std::nullopt;
  }
}

std::string meant_number(const JsonValue& value, bool share) {
  const std::string_view text = sim::trimmed(value.text);
  if (value.is(Kind::string)) {
    const std::optional<Percent> percent = percent_in(text);
    if (percent && percent->rest.empty()) return fmt::format("write {} as {}", text, percent->share);
    const sim::DecimalPrefix number = sim::read_decimal(text);
    const bool is_number = number.length > 0 && number.length == text.size() && !number.too_long;
    return is_number ? fmt::format("write {} without quotes", text) : "";
  }
  if (!share || !value.is(Kind::number)) return "";
  const sim::DecimalPrefix number = sim::read_decimal(text);
  const bool is_percent =
      number.length == text.size() && number.value.decimals <= 15 && number.value.to_double() <= 100;
  return is_percent ? fmt::format("write {}% as {}", text, hundredth(number.value)) : "";
}

}  // namespace orrery::scenario
