// Describes a failing run by its key events: as a paragraph for the `about` of a minimized scenario, and as a list for
// reports.
#pragma once

#include <string>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"
#include "sim/shrink/trials.hpp"
#include "tools/engine/executor/observer_list.hpp"
#include "tools/engine/executor/run_spec.hpp"

namespace orrery::tools {

struct FailureSummary {
  std::string text{};
  std::string ending{};                   ///< the last sentence of `text`: the failure and its evidence
  std::vector<std::string> key_events{};  ///< each with its time, and the state that changed
};

struct SummarizedRun {
  sim::RunResult result;
  FailureSummary summary;
};
/// Like run_here(), but also writes the summary. For runs that are too slow to be repeated for it.
[[nodiscard]] SummarizedRun run_with_summary(const sim::Plan& plan, const RunSpec& spec, ObserverList observers,
                                             sim::TrialProgress& progress);

/// Runs the plan as a trial, so that it may also kill its process.
[[nodiscard]] FailureSummary summary_of_failure(const sim::Plan& plan, sim::Trials& trials);

}  // namespace orrery::tools
