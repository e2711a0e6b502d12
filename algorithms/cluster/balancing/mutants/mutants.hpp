// The mutants of load balancing: mistakes that balancers make, each behind one small switch.
#pragma once

#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery::balancing {

[[nodiscard]] std::vector<MutantSpec> mutant_specs();

}  // namespace orrery::balancing
