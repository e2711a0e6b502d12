// Known ways to get SWIM wrong, as the testbed switches them on.
#pragma once

#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery::membership {

[[nodiscard]] std::vector<MutantSpec> swim_mutant_specs();

}  // namespace orrery::membership
