// Connects unmodified binaries to the specifications of algorithms/spec, and to a scenario's conditions on fields.
#pragma once

#include <vector>

#include "algorithms/spec/specifications.hpp"
#include "sim/plan/plan.hpp"
#include "tools/intercept/checks/run_notes.hpp"

namespace orrery::programs {

/// With checkers that can tell a program's messages from its kernel's ACKs and retransmissions.
[[nodiscard]] std::vector<spec::RecordKind> printed_record_kinds();

/// A misspelled field makes every comparison false. Raises a doubt for each field that a condition of the plan reads,
/// but no program has printed.
void review_fields(sim::Plan plan, RunNotes& notes);

}  // namespace orrery::programs
