// Lays out a scene on as many pages as it needs, each with its title, legend and footer.
#pragma once

#include <vector>

#include "tools/render/diagrams/output/figure.hpp"
#include "tools/render/diagrams/scene/scene.hpp"

namespace orrery::diagrams {

/// In points. Only paper can be wide. On a slide, this excludes `options.above`.
[[nodiscard]] PageShape page_shape(const ViewOptions& options, bool is_wide = false);

/// The scale at which a drawing fits on A4, in portrait or landscape, whichever is larger. At most 1.
[[nodiscard]] double print_scale(double width, double height);

/// Whether a page did not have to shrink so far that its text is too small to read.
[[nodiscard]] bool is_legible(const Figure& page, const ViewOptions& options);

[[nodiscard]] std::vector<Figure> pages_of(Scene scene, const ViewOptions& options);

}  // namespace orrery::diagrams
