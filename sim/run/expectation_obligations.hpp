// The obligations that follow from "expect" and from statistics: that limits had samples, and that some seed showed
// what a campaign expects.
#pragma once

#include "sim/run/obligation_collector.hpp"

namespace orrery::sim {

void list_expectation_obligations(ObligationCollector& run);

}  // namespace orrery::sim
