// Follows the structure of a scenario only as far as an old key, or a path through one, can occur.
#include "sim/scenario/migration/old_keys.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/scenario/merge.hpp"

namespace orrery::scenario {
namespace {

enum class Section : std::uint8_t { top, actions, action, checks, check, variants, sweep, expect, draw, paths, other };

struct Spelling {
  Section section;
  std::string_view key;
  std::string_view old;
};

constexpr std::array key_spellings{
    Spelling{Section::top, "recovery", "calm"},    Spelling{Section::top, "buggify", "rare_paths"},
    Spelling{Section::top, "randomness", "luck"},  Spelling{Section::action, "probability", "share"},
    Spelling{Section::action, "flaky", "erring"},  Spelling{Section::action, "permanent", "stays"},
    Spelling{Section::check, "property", "claim"},
};

/// `key` is empty for an element of a list. A patch names such an element by its ID.
Section section_below(Section section, std::string_view key) {
  using enum Section;
  if (section == top && (key == "faults" || key == "steps")) return actions;
  if (section == top && key == "check") return checks;
  if (section == top && key == "variants") return variants;
  if (section == top && key == "sweep") return sweep;
  if (section == top && key == "expect") return expect;
  if (section == top && key == "draw") return draw;
  if (section == expect && key == "if") return top;
  if (section == draw && (key == "x" || key == "by")) return paths;
  if ((section == expect || section == paths) && key.empty()) return section;
  if (section == actions) return action;
  return section == checks ? check : other;
}

/// Converts a key, which may be a path and may end in `+`, and moves `section` to where it leads.
std::string converted_path(std::string_view path, Section& section, std::string_view Spelling::*into = &Spelling::key) {
  std::string converted;
  while (!path.empty()) {
    const std::size_t end = std::min(path.find('.'), path.size() - (path.ends_with('+') ? 1 : 0));
    std::string_view step = path.substr(0, end);
    for (const Spelling& each : key_spellings)
      if (each.section == section && (each.old == step || each.key == step)) step = each.*into;
    section = section_below(section, step);
    converted.append(step).append(path.substr(end, 1));
    path.remove_prefix(std::min(end + 1, path.size()));
  }
  return converted;
}

void convert_keys(JsonValue& value, Section section, ErrorList& errors) {
  if (section == Section::other) return;
  if (section == Section::variants) {
    for (JsonMember& variant : value.members) convert_keys(variant.value, Section::top, errors);
    return;
  }
  if (is_pick(value)) {
    for (JsonValue& alternative : value.members.value_of("pick")->items) convert_keys(alternative, section, errors);
    return;
  }
  if (section == Section::paths && value.is(JsonValue::Kind::string)) value.text = migrated_path(value.text);
  for (JsonValue& item : value.items) convert_keys(item, section_below(section, ""), errors);
  std::map<std::string, std::string> written;
  for (JsonMember& member : std::exchange(value.members, {})) {
    Section below = section == Section::sweep ? Section::top : section;
    const auto [first, is_new] = written.emplace(converted_path(member.key, below), member.key);
    if (!is_new) {
      errors.add_once(member.error(fmt::format(R"("{}" and "{}" are two spellings of one key: remove one)",
                                               quotable(first->second), quotable(member.key))));
      continue;
    }
    member.key = first->first;
    if (section == Section::sweep)
      for (JsonValue& point : member.value.items) convert_keys(point, below, errors);
    else
      convert_keys(member.value, below, errors);
    value.members.push_back(std::move(member));
  }
}

void restore_old_spelling(JsonValue& value) {
  for (JsonValue& item : value.items) restore_old_spelling(item);
  for (JsonMember& member : value.members) {
    member.key = std::string(old_spelling(member.key));
    if (sim::has_word("check faults pick steps", member.key)) restore_old_spelling(member.value);
  }
}

/// The options that a kind of system no longer has, separated by spaces.
std::string_view removed_options(std::string_view kind) {
  if (kind == "programs") return "addressing model";
  if (kind == "raft-lock" || kind == "session-lock") return "catch_up_rounds drift_bound reads sessions_max voters_min";
  return "";
}

}  // namespace

JsonValue migrated(JsonValue scenario, ErrorList& errors) {
  convert_keys(scenario, Section::top, errors);
  return scenario;
}

JsonMember migrated(JsonMember member, ErrorList& errors) {
  Section section = Section::top;
  member.key = converted_path(member.key, section);
  convert_keys(member.value, section, errors);
  return member;
}

std::string migrated_path(std::string_view path) {
  Section section = Section::top;
  return converted_path(path, section);
}

std::string old_path(std::string_view path) {
  Section section = Section::top;
  return converted_path(path, section, &Spelling::old);
}

std::string migrated_label(std::string_view label) {
  std::string converted;
  for (std::size_t end = label.find('='); end != std::string_view::npos; end = label.find('=')) {
    const std::size_t path = label.find_last_of(" [", end) + 1;
    converted.append(label.substr(0, path)).append(migrated_path(label.substr(path, end - path))).append("=");
    label.remove_prefix(end + 1);
  }
  return converted.append(label);
}

std::vector<JsonMember> drop_removed_settings(JsonValue& scenario) {
  if (JsonValue* const draw = scenario.members.value_of("draw")) draw->members.erase("window");
  JsonValue* const system = scenario.members.value_of("system");
  const JsonValue* const kind = system == nullptr ? nullptr : system->find("kind");
  if (kind == nullptr) return {};
  const std::string_view options = removed_options(kind->text);
  const bool had_effect = kind->text == "programs";
  std::vector<JsonMember> ignored;
  const auto drop_from = [&](JsonValue& object) {
    for (const std::string_view option : sim::words_in(options)) {
      if (const JsonMember* const member = object.members.find(option); member != nullptr && !had_effect)
        ignored.push_back(*member);
      object.members.erase(option);
    }
  };
  drop_from(*system);
  if (JsonValue* const per_node = scenario.members.value_of("per_node"))
    for (JsonMember& nodes : per_node->members) drop_from(nodes.value);
  return ignored;
}

std::string_view old_spelling(std::string_view key) {
  const auto* const found = std::ranges::find(key_spellings, key, &Spelling::key);
  return found == key_spellings.end() ? key : found->old;
}

std::string hashed_text(JsonValue value) {
  restore_old_spelling(value);
  return canonical_text(value);
}

}  // namespace orrery::scenario
