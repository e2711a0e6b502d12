// The obligations of liveness properties: each has to come true after the faults, within its time limit.
#pragma once

#include "sim/run/obligation_collector.hpp"

namespace orrery::sim {

/// Raises a doubt if the run ended before a time limit could expire. Call it before list_liveness().
void list_open_deadlines(ObligationCollector& run);
void list_liveness(ObligationCollector& run, const ClaimReport& claim, bool is_named);
/// Makes a lasting outage the cause of the doubts that follow from it, so that reports open with it. Call it last.
void blame_outage(ObligationCollector& run);

}  // namespace orrery::sim
