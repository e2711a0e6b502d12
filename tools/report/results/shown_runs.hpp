// What `run` and `live` print about a scenario's runs, besides their verdict.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/trace/json_value.hpp"
#include "tools/engine/run/run_scenario.hpp"
#include "tools/report/results/run_summary.hpp"

namespace orrery::tools {

/// An expectation, as the first run that missed it had it.
struct ShownExpectation : sim::ExpectationReport {
  std::uint64_t runs_missed = 0;
  std::uint64_t seed = 0;  ///< of that run
  bool is_pooled = false;  ///< all runs together have missed it, and `seed` is that of the worst
};

struct ShownRuns : ScenarioRuns {
  /// Of the runs, it keeps the first and those that went wrong, so that a directory of scenarios fits in memory.
  explicit ShownRuns(ScenarioRuns made);

  /// The worst that a run has: pass, violation, stuck, hang, crash.
  [[nodiscard]] sim::RunOutcome outcome() const;
  [[nodiscard]] std::vector<const SeededRun*> violating_runs() const;
  /// Crashes, hangs and stuck steps: `seed 7: what happened`.
  [[nodiscard]] std::vector<std::string> failure_texts() const;
  [[nodiscard]] std::vector<ShownExpectation> expectations() const;
  /// The first failed run's, else the worst run's for a missed limit, else the first run's. Nothing if no run stands
  /// out.
  [[nodiscard]] std::optional<std::uint64_t> seed_to_replay() const;

  std::vector<std::string> claims{};  ///< those of the tally, in the order of their declaration
  std::vector<std::string> faults{};  ///< likewise
  /// Counts are sums. Durations end in `_ns`, and are rounded means unless they are a `.max_ns` or a `.min_ns`.
  std::map<std::string, std::int64_t> statistics{};
  std::map<std::string, std::int64_t> fractions{};  ///< the statistics that are no whole numbers, in millionths
  Digest digest{};                                  ///< of the run, or over the digests of all runs in order
  bool cut_short = false;                           ///< some run went only as far as it was asked to

  // The command fills in the rest.
  std::string reproduce{};
  std::string draw{};                       ///< the command that draws a single run
  std::vector<RunSummary::Line> summary{};  ///< the key events of a single run
  bool verified = false;                    ///< each run was made twice, with the same result
  bool idle_mutants = false;                ///< mutants are on, but the run is the same without them
  trace::Json replay{};  ///< how the run compares with that of a saved failure; null if it is no replay
};

/// `skipped`: a report of the files of a directory that could not be run.
[[nodiscard]] std::vector<TestVerdict> verdicts_of(std::span<const ShownRuns> results,
                                                   const campaign::Report& skipped = {});
[[nodiscard]] ExitStatus exit_status_of(std::span<const ShownRuns> results, const campaign::Report& skipped);

}  // namespace orrery::tools
