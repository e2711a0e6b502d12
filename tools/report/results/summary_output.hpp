// The summary of what happened in a run (run_summary.hpp), as an output of the executor.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/engine/executor/executor.hpp"
#include "tools/report/results/run_summary.hpp"

namespace orrery::tools {

/// Whether the run ended by itself, and soon enough for a summary or a diagram to show much of it.
[[nodiscard]] bool is_short(const sim::RunResult& result);

class SummaryOutput final : public Output {
 public:
  /// `show` has the entries of the scenario's `draw.show`.
  explicit SummaryOutput(std::vector<std::string> show = {}) : show_(std::move(show)) {}

  /// Empty if the run killed its process, or is one of simulated C++ and not short.
  [[nodiscard]] const std::vector<RunSummary::Line>& lines() const { return lines_; }

  [[nodiscard]] sim::Observer& start(const sim::Plan& plan, Sender sender) override;
  void finish(const sim::RunResult& result) override;
  void receive(std::string_view bytes) override;

 private:
  std::vector<std::string> show_;
  std::vector<RunSummary::Line> lines_;
  // In the child:
  bool runs_binaries_ = false;
  std::optional<Sender> sender_;
  std::optional<RunSummary> summary_;
};

}  // namespace orrery::tools
