// The last numbers of a failure's sequence diagram: what the violating event did, or failed to do.
#pragma once

#include "tools/render/diagrams/scene/view_input.hpp"

namespace orrery::diagrams {

/// Afterward, the numbers are in the order of the rows. Does nothing without a violation.
void number_violating_event(LanePanel& panel, const ViewInput& input);

}  // namespace orrery::diagrams
