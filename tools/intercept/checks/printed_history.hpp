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
#include "tools/check/growing_history.hpp"
#include "tools/intercept/checks/run_notes.hpp"
#include "tools/intercept/nodes/facts.hpp"

namespace orrery::programs {

[[nodiscard]] std::span<const ClaimInfo> history_properties();

/// The history of one run.
class PrintedHistory {
 public:
  /// Both must outlive it. Throws OptionError.
  PrintedHistory(const Config& config, RunNotes& notes);

  /// Takes the entries among the effects of an event.
  void follow(NodeId node, Duration now, std::span<const Effect> effects, Verdicts& verdicts);
  /// Checks the complete history, at the end of the run. Returns a violation of a property that the scenario checks.
  [[nodiscard]] std::optional<Phases::Overdue> conclude();
  /// Adds the operations of its violation, if that is of this property.
  void cite(std::string_view property, ViolationCitations& cites) const;

 private:
  void take(NodeId node, Duration now, const Operated& entry, Verdicts& verdicts);
  void check_workload(std::string_view name);
  void review(const checkers::Report& result);
  [[nodiscard]] ViolationCitations citations_for(const checkers::Anomaly& anomaly) const;
  /// Unless it `is_certain`, this is a suspicion. Returns whether it has become the run's violation.
  bool report(std::size_t property, NodeId node, const std::string& reason, bool is_certain);
  [[nodiscard]] const DoubtSpec& suspicion() const;

  const Config& config_;
  RunNotes& notes_;
  checkers::Settings settings_;
  tools::PrintedEntries entries_;
  tools::GrowingHistory plain_;
  std::optional<Verdicts::Broken> violation_;
  std::map<std::string, NodeId> nodes_;                 // by process
  std::map<std::string_view, std::size_t> checked_at_;  // by workload: its number of operations at the last check
  bool has_gap_ = false;          // an invalid entry may have been any write, so later entries prove nothing
  std::vector<bool> is_ignored_;  // by property; empty before the first line
};

/// The checker for history_properties(). Its copies share the history, as a run of programs cannot be forked.
[[nodiscard]] std::unique_ptr<Judge> make_history_checker(std::shared_ptr<PrintedHistory> printed);

}  // namespace orrery::programs
