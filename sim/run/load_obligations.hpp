// The obligations of a run's load: the evidence for a pass, and that workloads and scripts were served.
#pragma once

#include "sim/run/obligation_collector.hpp"

namespace orrery::sim {

/// A scripted operation may be meant to fail, so it only has to begin.
void list_script_obligations(ObligationCollector& run);
/// REQUIRES: the remarks have the evidence.
void list_load_obligations(ObligationCollector& run);

}  // namespace orrery::sim
