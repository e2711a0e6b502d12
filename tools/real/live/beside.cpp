// The compared values are ordinary scenario statistics, so their names can also be used in a scenario's `expect`.
#include "tools/real/live/beside.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::live {
namespace {

std::vector<std::string> compared_names(const sim::Plan& plan) {
  std::vector<std::string> names;
  for (const sim::StreamSetup& stream : plan.streams) {
    if (sim::contains(names, stream.workload + ".ops.ok")) continue;
    for (const char* what :
         {"ops.ok", "ops.fail", "ops.unknown", "ops.lost", "latency.p50", "latency.p99", "unavailable.max"})
      names.push_back(fmt::format("{}.{}", stream.workload, what));
  }
  for (const MeasureSpec& measure : plan.system->measures) {
    if (measure.kind == MeasureSpec::Kind::count && measure.field.empty()) names.push_back(measure.name);
    if (measure.kind == MeasureSpec::Kind::vacancy)
      for (const char* summary : {"count", "p50", "max"}) names.push_back(fmt::format("{}.{}", measure.name, summary));
  }
  names.emplace_back("messages.sent");
  return names;
}

/// Summarizes the samples of all these runs together.
std::optional<std::int64_t> summed_up(std::span<const sim::RunResult> runs, const sim::StatisticName& name,
                                      sim::Unit& unit) {
  std::vector<std::int64_t> samples;
  for (const sim::RunResult& run : runs)
    if (const auto found = run.measurements.find(name.base); found != run.measurements.end()) {
      unit = sim::unit_of(*name.summary, found->second.unit);
      const std::vector<std::int64_t> own = found->second.samples({});
      samples.insert(samples.end(), own.begin(), own.end());
    }
  std::ranges::sort(samples);
  return sim::summarize(samples, *name.summary, unit);
}

Figure figure_of(const std::string& text, const sim::RunResult& real, const std::vector<sim::RunResult>& simulated) {
  const sim::StatisticName name = sim::parse_statistic(text);
  Figure figure{text, sim::Unit::count, {}, {}};
  const auto of_one = [&](const sim::RunResult& run) -> std::optional<std::int64_t> {
    if (name.summary) return summed_up({&run, 1}, name, figure.unit);
    const auto counted = run.statistics.find(text);
    return counted == run.statistics.end() ? std::nullopt : std::optional(counted->second * sim::count_unit);
  };
  figure.real = of_one(real);
  std::vector<std::int64_t> each;
  for (const sim::RunResult& run : simulated)
    if (const std::optional<std::int64_t> one = of_one(run)) each.push_back(*one);
  if (each.empty()) return figure;
  std::ranges::sort(each);
  figure.least = each.front();
  figure.most = each.back();
  const bool is_quantile = name.summary && sim::percent_of(*name.summary) > 0;
  figure.simulated = is_quantile ? summed_up(simulated, name, figure.unit) : each[each.size() / 2];
  return figure;
}

std::vector<std::string> shown_by(const sim::RunResult& run) {
  std::vector<std::string> shown;
  shown.reserve(run.delivered.size() + run.observed.size());
  for (const std::string_view type : run.delivered) shown.push_back(fmt::format("message {}", type));
  for (const std::string_view type : run.observed) shown.push_back(fmt::format("fact {}", type));
  for (const sim::ClaimReport& claim : run.claims)
    if (claim.info.kind == ClaimKind::sometimes && claim.holds)
      shown.push_back(fmt::format("claim {}", claim.info.name));
  return shown;
}

std::string rough(const std::optional<std::int64_t>& figure, sim::Unit unit) {
  if (!figure) return "-";
  const auto value = static_cast<std::uint64_t>(*figure);
  return unit == sim::Unit::time ? tools::rough_time(value) : tools::grouped(value / sim::count_unit);
}

}  // namespace

sim::Plan with_compared(sim::Plan plan) {
  for (std::string& name : compared_names(plan)) plan.drawn.push_back(std::move(name));
  return plan;
}

Beside beside(const sim::Plan& plan, const sim::RunResult& real, const std::vector<sim::RunResult>& simulated) {
  Beside all{simulated.size(), 0, {}, shown_by(real)};
  for (const std::string& name : compared_names(plan))
    if (Figure figure = figure_of(name, real, simulated); figure.real || figure.simulated)
      all.figures.push_back(std::move(figure));
  for (const sim::RunResult& run : simulated) {
    all.as_expected += run.as_expected ? 1 : 0;
    for (const std::string& shown : shown_by(run)) std::erase(all.only_real, shown);
  }
  return all;
}

std::string text_of(const Beside& beside) {
  std::size_t width = 0;
  for (const Figure& figure : beside.figures) width = std::max(width, figure.name.size());
  std::string text = fmt::format("  {:<{}}  {:>10}  {:>10}  over {}, of which {} ended as expected\n", "", width,
                                 "real", "simulated", tools::counted(beside.runs, "simulated run"), beside.as_expected);
  for (const Figure& figure : beside.figures) {
    std::string range = figure.least == figure.most ? ""
                                                    : fmt::format("  {} to {}", rough(figure.least, figure.unit),
                                                                  rough(figure.most, figure.unit));
    if (figure.is_outside())
      range += range.empty() ? "  the real run's value is outside the simulated range"
                             : ", the real run's value is outside this range";
    text += fmt::format("  {:<{}}  {:>10}  {:>10}{}\n", figure.name, width, rough(figure.real, figure.unit),
                        rough(figure.simulated, figure.unit), range);
  }
  if (!beside.only_real.empty()) text += fmt::format("  only in the real run: {}\n", fmt::join(beside.only_real, ", "));
  return text;
}

}  // namespace orrery::live
