// Looks up what a system declares about a fact (FactMeaning), and fills in its summary sentence.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "algorithms/process/message.hpp"
#include "algorithms/process/system.hpp"
#include "sim/trace/json_text.hpp"

namespace orrery::trace {

/// As FactSpec::meaning describes it, including the default for a system that declares none.
[[nodiscard]] FactMeaning meaning_of(const System& system, const Message& fact);

/// The value of a field as a sentence has it: nodes by name, text without quotes, enumerators with spaces, and lists
/// with commas. `path` is a field's name, or several joined by dots. Nullopt if there is no such field.
/// REQUIRES: the message is not empty.
[[nodiscard]] std::optional<std::string> field_in_words(const Message& message, std::string_view path,
                                                        const JsonTextVisitor::NameOf& name_of);

/// Replaces `{@}` with the name of the reporter, and `{path}` with that field of the fact. Other braces stay, so that a
/// misspelled name is visible.
[[nodiscard]] std::string fact_summary(std::string_view pattern, const Message& fact, NodeId reporter,
                                       const JsonTextVisitor::NameOf& name_of);

}  // namespace orrery::trace
