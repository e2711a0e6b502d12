// Parses lists of names in common formats: one per line, separated by commas or semicolons, quoted, or as a
// JSON or YAML list.
#pragma once

#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "tools/base/console/console.hpp"

namespace orrery::tools {

/// Thrown for input that looks like a list but cannot be parsed. what() is meant to follow the input's name.
class NoList : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// The items of a JSON or YAML list. Returns nothing for other text, such as `[::1]:80`. Throws NoList.
[[nodiscard]] std::optional<std::vector<std::string>> items_in(std::string_view text);

/// The names in a list, with any separator. Skips surrounding spaces, blank lines and lines that start with #. Nothing
/// between two commas yields an empty name, which the caller should reject. Throws NoList for invalid JSON, or JSON
/// with anything but strings and numbers.
[[nodiscard]] std::vector<std::string> names_in(std::string_view text);

/// The list passed to an option, and its name in error messages.
struct GivenList {
  std::string name;  ///< `--nodes`, `--nodes @FILE`
  std::string text;
};
/// The text itself, or for `@FILE` what is in that file. Throws BadInput.
[[nodiscard]] GivenList given_list(Console& console, std::string_view option, const std::string& given);

/// The names of a list (names_in()). Throws BadInput.
[[nodiscard]] std::vector<std::string> names_of(const GivenList& list);

}  // namespace orrery::tools
