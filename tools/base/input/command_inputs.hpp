// The files that the current command has read as its inputs, so that none of them is accepted as a destination.
#pragma once

#include <filesystem>

namespace orrery::tools {

void note_command_input(const std::filesystem::path& file);
/// Whether the path leads to one of them, also through symbolic links.
[[nodiscard]] bool is_command_input(const std::filesystem::path& path);
void forget_command_inputs();

}  // namespace orrery::tools
