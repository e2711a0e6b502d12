// Follows the structure of a scenario only as far as the three kinds of object that have keys with two spellings.
#include "sim/scenario/standard_keys.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "sim/scenario/merge.hpp"
#include "sim/scenario/vocabulary.hpp"

namespace orrery::scenario {
namespace {

enum class Section : std::uint8_t { top, actions, action, checks, check, other };

struct Spelling {
  Section section;
  std::string_view standard;
  std::string_view released;
};

constexpr std::array key_spellings{
    Spelling{Section::top, "recovery", "calm"},    Spelling{Section::top, "buggify", "rare_paths"},
    Spelling{Section::top, "randomness", "luck"},  Spelling{Section::action, "probability", "share"},
    Spelling{Section::action, "flaky", "erring"},  Spelling{Section::action, "permanent", "stays"},
    Spelling{Section::check, "property", "claim"},
};

/// `key` is empty for an element of a list. A patch names such an element by its ID.
Section section_below(Section section, std::string_view key) {
  if (section == Section::top && (key == "faults" || key == "steps")) return Section::actions;
  if (section == Section::top && key == "check") return Section::checks;
  if (section == Section::actions) return Section::action;
  return section == Section::checks ? Section::check : Section::other;
}

/// Converts a key, which may be a path and may end in `+`, and moves `section` to where it leads.
std::string converted_path(std::string_view path, Section& section) {
  std::string converted;
  while (!path.empty()) {
    const std::size_t end = std::min(path.find('.'), path.size() - (path.ends_with('+') ? 1 : 0));
    std::string_view step = path.substr(0, end);
    for (const Spelling& each : key_spellings)
      if (each.section == section && each.standard == step) step = each.released;
    section = section_below(section, step);
    converted.append(step).append(path.substr(end, 1));
    path.remove_prefix(std::min(end + 1, path.size()));
  }
  return converted;
}

void check_spelled_once(const JsonValue& object, Section section, ErrorList& errors) {
  std::map<std::string, std::string_view> written;
  for (const JsonMember& member : object.members) {
    Section below = section;
    const auto [first, is_new] = written.emplace(converted_path(member.key, below), member.key);
    if (!is_new)
      errors.add_once(member.error(fmt::format(R"("{}" and "{}" are two spellings of one key: remove one)",
                                               quotable(first->second), quotable(member.key))));
  }
}

/// `is_whole`: the value is not a patch of an earlier one, so an action has its verb.
void convert_keys(JsonValue& value, Section section, bool is_whole, ErrorList& errors) {
  if (section == Section::other) return;
  if (is_pick(value)) {
    for (JsonValue& alternative : value.members.value_of("pick")->items)
      convert_keys(alternative, section, true, errors);
    return;
  }
  for (JsonValue& item : value.items) convert_keys(item, section_below(section, ""), true, errors);
  const bool keeps_probability = section == Section::action && is_whole &&
                                 std::ranges::none_of(value.members, takes_probability, &JsonMember::key);
  check_spelled_once(value, section, errors);
  for (JsonMember& member : std::exchange(value.members, {})) {
    Section below = section;
    const std::string key = converted_path(member.key, below);
    if (value.find(key) != nullptr) continue;
    if (section == Section::top && key == "sweep") check_spelled_once(member.value, Section::top, errors);
    if (!keeps_probability || key != "share") member.key = key;
    convert_keys(member.value, below, false, errors);
    value.members.push_back(std::move(member));
  }
}

}  // namespace

std::string_view standard_key(std::string_view released) {
  const auto* const found = std::ranges::find(key_spellings, released, &Spelling::released);
  return found == key_spellings.end() ? released : found->standard;
}

bool takes_probability(std::string_view verb) {
  return std::ranges::any_of(sim::fault_kinds(), [&](const sim::FaultKind& kind) {
    const std::string_view released = orrery::name_of(kind.verb);
    return has_word(kind.parameters, "share") && (verb == released || verb == standard_key(released));
  });
}

std::vector<std::string_view> spellings_of(std::string_view released) {
  if (standard_key(released) == released) return {released};
  return {released, standard_key(released)};
}

JsonValue with_released_keys(JsonValue scenario, ErrorList& errors) {
  convert_keys(scenario, Section::top, false, errors);
  return scenario;
}

JsonMember with_released_keys(JsonMember member, ErrorList& errors) {
  Section section = Section::top;
  member.key = converted_path(member.key, section);
  convert_keys(member.value, section, false, errors);
  return member;
}

std::string released_path(std::string_view path) {
  Section section = Section::top;
  return converted_path(path, section);
}

}  // namespace orrery::scenario
