// Reports whether clients were served again after the faults.
#pragma once

#include "sim/run/obligation_collector.hpp"

namespace orrery::sim {

/// Also corrects the result's properties: one that stands for a service has held only if that has recovered. Call
/// before list_property_obligations().
void list_service_obligations(ObligationCollector& run);

}  // namespace orrery::sim
