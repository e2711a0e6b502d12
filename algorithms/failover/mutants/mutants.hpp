// The mutants of failover: mistakes that failover software makes, each behind one small switch.
#pragma once

#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery::failover {

[[nodiscard]] std::vector<MutantSpec> mutant_specs();

}  // namespace orrery::failover
