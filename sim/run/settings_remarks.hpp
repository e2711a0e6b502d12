// Names a plan's unsuitable settings in the report of a run that does not work. They change no verdict.
#pragma once

#include "sim/run/obligation_collector.hpp"

namespace orrery::sim {

/// Adds them to the doubt that explains the trouble, or else to the clues or the warnings. REQUIRES: all obligations
/// are listed.
void name_unsuitable_settings(ObligationCollector& run);

}  // namespace orrery::sim
