// Finds servers that the faults have damaged for good, from their logs. Errors are normal during faults and until the
// servers have recovered, which can take a minute. So a kind of error line counts only if it is new since the first
// fault, keeps being logged long after the last, and has not stopped when the run ends.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "tools/intercept/checks/run_notes.hpp"
#include "tools/intercept/jobs/coordinator.hpp"
#include "tools/intercept/nodes/line_patterns.hpp"

namespace orrery::programs {

class ErrorLines {
 public:
  /// All arguments must outlive it. Throws OptionError.
  ErrorLines(const Config& config, const Coordinator& coordinator, RunNotes& notes);

  /// Call for every step. Returns whether the run has lasted long enough for a violation.
  [[nodiscard]] bool observe(const Step& step);
  /// Call at the end of the run.
  void conclude() const;

 private:
  struct Repeats {
    int count = 0;
    Duration last{};  // of those that counted
    std::string evidence;
  };

  void take(const Step& step, const std::string& line);

  std::vector<NodeId> servers_;
  const tools::ScenarioVariables* variables_;
  const Coordinator* coordinator_;
  RunNotes* notes_;
  std::optional<LinePattern> errors_;
  std::optional<LinePattern> harmless_;
  bool was_disturbed_ = false;
  Duration now_{};
  Duration watched_from_ = Duration::max();
  std::set<std::string> usual_;
  std::map<std::pair<NodeId, std::string>, Repeats> repeats_;
};

/// The checker for `programs.no_new_errors`. It only feeds `lines`, whose conclude() raises the suspicion.
[[nodiscard]] std::unique_ptr<Judge> make_error_checker(std::shared_ptr<ErrorLines> lines);

}  // namespace orrery::programs
