// Finds servers that the faults have damaged for good, from their logs. Errors are normal during faults and for a while
// after them, so a kind of error line counts only if it is new since the first fault, and keeps being logged long after
// the last.
#pragma once

#include <memory>

#include "algorithms/process/claim.hpp"
#include "tools/intercept/checks/run_notes.hpp"
#include "tools/intercept/jobs/coordinator.hpp"

namespace orrery::programs {

/// The checker for `programs.no_new_errors`. All arguments must outlive it. Throws OptionError.
[[nodiscard]] std::unique_ptr<Judge> make_error_checker(const Config& config, const Coordinator& coordinator,
                                                        RunNotes& notes);

}  // namespace orrery::programs
