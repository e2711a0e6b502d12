// Guesses whether a file holds a secret, so that `orrery pack` can leave it out. It can miss one.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "tools/base/input/scenario_variables.hpp"

namespace orrery::tools {

/// Why it looks like one, such as "it contains a private key"; empty if it does not. `text`: its content, or the
/// beginning of a binary file.
[[nodiscard]] std::string sign_of_secret(const std::filesystem::path& path, std::string_view text,
                                         const ScenarioVariables& variables);

}  // namespace orrery::tools
