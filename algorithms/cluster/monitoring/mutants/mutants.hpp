// The mutants of monitoring: mistakes that monitors make, each behind one small switch.
#pragma once

#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery::monitoring {

[[nodiscard]] std::vector<MutantSpec> mutant_specs();

}  // namespace orrery::monitoring
