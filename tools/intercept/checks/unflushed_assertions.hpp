// Finds failed assertions that are still in an output buffer, of whatever runtime or stage of a pipeline, by searching
// the memory of a node's processes. A string constant of a script can look the same, so a match is only worth a
// warning.
#pragma once

#include <set>
#include <string>

#include "sim/trace/json_value.hpp"
#include "tools/intercept/linux/scheduler/process_table.hpp"

namespace orrery::programs {

/// Whether the record is an assertion that fails a run.
[[nodiscard]] bool reports_failure(const trace::Json& record);

/// The names of the failed assertions that the processes hold as plain JSON. Only part of a large process is searched.
[[nodiscard]] std::set<std::string> failed_assertions_in_memory(const ProcessTable& processes);

}  // namespace orrery::programs
