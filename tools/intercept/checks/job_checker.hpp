// Checks that jobs and test commands succeed. That they end in time is the coordinator's part.
#pragma once

#include <memory>

#include "algorithms/process/claim.hpp"
#include "tools/intercept/checks/run_notes.hpp"

namespace orrery::programs {

/// The checker for `programs.jobs_pass` and `programs.jobs_finish`. `notes` must outlive it.
[[nodiscard]] std::unique_ptr<Judge> make_job_checker(RunNotes& notes);

}  // namespace orrery::programs
