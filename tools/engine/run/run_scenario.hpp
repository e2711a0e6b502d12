// `run` is a small campaign: it makes the runs that a scenario asks for, and adds their records to a report as `fuzz`
// does. It also keeps the runs themselves, in order to print more about them.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/run/run.hpp"
#include "sim/search/strategy.hpp"
#include "tools/engine/executor/executor.hpp"
#include "tools/engine/verdict/report.hpp"

namespace orrery::tools {

struct SeededRun {
  sim::RunResult result;
  std::string violated_at{};  ///< the node's name, if any; with `pick`, the nodes differ between seeds
};

struct ScenarioRuns {
  explicit ScenarioRuns(const sim::Plan& scenario);

  /// `own` is the plan of the run's seed.
  void add(const sim::Plan& own, sim::RunResult run);
  /// Takes the verdict. Call after the last add().
  void conclude() { tally = campaign::tally_of(report, 0); }

  [[nodiscard]] const campaign::ScenarioTally& sum() const { return report.scenarios.front(); }
  [[nodiscard]] const sim::RunResult& first() const { return runs.front().result; }

  const sim::Plan* plan;
  campaign::Report report{};  ///< of this scenario alone
  Tally tally{};              ///< from conclude()
  std::vector<SeededRun> runs{};
  std::optional<sim::PctReport> pct{};  ///< of the last run
  bool has_lost_run = false;            ///< its process died, so only where and how is known
};

struct RunRequest {
  std::span<const Batch> batches;
  ProcessLimits limits{};
  BatchOptions options{};
  std::function<void(const sim::Plan&)> on_run{};  ///< called after each
};

/// Calls `done` with the runs of each batch in turn, until it returns false. After an interrupt, the last call has the
/// runs that had finished, if there are any.
void run_scenarios(const RunRequest& request, const std::function<bool(ScenarioRuns)>& done);

}  // namespace orrery::tools
