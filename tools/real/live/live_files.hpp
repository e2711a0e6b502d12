// The outputs of a live run: its summary and, on request, its trace, history and diagram. Unlike a simulated run, a
// live run cannot be repeated, so all of them are recorded during the one run.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/trace/trace_writer.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/check/writer.hpp"
#include "tools/report/results/run_summary.hpp"

namespace orrery::live {

class LiveFiles {
 public:
  /// The output files. An empty path means that the file is not written.
  struct Paths {
    std::string trace;
    std::string history;
    std::string diagram;
  };

  /// The plan must outlive this object. Throws BadInput now for any output that could not be written after the run.
  LiveFiles(const sim::Plan& plan, tools::Overrides overrides, Paths paths);
  LiveFiles(const LiveFiles&) = delete;
  LiveFiles& operator=(const LiveFiles&) = delete;
  ~LiveFiles() = default;

  [[nodiscard]] const std::vector<sim::Observer*>& observers() const { return observers_; }
  /// Call once, after the run.
  [[nodiscard]] std::vector<tools::RunSummary::Line> summary(const sim::RunResult& result);
  void finish(const sim::RunResult& result, tools::Console& console);

 private:
  void draw(const sim::RunResult& result, tools::Console& console);

  const sim::Plan& plan_;
  tools::Overrides overrides_;
  Paths paths_;
  std::optional<tools::RunSummary> summary_;
  std::optional<tools::OutputFile> trace_file_;
  std::optional<trace::TraceWriter> trace_;
  std::optional<tools::OutputFile> history_file_;
  std::optional<tools::HistoryWriter> history_;
  std::vector<trace::TraceRecord> records_;
  std::optional<trace::Recorder> recorder_;
  std::vector<sim::Observer*> observers_;
};

}  // namespace orrery::live
