// An assertion that a program prints is a property of its own, named `assert: ` and the program's name for it. The
// prefix keeps such names, which can be any text, apart from those of the system and of the scenario.
#pragma once

#include <string_view>

namespace orrery {

inline constexpr std::string_view assertion_prefix = "assert: ";
/// A system that has this option understands assertions. It maps the names that are known before a run to their kinds.
inline constexpr std::string_view assertions_option = "assertions";

[[nodiscard]] constexpr bool is_assertion(std::string_view property) { return property.starts_with(assertion_prefix); }

}  // namespace orrery
