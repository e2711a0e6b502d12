// The panel beside the nodes, with the data that the cluster manages: its hash ring, its locks or its logs.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "tools/render/diagrams/storyboard/snapshot.hpp"

namespace orrery::diagrams::storyboard {

enum class Panel { none, logs, locks, ring };

// The panel for all frames of a storyboard.
[[nodiscard]] Panel panel_for(const TraceHeader& header, std::span<const Snapshot> frames);

// Stays within `area`, and says what does not fit. `nodes` are those on the stage.
void paint_panel(Canvas& canvas, const Theme& theme, const TraceHeader& header, Panel panel, const Snapshot& frame,
                 const std::vector<std::size_t>& nodes, const Rect& area);

}  // namespace orrery::diagrams::storyboard
