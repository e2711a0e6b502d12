// Identifies the code that this process runs. The build name distinguishes only commits: fixing something and
// rebuilding without a commit gives a different program with the same name.
#pragma once

#include <string>

namespace orrery::campaign {

/// 16 hexadecimal digits derived from the executable and its libraries. It differs between builds and is constant for
/// the life of the process.
[[nodiscard]] const std::string& program_digest();

}  // namespace orrery::campaign
