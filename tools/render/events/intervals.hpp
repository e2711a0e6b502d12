// Intervals of time that facts begin and end, as a trace's header declares them: what nodes believe they hold, and what
// they actually hold.
#pragma once

#include <vector>

#include "sim/trace/intervals.hpp"
#include "tools/render/events/records.hpp"
#include "tools/render/events/run_model.hpp"

namespace orrery::diagrams {

using trace::Interval;
using trace::Truth;

// Those that the header declares, in the order of their beginnings. O(records * intervals).
[[nodiscard]] std::vector<Interval> intervals_of(const TraceFile& trace, Truth truth = Truth::outlives_crash);

// The run's intervals, with each actual state split by the node that kept it (`by`). A single lock server keeps the
// state until it crashes. Replicated servers (those with a term) share it, and one at a time keeps it. In the
// gaps, the state still exists but no node can report it. O(records * intervals + truths * handovers).
[[nodiscard]] std::vector<Interval> kept_intervals(const Recording& recording);

}  // namespace orrery::diagrams
