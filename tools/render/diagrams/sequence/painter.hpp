// Draws one frame of a scene that has been laid out. Shape repeats color: a reply is dashed, a refusal has a hollow
// head and a bar, a lost message ends in a cross, and a role has its own width.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/sequence/layout.hpp"

namespace orrery::diagrams::sequence {

/// Returns the lines of the items' labels, as they were placed. REQUIRES: `frame` is in `layout.frames`.
std::vector<PlacedLabel> paint_frame(Canvas& canvas, const Theme& theme, const Scene& scene, const Layout& layout,
                                     const SceneFrame& frame);

/// The frame in sentences, for screen readers.
[[nodiscard]] std::string frame_text(const Scene& scene, const SceneFrame& frame);

}  // namespace orrery::diagrams::sequence
