// Parses JSON from outside this process, with a limit on nesting. The JSON library accepts any depth, and copying or
// printing a deeply nested value would overflow the stack. Each use of the library's own `parse` takes seconds to
// compile, so call these functions instead.
#pragma once

#include <cstddef>
#include <string_view>

#include <nlohmann/json_fwd.hpp>

namespace orrery::scenario {

/// The maximum nesting depth; no valid input needs more.
inline constexpr std::size_t json_depth_max = 1000;

/// Parses the whole text, keeping the order of members. Returns a discarded value if the text is not JSON or is nested
/// deeper than json_depth_max levels; why_no_json() gives the reason. O(size).
[[nodiscard]] nlohmann::ordered_json guarded_json(std::string_view text);

/// For text that Orrery wrote or has checked. Throws nlohmann::json::parse_error.
[[nodiscard]] nlohmann::ordered_json parse_json(std::string_view text);

/// Whether brackets outside strings are nested deeper than json_depth_max. O(size).
[[nodiscard]] bool is_nested_too_deep(std::string_view text);

}  // namespace orrery::scenario
