// The report of `orrery run` for machines. Within a result everything but `timing` is the same on every machine.
#pragma once

#include <span>

#include "sim/trace/json_value.hpp"
#include "tools/report/results/shown_runs.hpp"

namespace orrery::tools {

using trace::Json;

/// `interrupted`: the results are of what was done until then.
[[nodiscard]] Json run_report(std::span<const ShownRuns> results, bool interrupted = false,
                              const campaign::Report& skipped = {});

}  // namespace orrery::tools
