// The only place that guesses meaning from labels and sentences. It serves traces that were written before systems
// declared their meaning, and checkers that return nothing but a sentence.
#pragma once

#include "tools/render/events/records.hpp"

namespace orrery::diagrams {

/// Fills in refusals, significance and the keys of operations unless the header says that they are declared. In any
/// trace, a violation that cites nothing gets the nodes, events, times, keys and log index that its evidence names.
/// O(records) per violation.
void infer_meaning(TraceFile& trace);

}  // namespace orrery::diagrams
