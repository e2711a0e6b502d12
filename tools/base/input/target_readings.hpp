// The ways to read `FILE#variant`. Both names may contain a #, so only the files that exist can tell them apart.
#pragma once

#include <string>
#include <vector>

#include "tools/base/input/targets.hpp"

namespace orrery::tools {

/// The argument as a file, and then split at each #, from the last to the first.
[[nodiscard]] inline std::vector<Target> readings_of(const std::string& argument) {
  std::vector<Target> readings{{argument, {}}};
  for (std::size_t mark = argument.size(); mark-- > 0;)
    if (argument[mark] == '#') readings.push_back({argument.substr(0, mark), argument.substr(mark + 1)});
  return readings;
}

}  // namespace orrery::tools
