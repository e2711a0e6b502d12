// The decisions that explain a plot: a balancer ejects a backend, a monitor restarts a node, a primary fails back.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/time_axis.hpp"

namespace orrery::diagrams {

/// The rare labeled facts of the window in order, as many as suit the page. `drawn`: types that the view shows anyway.
[[nodiscard]] std::vector<NoteMark> reactions_in(const TraceFile& trace, const Story& story, TimeSpan window,
                                                 const PageShape& page, const std::vector<std::string>& drawn);

/// The few operations beside a workload that name a node, such as `leave b2`. They count as reactions.
[[nodiscard]] std::vector<const Operation*> operator_commands(const Story& story);

}  // namespace orrery::diagrams
