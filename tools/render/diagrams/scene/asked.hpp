// Resolves the view options to the nodes and the time window to draw.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "tools/render/diagrams/scene/view.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

// The requested nodes, or by default all except unused services. Throws
// std::invalid_argument for an unknown node name.
[[nodiscard]] std::vector<std::size_t> nodes_asked_for(const RunModel& model, const ViewOptions& options);

// The requested window of a run that ends at `end`: all of it by default, and never beyond its end. Throws
// std::invalid_argument if it would end before it begins.
[[nodiscard]] TimeSpan asked_window(const ViewOptions& options, TraceTime end);

// "the whole run of 5 s", "showing 0.98 to 1.2 s of 5 s".
[[nodiscard]] std::string window_text(TimeSpan window, const RunModel& model);

}  // namespace orrery::diagrams
