// Keeps the values of a scenario's variables out of the packets in traces, captures and diagrams.
#pragma once

#include "algorithms/process/showing.hpp"
#include "algorithms/process/system.hpp"
#include "tools/base/input/scenario_variables.hpp"

namespace orrery::programs {

/// Empty unless `system` is that of unmodified binaries. Throws BadText.
[[nodiscard]] tools::ScenarioVariables variables_of_run(const System& system, const SystemSetup& setup);

/// See Showing::redaction. A packet keeps its length, so that its stream can still be decoded.
[[nodiscard]] Redaction packet_redaction(const SystemSetup& setup);

}  // namespace orrery::programs
