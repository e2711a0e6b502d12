// The terms of a grant and the reason for its end, which the facts have but their labels often omit.
#pragma once

#include <vector>

#include "tools/render/diagrams/intervals.hpp"

namespace orrery::diagrams {

/// Sets the `words` of each grant to its time limit and to what distinguishes it from other grants: "lease 10s",
/// "shared". A grant without `last_words` gets the label of a fact about its holder in the event that ended it.
void describe_grants(const TraceFile& trace, std::vector<Interval>& intervals);

}  // namespace orrery::diagrams
