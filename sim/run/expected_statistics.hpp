// The statistics of finished runs by their names, and what a scenario's `expect.stats` makes of them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/measure/limits.hpp"
#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"

namespace orrery::sim {

/// A number that each run has once is one sample.
[[nodiscard]] Pool pool_of(std::span<const RunResult* const> runs, const StatisticName& name);
/// What one run contributes to a limit.
[[nodiscard]] Pool pool_for_limit(const RunResult& run, const Expectation::Statistic& limit);
/// Whether the runs that are added up with this plan's run are those that the limit is about.
[[nodiscard]] bool can_check_limit(const Plan& plan, const Expectation::Statistic& limit);

/// An unchecked limit is not a missed expectation, but a doubt.
[[nodiscard]] ExpectationReport report_of_limit(const Expectation::Statistic& limit, const LimitCheck& check);
/// The limits that one run must meet by itself. Those are all of them if it is the scenario's only run.
[[nodiscard]] std::vector<ExpectationReport> judge_statistics_of_run(const Plan& plan, const RunResult& run);

/// A figure and what it is in: nanoseconds, or millionths of a number.
struct Figure {
  std::int64_t value = 0;
  Unit unit = Unit::count;
};
/// One figure over all runs, not rounded, also of what is one number a run; nothing: no run has measured it. REQUIRES:
/// name.summary.
[[nodiscard]] std::optional<Figure> figure_over_runs(std::span<const RunResult* const> runs, const StatisticName& name);

/// The figures of every measurement over all runs: `web.latency.max_ns`, `web.retries.mean`.
[[nodiscard]] std::map<std::string, Figure> figures_over_runs(std::span<const RunResult* const> runs);

}  // namespace orrery::sim
