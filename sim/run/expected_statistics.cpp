// Expected statistics: the samples of all runs, their figure, and the test of it.
#include "sim/run/expected_statistics.hpp"

#include <algorithm>
#include <limits>
#include <optional>

#include <fmt/format.h>

#include "sim/language/number_test.hpp"
#include "sim/language/text_values.hpp"
#include "sim/measure/intervals.hpp"
#include "sim/measure/statistic_names.hpp"

namespace orrery::sim {
namespace {

using Published = Expectation::Statistic::Published;

constexpr std::uint32_t usual_level = 950'000'000;  ///< of the interval that is told where none is asked for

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

}  // namespace

Pool pool_of(std::span<const RunResult* const> runs, const StatisticName& name) {
  Pool pool;
  for (const RunResult* run : runs) {
    const auto from = beginning(*run, name);
    if (!from) continue;
    if (const auto measured = run->measurements.find(name.base); measured != run->measurements.end()) {
      const std::vector<std::int64_t> samples = measured->second.samples(*from);
      pool.samples.insert(pool.samples.end(), samples.begin(), samples.end());
      if (measured->second.unit != Unit::count) pool.unit = measured->second.unit;
    } else if (const auto plain = plain_number(*run, name)) {
      pool.samples.push_back(*plain);
      if (is_time_statistic(name.base)) pool.unit = Unit::time;
    }
  }
  std::sort(pool.samples.begin(), pool.samples.end());
  return pool;
}

Pool unfinished_of(std::span<const RunResult* const> runs, const StatisticName& name) {
  const StatisticName unfinished{unfinished_name(name.base), name.summary, name.after};
  std::vector<const RunResult*> with_any;
  for (const RunResult* const run : runs)
    if (run->measurements.contains(unfinished.base)) with_any.push_back(run);
  return pool_of(with_any, unfinished);
}

namespace {

/// Whether a figure passes; a test that means nothing for it does not.
bool passes(std::int64_t figure, std::string_view test, std::int64_t unit) {
  const auto read = read_number_test(test, unit);
  return read && read->passes(figure);
}

/// |ours - published| <= within * published.
bool agrees(std::int64_t ours, std::int64_t published, std::uint32_t within) {
  const std::int64_t allowed = published / billion * within + published % billion * within / billion;
  return (ours < published ? published - ours : ours - published) <= allowed;
}

std::string share_text(std::uint32_t billionths) { return print_ratio({billionths}); }

/// The interval of a figure at this level; nothing: there is none for it, or too few samples.
std::optional<Interval> interval_of(const Pool& pool, Summary summary, std::uint32_t level) {
  const std::int64_t factor = factor_of(pool.unit);
  if (summary == Summary::mean) return mean_interval(pool.samples, level, factor);
  if (percent_of(summary) == 0) return std::nullopt;
  const auto interval = quantile_interval(pool.samples, percent_of(summary), level);
  return interval ? std::optional(Interval{interval->lo * factor, interval->hi * factor}) : std::nullopt;
}

void judge_published(const Pool& pool, Summary summary, const Expectation::Statistic& statistic, std::int64_t ours,
                     ExpectationReport& report) {
  const Published& published = *statistic.published;
  report.published = statistic.test;
  report.source = published.source;
  const Unit unit = unit_of(summary, pool.unit);
  const auto theirs = read_number_test(statistic.test, scale_of(unit));
  if (!theirs) {
    report.actual += unit == Unit::time ? ", which is a duration" : ", which is not a duration";
    return;
  }
  const auto interval = interval_of(pool, summary, published.ci.value_or(usual_level));
  if (interval)
    report.actual += fmt::format(", between {} and {} ({} samples)", text_of_figure(interval->lo, unit),
                                 text_of_figure(interval->hi, unit), pool.samples.size());
  else if (pool.samples.size() > 1 || published.ci)
    report.actual +=
        fmt::format(" of {} samples{}", pool.samples.size(), published.ci ? ", too few for a confidence interval" : "");
  if (!published.within && !published.ci) {
    report.ok = theirs->passes(ours);
    return;
  }
  report.ok = (!published.within || agrees(ours, theirs->first, *published.within)) &&
              (!published.ci || (interval && interval->lo <= theirs->first && theirs->first <= interval->hi));
}

std::string expected_text(const Expectation::Statistic& statistic) {
  if (!statistic.published) return statistic.test;
  std::string text = "published " + statistic.test;
  if (statistic.published->within) text += " within " + share_text(*statistic.published->within);
  if (statistic.published->ci)
    text += fmt::format(" in the {} confidence interval", share_text(*statistic.published->ci));
  return fmt::format("{} ({})", text, statistic.published->source);
}

std::optional<std::int64_t> longest_unfinished(std::span<const RunResult* const> runs, const StatisticName& name) {
  const Pool pool = unfinished_of(runs, name);
  return pool.samples.empty() ? std::nullopt : std::optional(pool.samples.back());
}

/// Nothing if the runs have no sample. REQUIRES: name.summary.
std::optional<ExpectationReport> judge_summary(const Expectation::Statistic& statistic, const StatisticName& name,
                                               std::span<const RunResult* const> runs) {
  const Pool pool = pool_of(runs, name);
  const auto figure = summarize(pool.samples, *name.summary, pool.unit);
  const auto limit = read_number_test(statistic.test);
  if (const auto longest = longest_unfinished(runs, name);
      name.summary == Summary::max && !statistic.published && limit && longest > limit->last && longest >= figure)
    return ExpectationReport{"stat " + statistic.name, statistic.test, "over " + text_of(Duration(*longest)), false};
  if (!figure) return std::nullopt;
  const Unit unit = unit_of(*name.summary, pool.unit);
  ExpectationReport report{"stat " + statistic.name, expected_text(statistic), text_of_figure(*figure, unit), false};
  if (statistic.published)
    judge_published(pool, *name.summary, statistic, *figure, report);
  else
    report.ok = passes(*figure, statistic.test, scale_of(unit));
  return report;
}

}  // namespace

bool needs_all_runs(const Expectation::Statistic& statistic) {
  using Limits = std::numeric_limits<std::int64_t>;
  const std::optional<Summary> summary = parse_statistic(statistic.name).summary;
  if (!summary) return false;
  std::optional<NumberTest> test = read_number_test(statistic.test);
  if (!test) test = read_number_test(statistic.test, count_unit);  // a fraction
  if (!test || test->but_those || statistic.published) return true;
  return !(summary == Summary::max && test->first == Limits::min()) &&
         !(summary == Summary::min && test->last == Limits::max());
}

std::optional<Figure> figure_over_runs(std::span<const RunResult* const> runs, const StatisticName& name) {
  const Pool pool = pool_of(runs, name);
  const auto figure = summarize(pool.samples, *name.summary, pool.unit);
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
      const auto figure = summarize(pool.samples, summary, pool.unit);
      if (!figure) continue;
      const std::string_view suffix = unit == Unit::time ? "_ns" : unit == Unit::share ? "_ppm" : "";
      figures[fmt::format("{}.{}{}", name, enum_names<Summary>[i], suffix)] = {*figure, unit};
    }
  }
  return figures;
}

