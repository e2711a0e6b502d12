// Keeps the values of a scenario's variables out of the packets in traces, captures and diagrams.
#pragma once

#include "algorithms/process/showing.hpp"

namespace orrery::programs {

/// See Showing::redaction. A packet keeps its length, so that its stream can still be decoded.
[[nodiscard]] Redaction packet_redaction(const SystemSetup& setup);

}  // namespace orrery::programs
