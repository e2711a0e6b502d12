// The parts of collect_obligations(). Each adds the obligations of one topic to the list of a finished run.
#pragma once

#include "sim/run/obligation_collector.hpp"

namespace orrery::sim {

/// Each scripted operation has to succeed. One with an `expect` only has to begin, because that checks its outcome.
void list_script_obligations(ObligationCollector& run);
/// Clients have to be served again after the faults. Also corrects the result's properties: one that stands for a
/// service has held only if that has recovered. Call before list_property_obligations().
void list_service_obligations(ObligationCollector& run);
/// Properties have to be evaluated, come true or be reached. Sets ObligationCollector::stalled.
void list_property_obligations(ObligationCollector& run);
/// Raises a doubt if the run lacks a fault, a successful operation or a check, and lists each workload and each kind of
/// operation. REQUIRES: `run.result.remarks.evidence` is filled in.
void list_load_obligations(ObligationCollector& run);
/// Each fault has to fire and have an effect.
void list_fault_obligations(ObligationCollector& run);
/// Limits need samples, and some seed has to show what a campaign expects.
void list_expectation_obligations(ObligationCollector& run);
/// Makes a lasting outage the cause of the doubts that follow from it, so that reports open with it. Call it last.
void blame_outage(ObligationCollector& run);
/// In a run that does not work, adds the plan's unsuitable settings to the doubt that explains the trouble, or else to
/// the clues or the warnings. They change no verdict. REQUIRES: all obligations are listed.
void name_unsuitable_settings(ObligationCollector& run);

// list_property_obligations() calls the rest.

/// Raises a doubt if the run ended before a time limit could expire. Call it before list_liveness().
void list_open_deadlines(ObligationCollector& run);
/// A liveness property has to come true after the faults, within its time limit.
void list_liveness(ObligationCollector& run, const ClaimReport& claim, bool is_named);
/// A safety property that had no chance to fail was not checked, however often it was evaluated. Lists it as unmet if
/// the run needs its Situation and lacks it. Returns whether it did.
bool list_missing_situation(ObligationCollector& run, const ClaimReport& claim, bool is_named);

}  // namespace orrery::sim
