// Lists what a minimized scenario does, for the report of a fuzzing campaign.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::tools {

/// Returns a line for each fault, scripted operation and step of a saved failure, such as `at 2s, crash n1, for 1s`.
/// A long list is cut short. Returns nothing if the file cannot be read.
[[nodiscard]] std::vector<std::string> saved_steps(const std::filesystem::path& file);

/// Returns the key events that a minimized scenario lists in its `origin`; nothing if it lists none.
[[nodiscard]] std::vector<std::string> saved_key_events(std::string_view scenario_text);

}  // namespace orrery::tools
