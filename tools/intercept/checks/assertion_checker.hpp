// Makes a property of each name that programs use in assertions, across all nodes and restarts.
#pragma once

#include <memory>

#include "algorithms/process/claim.hpp"
#include "tools/intercept/checks/run_notes.hpp"

namespace orrery::programs {

/// The checker for `programs.assertions` and the properties `assert: NAME`. `notes` must outlive it. Throws OptionError
/// for a wrong kind in `known`, which maps names to kinds.
[[nodiscard]] std::unique_ptr<Judge> make_assertion_checker(const Texts& known, RunNotes& notes);

}  // namespace orrery::programs
