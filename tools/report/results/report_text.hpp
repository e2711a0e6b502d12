// The report of `orrery run` for people: a few aligned lines for each result.
#pragma once

#include <span>
#include <string_view>

#include "tools/base/console/console.hpp"
#include "tools/report/results/report_json.hpp"

namespace orrery::tools {

/// A warning that the summary of a campaign has too.
inline constexpr std::string_view idle_pct_warning =
    R"(pct reordered no events; in a run without faults it needs "budget": "none")";

/// Writes one result: the verdict and its reason, then violations, main measurements, doubts, missed expectations and
/// key events. Verbosity above 0 adds the digest, the tally, and every fault, property, expectation and statistic.
/// Verbosity below 0 omits a result that has passed.
void write_result(Console& console, const ShownRuns& result);

/// Writes the results of one file. Several begin with the table of their measurements, and a sweep point has no
/// paragraph of its own unless there is more to say.
void write_results(Console& console, std::span<const ShownRuns> results);

/// Writes the skipped scenarios and the count of several results. If any has failed, the last line is the command that
/// reproduces the first.
void write_summary(Console& console, std::span<const ShownRuns> results, const campaign::Report& skipped);

}  // namespace orrery::tools
