// Checks everything that programs print about their operations. Each workload has a property of its own, and entries
// without a workload belong to `programs.history`. See tools/docs/reference/workloads.md.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/phases.hpp"
#include "tools/check/checkers/recorder.hpp"
#include "tools/intercept/checks/run_notes.hpp"
#include "tools/intercept/clients/client_history.hpp"

namespace orrery::programs {

[[nodiscard]] std::span<const ClaimInfo> history_properties();

/// The history of one run.
class PrintedHistory {
 public:
  /// `notes` must outlive it. Throws OptionError.
  PrintedHistory(const Options& options, RunNotes& notes);

  void follow(const Step& step, Verdicts& verdicts);
  /// Checks the complete history, at the end of the run. Returns a violation of a property that the scenario checks.
  [[nodiscard]] std::optional<Phases::Overdue> conclude();

 private:
  /// Returns false if the entry is complete, and belongs to no workload.
  bool take_workload_entry(const Step& step, const Operated& entry, Verdicts& verdicts);
  void take_plain_entry(const Step& step, const Operated& entry, Verdicts& verdicts);
  void check_so_far(const checkers::Workload& workload, Verdicts& verdicts);
  [[nodiscard]] Phases::Overdue violation_of(std::size_t property, const checkers::Anomaly& anomaly);

  RunNotes& notes_;
  checkers::Settings settings_;
  checkers::Recorder recorder_;
  ClientHistory plain_;
  std::map<std::string, NodeId> nodes_;                 // by process
  std::map<std::string_view, std::size_t> checked_at_;  // by workload: its number of operations at the last check
  std::map<std::string, std::string> invoked_;          // by process: its last operation in plain_
  std::map<std::string, bool> has_succeeded_;           // by the name of such an operation, once one has ended
  std::vector<bool> is_ignored_;                        // by property; empty before the first line
};

/// The checker for history_properties(). Its copies share the history, as a run of programs cannot be forked.
[[nodiscard]] std::unique_ptr<Judge> make_history_checker(std::shared_ptr<PrintedHistory> printed);

}  // namespace orrery::programs
