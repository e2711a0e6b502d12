// Only the syntax is checked here. Whether an entry matches is known from the recorded run.
#include "tools/report/runs/show_entries.hpp"

#include <fmt/format.h>

#include "sim/language/identifiers.hpp"
#include "sim/language/value_error.hpp"
#include "sim/scenario/reader.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/render/events/show.hpp"

namespace orrery::tools {

std::vector<std::string> entries_of(const scenario::Scenario& scenario) {
  const scenario::JsonValue* draw = scenario.document.root.find("draw");
  const scenario::JsonValue* show = draw == nullptr ? nullptr : scenario::given(*draw, "show");
  if (show == nullptr) return {};
  std::vector<std::string> entries = listed_words(scenario.file + ": draw.show", *show);
  check_entries(entries, scenario.file + ": draw.");
  return entries;
}

void check_entries(const std::vector<std::string>& entries, const std::string& prefix) {
  for (const std::string& entry : entries) try {
      if (!is_one_line_of_utf8(entry)) throw sim::ValueError("expected one line of text", entry, 0);
      static_cast<void>(diagrams::ShowEntry(entry));
    } catch (const sim::ValueError& error) {
      throw BadInput(fmt::format(
          "{}show \"{}\": {}\nAn entry is EVENTS or \"EVENTS: caption\". EVENTS is the name of a message, fact, "
          "operation, role or fault, such as \"crash n1\", or an event of a condition, such as \"lost Ping n1->*\".",
          prefix, visible(entry), error.message()));
    }
}

std::string single_word(const std::string& place, const scenario::JsonValue& value) {
  if (value.is(scenario::JsonValue::Kind::string) || value.is(scenario::JsonValue::Kind::number)) return value.text;
  throw BadInput(fmt::format("{}: expected a string or a number, found {}", place, scenario::name_of(value.kind)));
}

std::vector<std::string> listed_words(const std::string& place, const scenario::JsonValue& value) {
  if (!value.is(scenario::JsonValue::Kind::array) && !value.is(scenario::JsonValue::Kind::object))
    return {single_word(place, value)};
  std::vector<std::string> words;
  words.reserve(value.items.size() + value.members.size());
  for (const scenario::JsonValue& item : value.items) words.push_back(single_word(place, item));
  for (const scenario::JsonMember& member : value.members)
    if (!member.value.is(scenario::JsonValue::Kind::null))
      words.push_back(member.key + "=" + single_word(place, member.value));
  return words;
}

bool is_one_line_of_utf8(std::string_view text) {
  while (!text.empty()) {
    const auto [code, bytes] = sim::first_character(text);
    if (code < U' ' || code == sim::replacement_character) return false;
    text.remove_prefix(bytes.size());
  }
  return true;
}

}  // namespace orrery::tools
