// Records the run for a diagram, as far as the diagram reaches. After a violation the run continues briefly, so that
// the diagram shows the consequences.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/report/diagrams/drawing.hpp"
#include "tools/report/diagrams/tracing.hpp"

namespace orrery::tools {

/// The maximum number of events recorded for a diagram, which takes about two gigabytes of memory.
inline constexpr std::uint64_t drawn_events_most = 1'000'000;

/// So much is recorded on either side of a window, so that the messages in flight at its ends are complete.
inline constexpr trace::TraceTime beyond_window = 1'000'000'000;

/// How much of a run a drawing needs.
[[nodiscard]] trace::Reach reach_of(const Drawing& drawing, std::uint64_t events_most = drawn_events_most);

/// A run ends at a violation. For a view that shows consequences, this continues it: to the end of the requested
/// window, or for a twelfth of the time before the violation, and until every question is answered. If that is too much
/// to record, the run is unchanged. Throws Nondeterminism. REQUIRES: `run` is that of `spec`, recorded with `limits`.
[[nodiscard]] RecordedRun with_consequences(const sim::Plan& plan, const RunSpec& spec, const Drawing& drawing,
                                            RecordLimits limits, RecordedRun run);
/// The same, but makes the run too.
[[nodiscard]] RecordedRun drawn_run(const sim::Plan& plan, const RunSpec& spec, const Drawing& drawing,
                                    std::uint64_t events_most = drawn_events_most);

/// The same plan without properties. Its run is identical up to a violation, and then continues.
[[nodiscard]] sim::Plan unjudged(sim::Plan plan);

/// The unchecked run, annotated with the violation of the checked one. Throws Nondeterminism if they differ before the
/// violation.
[[nodiscard]] diagrams::Recording with_fall(const sim::Plan& plan, const RunSpec& spec, diagrams::TraceFile longer,
                                            const diagrams::TraceFile& fallen);

/// The runs that a scenario's diagram shows: its only run; two variants, or the first and last point of a sweep, side
/// by side; the variants named by `--variants` or the key `draw`; or else the first run.
struct ChosenRuns {
  std::vector<const scenario::Scenario*> runs;  ///< one or two
  std::string others;                           ///< describes the runs that are not drawn; may be empty
};
/// Throws BadInput for an unknown variant. REQUIRES: there is a scenario.
[[nodiscard]] ChosenRuns choose_runs(const std::vector<scenario::Scenario>& scenarios, const Drawing& drawing);

}  // namespace orrery::tools
