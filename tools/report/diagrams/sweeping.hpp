// Sweeping: the runs of all points of a sweep as what a chart needs of them.
#pragma once

#include <set>
#include <span>
#include <string>
#include <vector>

#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "tools/base/console/console.hpp"
#include "tools/base/console/progress.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/render/diagrams/scene/sweep.hpp"
#include "tools/report/diagrams/drawing.hpp"

namespace orrery::tools {

/// Whether the view is of the results of many runs, and not of one run's trace.
[[nodiscard]] bool is_of_results(const Drawing& drawing);

/// As drawing_of() for the first scenario. But a sweep without `draw`, and without options that are about a single run,
/// is drawn as a chart of its main measurements.
[[nodiscard]] Drawing drawing_for_all(const std::vector<scenario::Scenario>& scenarios, const DrawingWords& words);

class SweepCollector {
 public:
  /// Several variants are points as those of a sweep are, if they sweep the same. Throws BadInput: they do not, there
  /// is more than one file, nothing is swept though the view needs it, or there is no statistic to draw.
  SweepCollector(const std::vector<scenario::Scenario>& scenarios, const Drawing& drawing, const Overrides& overrides);
  /// Whether the runs of a plan belong to it.
  [[nodiscard]] bool takes(const sim::Plan& plan) const {
    return plan.file == results_.file && variants_.contains(plan.variant);
  }
  /// The runs of the next point. REQUIRES: the points come in their order.
  void add(std::span<const sim::RunResult* const> runs);
  /// REQUIRES: every point was added. Throws BadInput if a statistic was measured at none of them.
  [[nodiscard]] diagrams::SweepResults take();

 private:
  using Published = std::vector<sim::Expectation::Statistic>;
  [[nodiscard]] diagrams::SweepDistribution distribution_of(std::span<const sim::RunResult* const> runs,
                                                            diagrams::SweepStatistic& statistic) const;

  bool of_samples_;
  bool of_main_statistics_ = false;  // nobody named any
  std::set<std::string> variants_;
  std::vector<Published> published_;  // by point
  diagrams::SweepResults results_;
};

/// All runs of one scenario, with the same results as `orrery run`.
[[nodiscard]] std::vector<sim::RunResult> runs_of(const scenario::Scenario& scenario, Progress& progress);

/// Runs everything.
[[nodiscard]] diagrams::SweepResults run_sweep(const std::vector<scenario::Scenario>& scenarios, const Drawing& drawing,
                                               const Overrides& overrides, Console& console);

}  // namespace orrery::tools
