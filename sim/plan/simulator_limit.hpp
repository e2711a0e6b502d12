// Ends a run that the simulator cannot continue, although the code under test may be correct. Its outcome is `hang`.
// Like the other failures of handlers, it is recognized by its text, which is all that crosses a process boundary.
#pragma once

#include <string>
#include <string_view>

#include "algorithms/process/ensure.hpp"

namespace orrery::sim {

inline constexpr std::string_view simulator_limit = "a limit of Orrery";

[[noreturn]] inline void throw_simulator_limit(const std::string& reason) {
  throw EnsureFailure(std::string(simulator_limit) + ": " + reason);
}

[[nodiscard]] inline bool is_simulator_limit(std::string_view failure) {
  return failure.starts_with(EnsureFailure::sentence_prefix) &&
         failure.substr(EnsureFailure::sentence_prefix.size()).starts_with(simulator_limit);
}

}  // namespace orrery::sim
