// Which of a swarm's optional faults a seed has. With independent chances, nearly every seed has many faults, of which
// a later one repairs what an earlier one broke, and a few seeds miss the rare ones. So some seeds have one fault and a
// long recovery, and the slow seeds of unmodified binaries share out the faults.
//
// Only runs that the scenario allows anyway are made more likely. The document is changed, so the result is an ordinary
// scenario that can be saved and minimized.
#pragma once

#include <cstdint>

#include "algorithms/process/system.hpp"
#include "sim/scenario/json_document.hpp"

namespace orrery::scenario {

/// Changes only entries with a "chance" below 1. Invalid values are left for the binder to report. REQUIRES: the picks
/// are resolved, and the run is not shortened yet.
void shape_seed(JsonValue& root, const System& system, std::uint64_t seed);

}  // namespace orrery::scenario
