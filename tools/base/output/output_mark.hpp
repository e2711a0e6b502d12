// The marks by which Orrery recognizes its own files in formats that other programs write too. A writer puts its mark
// where readers of the format ignore it.
#pragma once

#include <string_view>

namespace orrery::tools {

/// For a comment, or a field of free text.
inline constexpr std::string_view output_mark = "Written by Orrery";
/// For the reserved bytes of a binary header.
inline constexpr std::string_view short_output_mark = "Orry";

}  // namespace orrery::tools
