// The seeded bugs of the system "heartbeats". Their switches are in protocol/heartbeat_options.hpp.
#pragma once

#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery::membership {

[[nodiscard]] std::vector<MutantSpec> heartbeat_mutant_specs();

}  // namespace orrery::membership
