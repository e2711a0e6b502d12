// The trace of a run, written line by line as it happens (tools/docs/reference/trace-format.md). It is the text of the
// recorder's records, and between them what the code under test prints.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/trace/record_lines.hpp"
#include "sim/trace/recorder.hpp"
#include "sim/trace/run_header.hpp"
#include "sim/world/crash_context.hpp"

namespace orrery::trace {

/// The last lines of a run that ended with its process: what was written in its last event, and what ended it.
[[nodiscard]] std::vector<std::string> lines_of_death(const sim::CrashContext& at, std::string_view output,
                                                      std::string_view how);

class TraceWriter final : public Recorder {
 public:
  /// Gets one whole line with its newline at a time. What it throws ends the run.
  using LineSink = std::function<void(std::string_view line)>;
  /// Gives what the code under test has written since it was asked last.
  using Hear = std::function<std::string()>;

  /// Writes the header. Without `hear` nobody listens. REQUIRES: `plan` outlives the writer.
  TraceWriter(const sim::Plan& plan, const TraceOrigin& origin, LineSink write, Hear hear = {});

  void finish(const sim::RunResult& result) override;
  void on_event(const sim::World& world, const sim::Event& event) override;

 private:
  /// What was written during the event that began last.
  void write_output();

  LineSink write_;
  Hear hear_;
  sim::CrashContext heard_at_;  // the event during which whatever is heard was written
  RecordLines lines_;
};

}  // namespace orrery::trace
