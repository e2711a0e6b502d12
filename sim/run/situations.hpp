// A safety property that had no chance to fail was not checked, however often it was evaluated. See Situation.
#pragma once

#include "sim/run/obligation_collector.hpp"

namespace orrery::sim {

/// Lists the property as unmet if the run needs its situation and lacks it. Returns whether it did.
bool list_missing_situation(ObligationCollector& run, const ClaimReport& claim, bool is_named);

}  // namespace orrery::sim
