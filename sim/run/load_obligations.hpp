// The obligations of a run's clients: that scripted operations and workloads succeeded, and did so beside a fault.
#pragma once

#include "sim/run/obligation_collector.hpp"

namespace orrery::sim {

/// Each scripted operation has to succeed. One with an `expect` only has to begin, because that checks its outcome.
void list_script_obligations(ObligationCollector& run);
/// Raises a doubt if the run lacks a fault, a successful operation or a check, and lists each workload and each kind of
/// operation. REQUIRES: `run.result.remarks.evidence` is filled in.
void list_load_obligations(ObligationCollector& run);

}  // namespace orrery::sim
