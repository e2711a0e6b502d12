// Places instants along the time axis: to scale, or in rows.
#pragma once

#include <functional>

#include "tools/render/diagrams/lanes/places.hpp"

namespace orrery::diagrams::lane_engine {

/// REQUIRES: panel.axis is set.
[[nodiscard]] TimePlaces place_to_scale(const LanePanel& panel, const PanelArea& area);

struct RowCounts {
  std::size_t pages = 0;
  std::size_t cut_arrows = 0;   ///< by page breaks
  std::size_t open_arrows = 0;  ///< the most slanted arrows that pass one row
};

/// Stops counting once there are more than `limit` pages.
[[nodiscard]] RowCounts count_rows(const LanePanel& panel, const LanePlaces& places, const PanelArea& area,
                                   std::size_t limit);

/// Calls `use` for each page, in order.
void place_in_rows(const LanePanel& panel, const LanePlaces& places, const PanelArea& area,
                   const std::function<void(const TimePlaces& page)>& use);

}  // namespace orrery::diagrams::lane_engine
