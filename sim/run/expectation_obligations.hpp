// The obligations that follow from "expect" and from statistics: that limits had samples, and that some seed showed
// what a campaign expects.
#pragma once

#include "sim/run/run_review.hpp"

namespace orrery::sim {

void list_expectation_obligations(RunReview& run);

}  // namespace orrery::sim
