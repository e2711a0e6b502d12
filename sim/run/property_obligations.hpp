// The obligations of a run's properties: that they were evaluated, came true or were reached.
#pragma once

#include "sim/run/run_review.hpp"

namespace orrery::sim {

/// Sets RunReview::stalled.
void list_property_obligations(RunReview& run);

}  // namespace orrery::sim
