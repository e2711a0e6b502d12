// The table of views: the command line, catalogues and tests know every one of them from here.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "tools/render/diagrams/presentation.hpp"
#include "tools/render/diagrams/view.hpp"

namespace orrery::diagrams {

// All views; the first is the default.
[[nodiscard]] std::span<const View> views();

// Null if none has this name.
[[nodiscard]] const View* find_view(std::string_view name);

// Whether the view needs the run to continue after a violation. A ring does, because the violation comes before the
// nodes are sent their shares (ring_shares.hpp).
[[nodiscard]] inline bool shows_consequences(const View& view) { return view.time_right || view.name == "ring"; }

// One run under the author's names. Throws as the view does. REQUIRES: the view draws one run.
[[nodiscard]] std::vector<Figure> draw_presented(const View& view, const Recording& recording,
                                                 const ViewOptions& options, const Presentation& presentation);

// Two runs in one view: on one page if they fit (beside.hpp), or else one after the other.
[[nodiscard]] std::vector<Figure> draw_both(const View& view, const Recording& a, const Recording& b,
                                            const ViewOptions& options);

}  // namespace orrery::diagrams
