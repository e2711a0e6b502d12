// Records a run in bounded memory, so that its diagrams can be drawn however many events it has.
#pragma once

#include <cstddef>

#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"
#include "tools/search/runs/drawing.hpp"

namespace orrery::tools {

/// What was kept of a run.
enum class KeptOfRun {
  all,
  without_clocks,  ///< everything except vector clocks, so causality is unknown
  load,            ///< only what a load diagram needs
  beginning        ///< as much of the start as fit
};

struct BoundedRun {
  diagrams::Recording recording;
  sim::RunResult result;  ///< of the whole run
  KeptOfRun kept = KeptOfRun::all;
  bool has_messages = true;  ///< false: all messages were dropped, because their contents did not fit
};

/// Executes the run with the plan's own seed. `own` is the diagram that must be drawable. `memory` is the limit in
/// bytes for its records; twice that is used while their vector grows. The contents of its messages may take as much
/// again. After a violation, the run continues as it does for a diagram (drawn_run.hpp).
[[nodiscard]] BoundedRun bounded_run(const sim::Plan& plan, const Drawing& own, std::size_t memory = 120'000'000);

}  // namespace orrery::tools
