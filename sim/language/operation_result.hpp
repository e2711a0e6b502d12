// What an operation returned, as a value in conditions: `op read == 1`, `op read != nil`, `op a2 > op a1`. It has a
// value once the operation has ended ok. Among expressions it is the path `op(read)`, as a statistic is a path.
#pragma once

#include <string_view>

#include "sim/language/condition.hpp"

namespace orrery::sim {

/// What a read returns that finds nothing.
inline constexpr std::string_view nil = "nil";

/// The result of the operation with this id.
[[nodiscard]] Path result_of(Name id);

/// The id of the operation whose result this is. Null: it is another value.
[[nodiscard]] const Name* operation_of(const Path& path);
[[nodiscard]] const Name* operation_of(const Expression& expression);

/// A result in the words of conditions: what systems call `none` is nil.
[[nodiscard]] constexpr std::string_view result_word(std::string_view result) {
  return result == "none" ? nil : result;
}

}  // namespace orrery::sim
