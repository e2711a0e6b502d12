// Draws the ring of a RingPanel: a band in the colors of its owners, with keys on it. Outside it are the names of
// tokens or owners and of walked keys. Inside are the walks, or else the names of moved keys.
#pragma once

#include "tools/render/diagrams/layout/panel_area.hpp"

namespace orrery::diagrams {

/// The height of the smallest ring, which has no labels.
[[nodiscard]] double ring_height_min();

/// As large as fits in `width` and `height`, and centered in the width. The result has only the height that it needs.
[[nodiscard]] DrawnPanel draw_ring_circle(const RingPanel& panel, const Theme& theme, double width, double height);

}  // namespace orrery::diagrams
