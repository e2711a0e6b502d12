// The text that surrounds the panels of a page. Each block wraps at `width`, and has no height if it has no text.
#pragma once

#include <span>
#include <string>

#include "tools/render/diagrams/layout/panel_area.hpp"

namespace orrery::diagrams {

/// The title, the note, the headline, the entries and the caption. `page_number`, such as "2 of 3", may be empty.
[[nodiscard]] DrawnPanel draw_heading(const Scene& scene, const std::string& page_number, double width,
                                      const ViewOptions& options);

/// The numbered captions of a panel's margin, in the columns that need the least height, and in smaller type if that
/// exceeds `height`. A hidden caption keeps its space.
[[nodiscard]] DrawnPanel draw_captions(std::span<const Mark> captions, double width, double height,
                                       const ViewOptions& options);

[[nodiscard]] DrawnPanel draw_part_title(const Part& part, double width, const ViewOptions& options);

/// The violation and the remarks. They keep their space while ViewOptions::reveal withholds them.
[[nodiscard]] DrawnPanel draw_conclusion(const Scene& scene, double width, const ViewOptions& options);

[[nodiscard]] DrawnPanel draw_footer(const Scene& scene, double width, const ViewOptions& options);

}  // namespace orrery::diagrams
