// Nothing here affects the verdict.
#include "tools/report/results/shown_runs.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/codec.hpp"
#include "sim/run/expected_statistics.hpp"

namespace orrery::tools {
namespace {

/// With `pick` and with assertions, the names differ between runs.
void list_names(ShownRuns& result) {
  std::set<std::string_view> claims;
  std::set<std::string_view> faults;
  for (const SeededRun& run : result.runs) {
    for (const sim::ClaimReport& claim : run.result.claims)
      if (claims.insert(claim.info.name).second) result.claims.emplace_back(claim.info.name);
    for (const sim::FaultReport& fault : run.result.faults)
      if (faults.insert(fault.id).second) result.faults.push_back(fault.id);
  }
}

void add_statistics(ShownRuns& result) {
  std::map<std::string, std::int64_t> seen;
  for (const SeededRun& run : result.runs) {
    for (const auto& [name, value] : run.result.statistics) {
      const bool first = seen[name]++ == 0;
      std::int64_t& all = result.statistics[name];
      if (first)
        all = value;
      else if (name.ends_with(".max_ns"))
        all = std::max(all, value);
      else if (name.ends_with(".min_ns"))
        all = std::min(all, value);
      else
        all += value;
    }
  }
  for (auto& [name, value] : result.statistics) {
    const bool is_mean = name.ends_with("_ns") && !name.ends_with(".max_ns") && !name.ends_with(".min_ns");
    if (is_mean && seen[name] > 1) value = (value + seen[name] / 2) / seen[name];
  }
}

void add_summaries(ShownRuns& result) {
  std::vector<const sim::RunResult*> all;
  all.reserve(result.runs.size());
  for (const SeededRun& run : result.runs) all.push_back(&run.result);
  for (const auto& [name, figure] : sim::figures_over_runs(all)) {
    const std::int64_t factor = sim::factor_of(figure.unit);
    if (figure.value % factor == 0)
      result.statistics[name] = figure.value / factor;
    else
      result.fractions[name] = figure.value;
  }
}

}  // namespace

ShownRuns::ShownRuns(ScenarioRuns made) : ScenarioRuns(std::move(made)) {
  list_names(*this);
  add_statistics(*this);
  add_summaries(*this);
  DigestSink digests;
  for (const SeededRun& run : runs) {
    encode(digests, run.result.digest.low);
    encode(digests, run.result.digest.high);
    cut_short = cut_short || run.result.cut_short;
  }
  digest = runs.size() == 1 ? first().digest : digests.digest();
  std::erase_if(runs, [seed = first().seed](const SeededRun& run) {
    return run.result.seed != seed && run.result.as_expected && run.result.outcome == sim::RunOutcome::pass;
  });
  runs.shrink_to_fit();
}

sim::RunOutcome ShownRuns::outcome() const {
  using enum sim::RunOutcome;
  for (const sim::RunOutcome each : {crash, hang, stuck, violation})
    if (tally.outcomes.at(static_cast<std::size_t>(each)) > 0) return each;
  return pass;
}

std::vector<const SeededRun*> ShownRuns::violating_runs() const {
  std::vector<const SeededRun*> found;
  for (const SeededRun& run : runs)
    if (run.result.violation) found.push_back(&run);
  return found;
}

std::vector<std::string> ShownRuns::failure_texts() const {
  std::vector<std::string> texts;
  for (const SeededRun& run : runs)
    if (!run.result.failure.empty()) texts.push_back(fmt::format("seed {}: {}", run.result.seed, run.result.failure));
  return texts;
}

std::vector<ShownExpectation> ShownRuns::expectations() const {
  std::vector<ShownExpectation> all;
  const auto find = [&all](const sim::ExpectationReport& wanted) {
    return std::ranges::find_if(all, [&](const ShownExpectation& each) {
      return each.what == wanted.what && each.expected == wanted.expected;
    });
  };
  for (const SeededRun& run : runs)
    for (const sim::ExpectationReport& each : run.result.expectations) {
      auto same = find(each);
      if (same == all.end()) same = all.insert(same, {each});
      if (same->ok) *same = {each, 0, run.result.seed};
      if (!each.ok) ++same->runs_missed;
    }
  for (const Limit& limit : sum().measurements.limits) {
    if (plan->runs == 1 || limit.pool.runs == 0) continue;
    const sim::LimitCheck check = limit.check(false);
    const sim::ExpectationReport pooled = sim::report_of_limit(limit, check);
    if (const auto same = find(pooled); same == all.end())
      all.push_back({pooled, pooled.ok ? 0 : tally.runs, check.seed.value_or(first().seed), !pooled.ok});
    else if (sim::parse_statistic(limit.name).summary)  // each run has been held to a limit on a maximum already
      same->actual = pooled.actual;
  }
  return all;
}

std::optional<std::uint64_t> ShownRuns::seed_to_replay() const {
  if (!report.failures.empty()) return report.failures.front().seed;
  const std::vector<ListedObligation> failed = tally.listed(ObligationState::failed);
  return failed.empty() ? first().seed : failed.front().seed;
}

std::vector<TestVerdict> verdicts_of(std::span<const ShownRuns> results, const campaign::Report& skipped) {
  std::vector<TestVerdict> all;
  all.reserve(results.size() + skipped.scenarios.size());
  for (const ShownRuns& each : results) all.push_back(each.tally.verdict());
  for (const Tally& each : campaign::tallies_of(skipped)) all.push_back(each.verdict());
  return all;
}

ExitStatus exit_status_of(std::span<const ShownRuns> results, const campaign::Report& skipped) {
  std::vector<Tally> tallies = campaign::tallies_of(skipped);
  const auto worst = std::ranges::max_element(results, {}, [](const ShownRuns& each) { return each.tally.verdict(); });
  if (worst != results.end()) tallies.push_back(worst->tally);
  return exit_status_of(tallies);
}

}  // namespace orrery::tools
