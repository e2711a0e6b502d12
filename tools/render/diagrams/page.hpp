// Fits a drawing onto a page the size of a slide or an A4 sheet, with legible text. What does not fit is omitted, and
// the page says so.
#pragma once

#include <functional>
#include <vector>

#include "tools/render/diagrams/view.hpp"

namespace orrery::diagrams {

// The minimum text size on any page, in points of its drawing.
inline constexpr double kTextLeast = 8.5;
// The minimum scale at which a diagram may be printed: its text is then 8 points.
inline constexpr double kPrintLeast = 8 / kTextLeast;
// The width of a drawing for a slide: shown 1280 pixels wide, its smallest text is 20 pixels.
inline constexpr double kSlideWidth = 544;
// From the top of a page to its caption.
inline constexpr double kAboveCaption = 33;

// Redraws with less and less until everything fits on the page: lower rows, no legend on a slide, and finally fewer
// nodes. Then adds the footer. A column may have any length. `of`: the runs that are drawn. `has_nodes`: the view can
// omit nodes. If time runs to the right and `options.pages` is above 1, omitted nodes get further pages, and the time
// is divided into slices until all labels fit, as far as that many pages allow.
using DrawPages = std::function<std::vector<Figure>(const ViewOptions& options)>;
[[nodiscard]] std::vector<Figure> fit_on_page(const DrawPages& draw, const std::vector<const Recording*>& of,
                                              const ViewOptions& options, bool has_nodes = true);

// The same of one run, drawn by `draw`.
[[nodiscard]] std::vector<Figure> draw_on_page(Draw draw, const Recording& recording, const ViewOptions& options,
                                               bool has_nodes = true);

// Adds the footer, gives a slide the standard height, and regenerates the graph. `left_out` describes what did not fit;
// it is shown even if the footer is off.
void finish_page(Figure& figure, const ViewOptions& options, const std::string& left_out = {});

// Whether the text on a finished page is large enough to read.
[[nodiscard]] bool can_be_read(const Figure& page, const ViewOptions& options);

// The scale at which a diagram fits on A4, in portrait or landscape, whichever is larger. At most 1.
[[nodiscard]] double print_scale(double width, double height);

}  // namespace orrery::diagrams
