// Describes faults for traces, reports and diagrams.
#pragma once

#include "sim/faults/fault_instance.hpp"

namespace orrery::sim {

/// Reports the start or the end of a fault to the world's observer, if it has one.
void report_fault(World& world, const Plan& plan, const FaultInstance& instance, bool start);

}  // namespace orrery::sim
