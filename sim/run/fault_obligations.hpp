// The obligations of a run's faults: that each fired and had an effect.
#pragma once

#include "sim/run/run_review.hpp"

namespace orrery::sim {

void list_fault_obligations(RunReview& run);

}  // namespace orrery::sim
