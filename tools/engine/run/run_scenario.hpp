// `run` is a small campaign: it makes the runs that a scenario asks for, and adds their records to a report as `fuzz`
// does. It also keeps the runs themselves, in order to print more about them.
#pragma once

#include <functional>
#include <optional>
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
  const scenario::Scenario& scenario;
  RunSpec first;  ///< the other runs have the next seeds
  ProcessLimits limits{};
  BatchOptions batch{};
  std::function<void()> on_run{};  ///< called after each
};

/// Makes all runs, or as many as finish before an interrupt. Returns nothing if none did.
[[nodiscard]] std::optional<ScenarioRuns> run_scenario(const RunRequest& request);

}  // namespace orrery::tools
