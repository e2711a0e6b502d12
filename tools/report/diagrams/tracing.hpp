// A run as a recording, which diagrams and exports read: made from a scenario, or read from a trace file.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"
#include "tools/base/console/console.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/engine/executor/executor.hpp"
#include "tools/engine/executor/outputs.hpp"
#include "tools/report/diagrams/drawing.hpp"
#include "tools/report/diagrams/record_filter.hpp"

namespace orrery::tools {

struct RecordedRun {
  sim::RunResult result;
  std::optional<trace::TraceTime> full_at;  ///< where the recording stops, if the run was too long
  Omission omitted;
  diagrams::Recording recording;
};

/// Collects the records of one run.
class RecordCollector {
 public:
  RecordCollector(const sim::Plan& plan, const Overrides& overrides, const RecordLimits& limits = {});

  /// Give this to the executor.
  [[nodiscard]] Output& output() { return output_; }
  /// Call once, after the run.
  [[nodiscard]] RecordedRun take(sim::RunResult result);

 private:
  trace::TraceFile trace_;
  RecordFilter filter_;
  RecordOutput output_;
};

/// Makes the run and records it. If it kills its process, the records end in that event.
[[nodiscard]] RecordedRun recorded_run(const sim::Plan& plan, const RunSpec& spec, const RecordLimits& limits = {});
/// The same for a run that was made before. Throws Nondeterminism.
[[nodiscard]] RecordedRun recorded_rerun(const sim::Plan& plan, const RunSpec& spec, const Fingerprint& first);

/// A run named by a command-line argument: a trace file is read, and a scenario is run.
struct Taken {
  Subject subject;
  std::optional<scenario::Scenario> scenario;  ///< none: it was a trace
};

/// The only run of these scenarios. Throws BadInput if there are more.
[[nodiscard]] Taken taken_of(const std::vector<scenario::Scenario>& scenarios, const Overrides& overrides,
                             const std::string& until, std::string_view who_needs);

/// Throws BadInput if the argument is neither, if a trace is given with overrides, or if the scenario has more than one
/// run. `who_needs` starts that error message.
[[nodiscard]] Taken take(const std::string& word, const Overrides& overrides, const std::string& until,
                         std::string_view who_needs, Console& console);

}  // namespace orrery::tools
