// Draws two runs in one diagram, with the same view and scale: for example, a scenario and a variant that breaks it.
#pragma once

#include <functional>
#include <vector>

#include "tools/render/diagrams/view.hpp"

namespace orrery::diagrams {

using DrawRun = std::function<std::vector<Figure>(const Recording& recording, const ViewOptions& options)>;

// The runs are stacked if time runs to the right, and otherwise side by side. Each is titled with its variant or its
// swept values. The window comes from the options, or covers both runs. Returns one figure, or options.build of them,
// each showing both runs up to the same time. If they are not legible on one page, each run gets its own. Throws as the
// view does.
[[nodiscard]] std::vector<Figure> draw_beside(const DrawRun& draw_run, const Recording& a, const Recording& b,
                                              const ViewOptions& options);

}  // namespace orrery::diagrams
