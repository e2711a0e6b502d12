// Selects and records the runs that a scenario's diagram shows, and the part of them to draw. `orrery run --diagram`
// and `orrery draw` share this code.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/base/console/console.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/report/diagrams/drawing.hpp"
#include "tools/report/diagrams/drawn_run.hpp"

namespace orrery::tools {

struct PictureRuns {
  Drawing drawing;
  std::vector<Subject> subjects;                ///< one or two
  std::vector<const scenario::Scenario*> runs;  ///< the scenario of each subject
};

/// The runs that the diagram of a file shows, recorded while the caller makes them.
class PictureRecorder {
 public:
  /// Chooses the runs. Throws BadInput. REQUIRES: there is a scenario, and its view is one of runs.
  PictureRecorder(const std::vector<scenario::Scenario>& scenarios, const DrawingWords& words,
                  const Overrides& overrides, std::uint64_t events_most = drawn_events_most);

  /// The output for the first run of this scenario; null if the diagram does not show it.
  [[nodiscard]] Output* output_for(const scenario::Scenario& scenario);
  /// Notes the spec and the result of that run.
  void add(const scenario::Scenario& scenario, RunSpec spec, const sim::RunResult& result);
  /// Says on the console what the diagram leaves out. Throws Nondeterminism. REQUIRES: all chosen runs were added.
  [[nodiscard]] PictureRuns finish(Console& console);

 private:
  struct Shown {
    RecordLimits limits;
    std::unique_ptr<RecordCollector> records;
    RunSpec spec{};
    sim::RunResult result{};
  };

  DrawingWords words_;
  Drawing drawing_;
  ChosenRuns chosen_;
  std::map<const scenario::Scenario*, Shown> shown_;  // only for lookups
};

/// The same for a caller that needs the runs for nothing else.
[[nodiscard]] PictureRuns picture_runs(const std::vector<scenario::Scenario>& scenarios, const DrawingWords& words,
                                       const Overrides& overrides, const std::string& until, Console& console,
                                       std::uint64_t events_most = drawn_events_most);

/// Draws the scenarios' run as `orrery draw` does without options. Throws BadInput.
void draw_default(const std::string& path, const std::vector<scenario::Scenario>& scenarios, const Overrides& overrides,
                  Console& console);

/// The first run of the first scenario, for output that needs a single run. Prints a note about the others.
[[nodiscard]] scenario::Scenario first_run(const std::vector<scenario::Scenario>& scenarios, Console& console);

/// The scenarios to plot in one chart: the variants that `variants` names, or else all that expect no violation. Prints
/// a note about the others.
[[nodiscard]] std::vector<scenario::Scenario> one_chart(const std::vector<scenario::Scenario>& scenarios,
                                                        const Drawing& drawing, Console& console);

}  // namespace orrery::tools
