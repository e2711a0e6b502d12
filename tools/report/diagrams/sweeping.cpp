// Figures are taken from the runs themselves, not from the report, which rounds.
#include "tools/report/diagrams/sweeping.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/number_test.hpp"
#include "sim/language/words.hpp"
#include "sim/measure/statistic_names.hpp"
#include "sim/measure/statistics.hpp"
#include "sim/run/expected_statistics.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/progress.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/engine/executor/executor.hpp"
#include "tools/engine/executor/outputs.hpp"
#include "tools/engine/verdict/measurements.hpp"
#include "tools/render/diagrams/views/all_views.hpp"

namespace orrery::tools {

namespace {

/// How much of a distribution is not above its own figure of this kind. Nothing: it has no place in it.
std::optional<double> share_below(const std::vector<std::int64_t>& samples, sim::Summary summary, sim::Unit unit) {
  if (summary == sim::Summary::min) return 0;
  if (summary == sim::Summary::max) return 1;
  if (const std::uint32_t percent = sim::percent_of(summary); percent > 0) return percent / 100.0;
  if (summary != sim::Summary::mean || samples.empty()) return std::nullopt;
  const std::int64_t mean = *sim::summarize(samples, summary, unit) / sim::factor_of(unit);
  const auto above = std::upper_bound(samples.begin(), samples.end(), mean);
  return static_cast<double>(above - samples.begin()) / static_cast<double>(samples.size());
}

/// What begins a name and is neither the system's nor the world's is a workload.
std::string title_of_statistic(const System& system, const std::string& name) {
  const std::array workloads{sim::MeasuredWorkload{name.substr(0, name.find('.')), true}};
  return sim::statistic_title(sim::known_statistics(system, workloads), name);
}

std::vector<std::string> swept_paths(const scenario::Scenario& scenario) {
  std::vector<std::string> paths;
  paths.reserve(scenario.document.swept.size());
  for (const auto& [path, value] : scenario.document.swept) paths.push_back(path);
  return paths;
}

}  // namespace

bool is_of_results(const Drawing& drawing) { return drawing.view->plot != nullptr; }

Drawing drawing_for_all(const std::vector<scenario::Scenario>& scenarios, const DrawingWords& words) {
  const scenario::Scenario& first = scenarios.front();
  const bool is_one_sweep = scenarios.size() > 1 && std::ranges::all_of(scenarios, [&](const scenario::Scenario& each) {
                              return each.plan.file == first.plan.file && !each.document.swept.empty() &&
                                     swept_paths(each) == swept_paths(first);
                            });
  DrawingWords chosen = words;
  if (is_one_sweep && words.view.empty() && first.document.root.find("draw") == nullptr &&
      takes_all(words, *diagrams::find_view("sweep")) && !measurements_for(first).main.empty())
    chosen.view = "sweep";
  return drawing_of(&first, chosen);
}

SweepCollector::SweepCollector(const std::vector<scenario::Scenario>& scenarios, const Drawing& drawing,
                               const Overrides& overrides)
    : of_samples_(drawing.view->of_samples) {
  const scenario::Scenario& first = scenarios.front();
  std::set<std::string> labels;
  bool alike = true;
  for (const scenario::Scenario& each : scenarios) {
    variants_.insert(each.plan.variant);
    labels.insert(each.plan.variant.empty() ? each.plan.file : each.plan.file + "#" + each.plan.variant);
    alike = alike && each.plan.file == first.plan.file && swept_paths(each) == swept_paths(first);
  }
  if (!alike)
    throw BadInput(
        fmt::format("the view {} takes one sweep; choose one of\n  {}", drawing.view->name, fmt::join(labels, "\n  ")));
  const bool of_variants = variants_.size() > 1;
  if (first.document.swept.empty() && !of_samples_ && !of_variants)
    throw BadInput(fmt::format("{}: the view {} needs a scenario with a parameter sweep: see \"sweep\", or --sweep",
                               label_of(first.plan), drawing.view->name));
  const std::string& along = drawing.options.x;
  std::vector<std::string> names = !of_samples_    ? drawing.options.y
                                   : along.empty() ? std::vector<std::string>()
                                                   : std::vector{along};
  of_main_statistics_ = names.empty() && !of_samples_;
  if (of_main_statistics_)
    for (const MainMeasurement& each : measurements_for(first).main) names.push_back(each.name);
  if (names.empty())
    throw BadInput(fmt::format("{0}: the view {1} needs {2} to draw: see \"draw\" (\"{3}\"), or --{3}",
                               label_of(first.plan), drawing.view->name, of_samples_ ? "a statistic" : "statistics",
                               of_samples_ ? "x" : "y"));
  results_.scenario = first.plan.name;
  results_.file = first.plan.file;
  if (!of_variants) results_.variant = first.plan.variant;
  results_.overrides = settings_of(overrides);
  results_.first_seed = first.plan.seed;
  results_.runs = first.plan.runs;
  results_.paths = swept_paths(first);
  if (of_variants) results_.paths.push_back(diagrams::kVariantPath);
  std::uint64_t least = first.plan.runs;
  for (const scenario::Scenario& each : scenarios) {
    results_.runs = std::max<std::uint64_t>(results_.runs, each.plan.runs);
    least = std::min<std::uint64_t>(least, each.plan.runs);
    diagrams::SweepResults::Point point;
    for (const auto& [path, value] : each.document.swept) point.values.push_back(value);
    if (of_variants) point.values.push_back(sim::replaced(each.plan.variant, "-", " "));
    results_.points.push_back(std::move(point));
    published_.emplace_back();
    for (const auto& statistic : each.plan.expect.statistics)
      if (statistic.published) published_.back().push_back(statistic);
  }
  if (least < results_.runs) results_.runs_least = least;
  for (const std::string& name : names)
    results_.statistics.push_back({.name = name,
                                   .is_mean = !of_main_statistics_ && !sim::parse_statistic(name).summary,
                                   .figures = {},
                                   .title = title_of_statistic(*first.system, name),
                                   .is_median = of_main_statistics_});
}

void SweepCollector::add(std::span<const sim::RunResult* const> runs) {
  if (of_main_statistics_)
    results_.points.at(results_.statistics.front().figures.size()).is_violated =
        !std::ranges::all_of(runs, &sim::RunResult::as_expected);
  for (diagrams::SweepStatistic& statistic : results_.statistics) {
    if (of_samples_) {
      statistic.distributions.push_back(distribution_of(runs, statistic));
      continue;
    }
    sim::StatisticName name = sim::parse_statistic(statistic.name);
    diagrams::SweepFigure figure;
    const auto take = [&](sim::Summary summary) -> std::optional<std::int64_t> {
      name.summary = summary;
      const auto found = sim::figure_over_runs(runs, name);
      if (!found) return std::nullopt;
      statistic.is_time = found->unit == sim::Unit::time;
      statistic.is_percentage = statistic.is_median && found->unit == sim::Unit::share;
      return found->value;
    };
    if (statistic.is_mean || statistic.is_median) {
      if (sim::pool_of(runs, name).samples.size() >= Distribution::samples_for_p99)
        figure.p99 = take(sim::Summary::p99);
      figure.most = take(sim::Summary::max);
      figure.value = take(statistic.is_median ? sim::Summary::p50 : sim::Summary::mean);
    } else {
      figure.value = take(*name.summary);
    }
    statistic.figures.push_back(figure);
  }
}

diagrams::SweepDistribution SweepCollector::distribution_of(std::span<const sim::RunResult* const> runs,
                                                            diagrams::SweepStatistic& statistic) const {
  const sim::StatisticName name = sim::parse_statistic(statistic.name);
  const sim::Pool pool = sim::pool_of(runs, name);
  diagrams::SweepDistribution distribution;
  distribution.samples = pool.samples.values();
  for (const auto& each : published_.at(statistic.distributions.size())) {
    const sim::StatisticName theirs = sim::parse_statistic(each.name);
    if (theirs.base != name.base || theirs.after != name.after || !theirs.summary) continue;
    const auto share = share_below(distribution.samples, *theirs.summary, pool.unit);
    const auto value = sim::read_number_test(each.test, sim::scale_of(pool.unit));
    if (share && value && value->first == value->last)
      distribution.published.push_back({std::string(name_of(*theirs.summary)), *share, value->first});
  }
  for (std::int64_t& sample : distribution.samples) sample *= sim::factor_of(pool.unit);
  if (!distribution.samples.empty()) statistic.is_time = pool.unit == sim::Unit::time;
  return distribution;
}

diagrams::SweepResults SweepCollector::take() {
  const auto is_measured = [](const diagrams::SweepStatistic& statistic) {
    return std::any_of(statistic.figures.begin(), statistic.figures.end(),
                       [](const diagrams::SweepFigure& figure) { return figure.value.has_value(); }) ||
           std::any_of(statistic.distributions.begin(), statistic.distributions.end(),
                       [](const diagrams::SweepDistribution& each) { return !each.samples.empty(); });
  };
  const auto is_above_zero = [](const diagrams::SweepStatistic& statistic) {
    return std::ranges::any_of(statistic.figures, [](const diagrams::SweepFigure& figure) { return figure.most > 0; });
  };
  if (of_main_statistics_ && std::ranges::any_of(results_.statistics, is_above_zero))
    std::erase_if(results_.statistics, std::not_fn(is_above_zero));
  else if (of_main_statistics_ && std::ranges::any_of(results_.statistics, is_measured))
    std::erase_if(results_.statistics, std::not_fn(is_measured));
  for (const diagrams::SweepStatistic& statistic : results_.statistics)
    if (!is_measured(statistic))
      throw BadInput(fmt::format("{}: no run measured \"{}\"", results_.file, statistic.name));
  return std::move(results_);
}

std::vector<sim::RunResult> runs_of(const scenario::Scenario& scenario, Progress& progress) {
  std::vector<sim::RunResult> runs;
  Executor().run_all(scenario, spec_of(scenario.plan), {}, [&](Execution execution) {
    runs.push_back(std::move(execution.result));
    progress.advance(scenario.plan.name);
  });
  return runs;
}

diagrams::SweepResults run_sweep(const std::vector<scenario::Scenario>& scenarios, const Drawing& drawing,
                                 const Overrides& overrides, Console& console) {
  SweepCollector collector(scenarios, drawing, overrides);
  std::uint64_t all = 0;
  std::vector<Batch> batches;
  for (const scenario::Scenario& each : scenarios) {
    all += each.plan.runs;
    batches.push_back({&each, spec_of(each.plan)});
  }
  Progress progress(console, all);
  std::vector<sim::RunResult> runs;  // of one point
  const auto add_run = [&](Execution execution) {
    runs.push_back(std::move(execution.result));
    progress.advance(scenarios.front().plan.name);
  };
  Executor().run_batches(batches, {}, add_run, [&] {
    std::vector<const sim::RunResult*> pointers;
    pointers.reserve(runs.size());
    for (const sim::RunResult& run : runs) pointers.push_back(&run);
    collector.add(pointers);
    runs.clear();
    return true;
  });
  progress.clear();
  return collector.take();
}

}  // namespace orrery::tools
