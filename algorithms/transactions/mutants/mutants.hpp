// The seeded bugs of the system "transactions". Their switches are in protocol/options.hpp.
#pragma once

#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery::transactions {

[[nodiscard]] std::vector<MutantSpec> mutant_specs();

}  // namespace orrery::transactions
