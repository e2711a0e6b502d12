// The files that Antithesis' SDKs expect to find. They are in memory, where disk faults do not reach them, and the
// simulator takes what is written to the output file straight from the program.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::programs {

/// Both are relative to /run, or to Places::scratch() for a node without mounts of its own.
inline constexpr std::string_view sdk_library_file = "/.antithesis/libvoidstar.so";
inline constexpr std::string_view sdk_output_file = "/.antithesis/output/sdk.jsonl";

/// Creates them below `parent`. Returns the environment variables that name them.
[[nodiscard]] std::vector<std::string> create_sdk_files(const std::string& parent);

}  // namespace orrery::programs
