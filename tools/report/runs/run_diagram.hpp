// The diagram behind `orrery run --diagram`. The component `diagrams` defines it.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/base/console/console.hpp"
#include "tools/engine/run/run_scenario.hpp"

namespace orrery::tools {

/// Shows one or two runs, or charts the results of many. It observes the runs that its caller makes.
class RunDiagram {
 public:
  virtual ~RunDiagram() = default;

  /// False for a chart, which reads only results.
  [[nodiscard]] virtual bool records_runs() const = 0;
  /// The output for the first run of this scenario; null if the diagram does not show that run.
  [[nodiscard]] virtual Output* output_for(const scenario::Scenario& scenario) = 0;
  /// `first` is the spec of the first of `runs`. REQUIRES: the scenarios come in their order.
  virtual void add(const scenario::Scenario& scenario, const RunSpec& first, std::span<const SeededRun> runs) = 0;
  /// Writes the file, or unless `all_ran`, says that it does not. Throws BadInput and Nondeterminism.
  virtual void finish(bool all_ran, Console& console) = 0;
};

/// Throws NotBuilt, and BadInput for what would otherwise fail after the runs. `scenarios` outlive the result.
[[nodiscard]] std::unique_ptr<RunDiagram> run_diagram(const std::string& path,
                                                      const std::vector<scenario::Scenario>& scenarios,
                                                      const Overrides& overrides, Console& console);

}  // namespace orrery::tools
