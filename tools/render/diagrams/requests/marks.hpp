// The marks of a requests diagram: the chosen messages and faults, and what the nodes reported around them.
#pragma once

#include "tools/render/diagrams/requests/focus.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"

namespace orrery::diagrams::requests {

/// A panel in rows, all of whose marks are required. Clients are on the left of the servers that they call.
[[nodiscard]] LanePanel panel_of(const ViewInput& input, const Activity& activity, const Focus& focus);

}  // namespace orrery::diagrams::requests
