// The layout of printed sheets: what fits on an A4 page, and how large a diagram must be for its smallest text to be
// eight points, or seven where several exercises share a page. All lengths are in points.
#pragma once

#include <cstddef>
#include <span>

#include "tools/render/diagrams/draw.hpp"

namespace orrery::tools {

/// The space left for a diagram next to its questions, given their numbers of options. `is_first`: the page also has
/// the sheet's heading. If too little would be left, a question moves to the next page instead.
[[nodiscard]] double room_for_picture(std::span<const std::size_t> options, bool is_first);

struct PrintedSize {
  double width = 0, height = 0;
  bool on_its_side = false;  ///< landscape, because the diagram is wider than a portrait page
};

/// As large as fits in `room`, but never too small to read.
[[nodiscard]] PrintedSize printed_size(const diagrams::Figure& figure, double room);

/// The space for a diagram below an answered question. `is_first`: the page also has the lesson's introduction.
[[nodiscard]] double room_below_answer(std::size_t options, bool is_first);

/// The size of a small diagram next to its questions, chosen so that three such exercises fill a page.
inline constexpr double small_picture_width = 370, small_picture_widest = 440, small_picture_height = 272;

/// How wide such a picture is printed.
[[nodiscard]] double small_printed_width(const diagrams::Figure& figure);

/// All of a page but its heading.
[[nodiscard]] double room_of_page();

}  // namespace orrery::tools
