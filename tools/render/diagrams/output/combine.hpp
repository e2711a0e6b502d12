// Combines the figures of one drawing into a single image: stacked from top to bottom, or as an animation.
#pragma once

#include <limits>
#include <string>
#include <vector>

#include "tools/render/diagrams/output/figure.hpp"

namespace orrery::diagrams {

// The DOT text of the figures, one below the other. Figures after the first that would end below `height_max` (in
// points) are omitted, and a last line says so. REQUIRES: at least one figure.
[[nodiscard]] std::string stacked_dot(const std::vector<Figure>& figures,
                                      double height_max = std::numeric_limits<double>::infinity());

// One SVG with the pages one below the other. REQUIRES: at least one page, each written by Graphviz.
[[nodiscard]] std::string stacked_svg(const std::vector<std::string>& pages);

// One SVG that shows the frames in a loop. It uses CSS and no script, so it plays in an <img> element. The last frame
// is shown instead if the reader prefers reduced motion or the viewer cannot animate. REQUIRES: as for stacked_svg().
[[nodiscard]] std::string animated_svg(const std::vector<std::string>& frames);

}  // namespace orrery::diagrams
