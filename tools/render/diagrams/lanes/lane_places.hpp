// Places the lanes across the time axis: as columns if time runs down, and as bands if it runs right.
#pragma once

#include <vector>

#include "tools/render/diagrams/lanes/places.hpp"

namespace orrery::diagrams::lane_engine {

/// The part of the page along which time runs. The names of the lanes come before it.
[[nodiscard]] Range time_range(const LanePanel& panel, const PanelArea& area);

/// The least size of each lane.
[[nodiscard]] std::vector<double> least_lane_sizes(const LanePanel& panel, const PanelArea& area);
/// The size that the lanes of a page can share.
[[nodiscard]] double space_for_lanes(const LanePanel& panel, const PanelArea& area);

/// If time runs right, `axis` tells which labels need a line of their own; it is null in rows. Lanes that do not fit
/// exceed the area.
[[nodiscard]] LanePlaces place_lanes(const LanePanel& panel, const PanelArea& area, const TimeAxis* axis);

}  // namespace orrery::diagrams::lane_engine
