// Accessors for the values of a Compose file, most of which can be written in several forms.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/json_document.hpp"

namespace orrery::tools {

/// A string, number or Boolean as text. Throws BadScenario, mentioning `expected`, for anything else.
[[nodiscard]] std::string scalar_of(const scenario::JsonValue& value, std::string_view expected);

/// Like scalar_of(), for an object's member; empty if it is missing.
[[nodiscard]] std::string scalar_in(const scenario::JsonValue& object, std::string_view key, std::string_view expected);

/// The items of a list, or the value itself if it is not a list; empty if there is no value.
[[nodiscard]] std::vector<const scenario::JsonValue*> each_of(const scenario::JsonValue* value);

/// Throws BadScenario unless the text is a number from `least` to `most`.
[[nodiscard]] std::uint32_t number_of(const scenario::JsonValue& where, std::string_view text, std::uint32_t least,
                                      std::uint32_t most);

/// Like scalar_of(), for each item of an object's member.
[[nodiscard]] std::vector<std::string> scalars_in(const scenario::JsonValue& object, std::string_view key,
                                                  std::string_view expected);

/// Empty if the member is missing. Throws BadScenario unless it is one of `choices`, which are separated by spaces.
[[nodiscard]] std::string choice_in(const scenario::JsonValue& object, std::string_view key, std::string_view choices);

/// Throws BadScenario for a member that is not a Boolean.
[[nodiscard]] bool boolean_in(const scenario::JsonValue& object, std::string_view key, bool if_missing = false);

/// The members of an object's member; none if it is missing.
[[nodiscard]] const scenario::JsonMembers& members_in(const scenario::JsonValue& object, std::string_view key);

/// Converts a duration such as `1m30s` to the syntax of scenarios. Throws BadScenario.
[[nodiscard]] std::string scenario_duration(const scenario::JsonValue& value);

/// Looks up a "service", "secret" or "config" in a file. Throws BadScenario, at `reference`, if there is none.
[[nodiscard]] const scenario::JsonMember& definition_of(const scenario::JsonValue& file, std::string_view kind,
                                                        const std::string& name, const scenario::JsonValue& reference);

/// Throws BadScenario unless the value is null, or a mapping with only `keys` (separated by spaces) and `x-` keys.
void check_mapping(const scenario::JsonValue& value, std::string_view what, std::string_view keys);

}  // namespace orrery::tools