std::vector<ExpectationReport> judge_statistics_of_run(const Plan& plan, const RunResult& run) {
  std::vector<ExpectationReport> reports;
  for (const Expectation::Statistic& statistic : plan.expect.statistics) {
    const StatisticName name = parse_statistic(statistic.name);
    if (name.summary) {
      const RunResult* const only = &run;
      if (!plan.is_only_run() && !needs_all_runs(statistic))  // else judge_statistics_over_runs() has it
        if (auto report = judge_summary(statistic, name, std::span(&only, 1))) reports.push_back(*std::move(report));
      continue;
    }
    ExpectationReport report{"stat " + statistic.name, expected_text(statistic), "not measured", false};
    if (const auto measured = run.measurements.find(name.base); measured != run.measurements.end()) {
      const auto from = beginning(run, name);
      if (const auto value = from ? measured->second.single(*from) : std::nullopt) {
        const std::int64_t figure = *value * factor_of(measured->second.unit);
        report.actual = text_of_figure(figure, measured->second.unit);
        report.ok = passes(figure, statistic.test, scale_of(measured->second.unit));
      }
    } else if (const auto value = plain_number(run, name)) {
      report.actual = fmt::format("{}", *value);
      report.ok = passes(*value, statistic.test, 1);
    }
    reports.push_back(std::move(report));
  }
  return reports;
}

std::vector<ExpectationReport> judge_statistics_over_runs(const Plan& plan, std::span<const RunResult* const> runs) {
  std::vector<ExpectationReport> reports;
  for (const Expectation::Statistic& statistic : plan.expect.statistics) {
    const StatisticName name = parse_statistic(statistic.name);
    if (!name.summary) continue;
    if (auto report = judge_summary(statistic, name, runs))
      reports.push_back(*std::move(report));
    else if (!pool_of(runs, name).samples.empty())  // no sample is a doubt
      reports.push_back({"stat " + statistic.name, expected_text(statistic), "not measured", false});
  }
  return reports;
}

}  // namespace orrery::sim
