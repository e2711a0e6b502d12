// Draws a view: finds the key events, lets the view list its marks, hides and renames, and lays out the pages. Equal
// arguments give equal bytes. Each function returns at least one page, and throws as the view does.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/render/diagrams/output/figure.hpp"
#include "tools/render/diagrams/presentation.hpp"
#include "tools/render/diagrams/scene/view.hpp"

namespace orrery::diagrams {

/// REQUIRES: the view has `scenes`.
[[nodiscard]] std::vector<Figure> draw_view(const View& view, const Recording& recording, const ViewOptions& options,
                                            const Presentation& presentation = {});

/// What the first page says, for an export. REQUIRES: the view has `scenes`.
[[nodiscard]] Scene first_scene(const View& view, const Recording& recording, const ViewOptions& options,
                                const Presentation& presentation);

/// The entries of `show` that the diagram would not draw, each with the reason.
[[nodiscard]] std::map<std::string, std::string> unmatched_entries(const View& view, const Recording& recording,
                                                                   ViewOptions options,
                                                                   const Presentation& presentation,
                                                                   const std::set<std::string>& entries);

/// Two runs to the same scale: on one page if they are legible there, or else one after the other. If `b` has a `show`
/// and a `note` of its own, `options_of_b` has them.
[[nodiscard]] std::vector<Figure> draw_both(const View& view, const Recording& a, const Recording& b,
                                            const ViewOptions& options, const Presentation& presentation = {},
                                            const std::optional<ViewOptions>& options_of_b = {});

/// REQUIRES: the view has `plot`.
[[nodiscard]] std::vector<Figure> plot_view(const View& view, const SweepResults& results, const ViewOptions& options);

}  // namespace orrery::diagrams
