// Known ways to get a placement wrong, as the testbed switches them on.
#pragma once

#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery::placement {

[[nodiscard]] std::vector<MutantSpec> mutant_specs();

}  // namespace orrery::placement
