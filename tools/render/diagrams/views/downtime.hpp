// What a failover cost: the phases of its downtime, and the requests that went to each node meanwhile.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/views/bars.hpp"
#include "tools/render/events/handovers.hpp"

namespace orrery::diagrams {

/// To the millisecond, or to the microsecond if it is shorter.
[[nodiscard]] std::string rounded_duration_text(TraceTime duration);

/// kNever if the service does not return. The last phase needs a client, so it may stay open although the service is
/// back.
[[nodiscard]] TraceTime end_of_downtime(const TraceHandover& spec, const Handover& handover);

/// "Phases: detect 409 ms, fence 404 ms".
[[nodiscard]] std::string phases_text(const Handover& handover);

/// Adds a bar for each phase, and the total after them. Failovers that overlap get lanes of their own.
void add_downtime_lanes(LanePanel& panel, const ViewInput& input, const std::vector<Handover>& handovers,
                        const std::string& name);

/// Adds a plot of the requests that were sent to each node, all to one scale.
void add_request_plots(LanePanel& panel, const ViewInput& input);

}  // namespace orrery::diagrams
