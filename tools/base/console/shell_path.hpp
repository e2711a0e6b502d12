// A path as an operand of a command that is printed or written to a script.
#pragma once

#include <string>
#include <string_view>

#include "tools/base/console/text.hpp"

namespace orrery::tools {

/// As shell_word(), but no program takes the result for an option. `sh` has options that begin with +.
[[nodiscard]] inline std::string shell_path(std::string_view path) {
  return shell_word(std::string(path.starts_with('-') || path.starts_with('+') ? "./" : "").append(path));
}

/// The same for `FILE#variant`, where the file `-` is standard input.
[[nodiscard]] inline std::string shell_target(std::string_view target) {
  return target == "-" || target.starts_with("-#") ? shell_word(target) : shell_path(target);
}

}  // namespace orrery::tools
