// The obligations of a run's properties: that they were evaluated, came true or were reached.
#pragma once

#include "sim/run/obligation_collector.hpp"

namespace orrery::sim {

/// Sets ObligationCollector::stalled.
void list_property_obligations(ObligationCollector& run);

}  // namespace orrery::sim
