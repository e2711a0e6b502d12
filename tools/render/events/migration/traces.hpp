// Converts the traces of releases from before systems declared the meaning of their records.
#pragma once

#include "tools/render/events/records.hpp"

namespace orrery::diagrams {

/// Fills in refusals, significance and the keys of operations, unless the header says that they are declared.
void migrate_trace(TraceFile& trace);

}  // namespace orrery::diagrams
