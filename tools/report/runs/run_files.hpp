// The files that `orrery run` writes about a run: trace, history, log, packet capture and diagram. All are outputs of
// the run that is checked.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/base/console/console.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/engine/executor/executor.hpp"
#include "tools/report/runs/run_diagram.hpp"

namespace orrery::tools {

class RunFiles {
 public:
  /// The output files. An empty path means that the file is not written.
  struct Paths {
    std::string trace;
    std::string history;
    std::string log;
    std::string diagram;
    std::string pcap{};
  };

  /// Throws BadInput for what would otherwise fail after the run. `scenarios` outlive this object.
  RunFiles(Paths paths, const std::vector<scenario::Scenario>& scenarios, const Overrides& overrides, Console& console);
  RunFiles(const RunFiles&) = delete;
  RunFiles& operator=(const RunFiles&) = delete;

  /// The outputs for the first run of a scenario.
  [[nodiscard]] Outputs outputs_for(const scenario::Scenario& scenario);
  /// Notes the scenario's runs. `first` is the spec of the first.
  void add(const scenario::Scenario& scenario, const RunSpec& first, std::span<const SeededRun> runs);
  /// Whether finish() may repeat a run, to draw what follows its violation.
  [[nodiscard]] bool may_repeat_runs() const { return diagram_ && diagram_->records_runs(); }
  /// Writes the files. Until then only the log exists: it grows while the run goes on. The diagram needs `all_ran`.
  void finish(bool all_ran, Console& console);

 private:
  [[nodiscard]] OutputFile& log_file();

  Paths paths_;
  std::optional<OutputFile> trace_;
  std::optional<OutputFile> history_;
  std::optional<OutputFile> log_;
  std::optional<OutputFile> pcap_;
  std::unique_ptr<RunDiagram> diagram_;
  std::vector<std::unique_ptr<Output>> outputs_;  // all outputs except the diagram
};

}  // namespace orrery::tools
