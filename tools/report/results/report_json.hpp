// The report of `orrery run` for machines. Within a result everything but `timing` is the same on every machine.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "sim/trace/json_value.hpp"
#include "tools/engine/run/run_scenario.hpp"
#include "tools/report/results/run_summary.hpp"

namespace orrery::tools {

using trace::Json;

/// A result and the command that reproduces it.
struct Reported {
  PlanResult result;
  std::string reproduce;
  std::string draw{};                   ///< the command that draws it; empty: it is no single run
  std::vector<RunSummary::Line> summary{};  ///< likewise, for people
  bool idle_mutants = false;            ///< mutants are on, and the run is the one without them
  Json replay{};                        ///< how the run compares with that of a saved failure; null: it is no replay
};

[[nodiscard]] std::vector<Tally> tallies_of(std::span<const Reported> results);

/// `interrupted`: the results are of what was done until then.
[[nodiscard]] Json run_report(std::span<const Reported> results, bool interrupted = false);

}  // namespace orrery::tools
