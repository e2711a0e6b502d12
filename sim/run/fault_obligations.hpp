// The obligations of a run's faults: that each fired and had an effect.
#pragma once

#include "sim/run/obligation_collector.hpp"

namespace orrery::sim {

void list_fault_obligations(ObligationCollector& run);

}  // namespace orrery::sim
