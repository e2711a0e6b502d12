// A finished page of a diagram, ready to be written to a file (render.hpp).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/render/diagrams/output/canvas.hpp"

namespace orrery::diagrams {

inline constexpr double kPageMargin = 20;  ///< left and right
/// The minimum text size on any page, in points of its drawing.
inline constexpr double kTextLeast = 8.5;
/// The width of a drawing for a slide: shown 1280 pixels wide, its smallest text is 20 pixels.
inline constexpr double kSlideWidth = 544;

struct Figure {
  std::string dot{};  ///< for `neato -n2`
  Canvas canvas{};    ///< what `dot` was written from
  Color background{};
  double width = 0, height = 0;      ///< in points
  std::string alt{};                 ///< a text description, for screen readers
  std::string note{};                ///< for the console: what is omitted, and how to see it
  std::optional<TimeSpan> window{};  ///< set if it has a time axis
  std::size_t crowding = 0;          ///< labels that became callouts or were omitted
  bool is_frame = false;             ///< of an animation
};

}  // namespace orrery::diagrams
