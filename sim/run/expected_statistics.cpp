// Finds each statistic among the measurements and counters of a run.
#include "sim/run/expected_statistics.hpp"

#include <fmt/format.h>

#include "sim/measure/statistic_names.hpp"

namespace orrery::sim {
namespace {

/// From when on a run is looked at; nothing: the fault that was named never started.
std::optional<Duration> beginning(const RunResult& run, const StatisticName& name) {
  if (name.after.empty()) return Duration(0);
  for (const FaultReport& fault : run.faults)
    if (fault.id == name.after) return fault.started;
  return std::nullopt;
}

/// A number that is only counted; of what came after a fault: what has been added since.
std::optional<std::int64_t> plain_number(const RunResult& run, const StatisticName& name) {
  const auto now = run.statistics.find(name.base);
  if (now == run.statistics.end() && !counts_from_zero(name.base)) return std::nullopt;
  const std::int64_t value = now == run.statistics.end() ? 0 : now->second;
  if (name.after.empty()) return value;
  for (const FaultReport& fault : run.faults)
    if (fault.id == name.after)
      if (const auto then = fault.counted_before.find(name.base); then != fault.counted_before.end())
        return value - then->second;
  return std::nullopt;
}

/// With `wants_total`, counts by node are one sample.
Pool pool_of_run(const RunResult& run, const StatisticName& name, bool wants_total) {
  const auto from = beginning(run, name);
  if (!from) return {};
  if (const auto found = run.measurements.find(name.base); found != run.measurements.end()) {
    const Measurement& measured = found->second;
    return wants_total && measured.kind == Measurement::Kind::counts ? pool_of(measured.total(*from), measured.unit)
                                                                     : pool_of(measured, *from);
  }
  const auto plain = plain_number(run, name);
  return plain ? pool_of(*plain, is_time_statistic(name.base) ? Unit::time : Unit::count) : Pool();
}

}  // namespace

Pool pool_of(std::span<const RunResult* const> runs, const StatisticName& name) {
  Pool pool;
  for (const RunResult* run : runs) pool.join(pool_of_run(*run, name, false));
  return pool;
}

Pool pool_for_limit(const RunResult& run, const Expectation::Statistic& limit) {
  const StatisticName name = parse_statistic(limit.name);
  Pool pool = pool_of_run(run, name, !name.summary);
  if (const auto figure = pool.figure(name.summary.value_or(Summary::max))) {
    pool.highest = {*figure, run.seed};
    pool.lowest = {-*figure, run.seed};
    pool.most_open.seed = run.seed;
  }
  return pool;
}

bool can_check_limit(const Plan& plan, const Expectation::Statistic& limit) {
  if (plan.batch == Batch::excerpt) return !needs_all_runs(limit);
  return !plan.is_fuzzed() || !depends_on_run_count(limit) || plan.runs == 1;
}

ExpectationReport report_of_limit(const Expectation::Statistic& limit, const LimitCheck& check) {
  ExpectationReport report{"stat " + limit.name, expected_text(limit), check.actual, check.state != LimitState::missed};
  if (limit.published) {
    report.published = limit.test;
    report.source = limit.published->source;
  }
  return report;
}

std::vector<ExpectationReport> judge_statistics_of_run(const Plan& plan, const RunResult& run) {
  std::vector<ExpectationReport> reports;
  for (const Expectation::Statistic& limit : plan.expect.statistics) {
    const bool counts_one_run = plan.is_fuzzed() && plan.runs == 1 && depends_on_run_count(limit);
    if (!plan.is_only_run() && needs_all_runs(limit) && !counts_one_run) continue;
    const Pool pool = pool_for_limit(run, limit);
    LimitCheck check = check_limit(limit, pool);
    if (pool.runs == 0 && !parse_statistic(limit.name).summary) check.state = LimitState::missed;
    if (pool.runs > 0 || check.state != LimitState::unchecked) reports.push_back(report_of_limit(limit, check));
  }
  return reports;
}

std::optional<Figure> figure_over_runs(std::span<const RunResult* const> runs, const StatisticName& name) {
  const Pool pool = pool_of(runs, name);
  const auto figure = pool.figure(*name.summary);
  if (!figure) return std::nullopt;
  return Figure{*figure, unit_of(*name.summary, pool.unit)};
}

std::map<std::string, Figure> figures_over_runs(std::span<const RunResult* const> runs) {
  std::map<std::string, Figure> figures;
  if (runs.empty()) return figures;
  for (const auto& [name, measurement] : runs.front()->measurements) {
    const Pool pool = pool_of(runs, {name, std::nullopt, ""});
    for (std::size_t i = 0; i < enum_names<Summary>.size(); ++i) {
      const auto summary = static_cast<Summary>(i);
      if (summary == Summary::p99_over_p50) continue;
      const Unit unit = unit_of(summary, pool.unit);
      const auto figure = pool.figure(summary);
      if (!figure) continue;
      const std::string_view suffix = unit == Unit::time ? "_ns" : unit == Unit::share ? "_ppm" : "";
      figures[fmt::format("{}.{}{}", name, enum_names<Summary>[i], suffix)] = {*figure, unit};
    }
  }
  return figures;
}

}  // namespace orrery::sim
