// Connects unmodified binaries to the specifications of algorithms/spec, and to a scenario's conditions on fields.
#pragma once

#include <string_view>
#include <vector>

#include "algorithms/spec/specifications.hpp"
#include "sim/plan/plan.hpp"
#include "tools/intercept/checks/run_notes.hpp"

namespace orrery::programs {

/// With checkers that can tell a program's messages from its kernel's ACKs and retransmissions.
[[nodiscard]] std::vector<spec::RecordKind> printed_record_kinds();

/// A misspelled field makes every comparison false. So each field that a condition of the plan reads is an obligation,
/// which a program meets by printing it.
void review_fields(sim::Plan plan, RunNotes& notes);

/// Makes an invariant an obligation although "check" does not name it, unless "check" excludes it. `why_not` applies if
/// it was never evaluated.
void require_evaluation(const sim::World& world, std::string_view property, std::string_view why_not,
                        std::string_view remedy, sim::ObligationWriter list);

/// A template offers faults for everything that programs may have, each with a `chance`. Waives those that wait for
/// what these programs do not show: a role, a change of state, a system call or a kind of traffic.
void waive_inapplicable_faults(const sim::World& world, RunNotes& notes);

}  // namespace orrery::programs
