// Grades a submission directory. The tests are loaded first; then a separate, sandboxed process builds the submission
// and runs them.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "tools/base/console/console.hpp"
#include "tools/engine/fuzz/seeds.hpp"
#include "tools/teach/labs/grader/grade.hpp"

namespace orrery::labs {

struct Grading {
  /// The directory whose lab.json is used. If unset, the submission is the user's own, and so are its tests.
  std::optional<std::filesystem::path> tests;
  std::vector<std::filesystem::path> hidden;  ///< paths that the submission must not see
  std::vector<std::string> stages;            ///< by name or number; empty: all
  std::optional<campaign::Seeds> seeds;       ///< a bounded range for each stage; if unset, from lab.json
  unsigned jobs = 1;
  bool may_be_unconfined = false;  ///< grade even if this machine cannot confine the submission well enough
  /// Produces further files from `run.json` in this directory, which is relative to the working directory. It is called
  /// for the first failing stage, in the submission's process. If unset, no file is written.
  std::function<void(const std::filesystem::path& folder, const Failure& failure)> explain;
  /// Receives the grade so far, before the first stage and after each stage.
  std::function<void(const Grade& grade)> listen;
};

/// Returns nullopt if interrupted. Throws BadInput or scenario::BadScenario for problems with the tests or the machine.
/// Problems with another person's submission are reported in the grade's `trouble`.
[[nodiscard]] std::optional<Grade> grade(const std::string& submission, const Grading& grading,
                                         tools::Console& console);

}  // namespace orrery::labs
