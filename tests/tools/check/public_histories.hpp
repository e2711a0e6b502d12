// Locates the histories that other projects publish. They are not in the repository; tests/README.md lists them.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <string_view>

namespace orrery::tools {

inline constexpr const char* public_histories_variable = "ORRERY_HISTORIES";

/// The path of one collection. Call it after NEEDS(need::variable(public_histories_variable)).
[[nodiscard]] inline std::filesystem::path public_histories(std::string_view collection) {
  const char* const directory = std::getenv(public_histories_variable);
  return std::filesystem::path(directory != nullptr ? directory : "") / collection;
}

}  // namespace orrery::tools
