// Liang-Barsky clipping: a segment is clipped against the four sides, and whatever remains lies inside.
#include "tools/render/diagrams/output/geometry.hpp"

#include <algorithm>

namespace orrery::diagrams {

std::optional<std::pair<double, double>> part_within(Point a, Point b, const Rect& rect) {
  double enter = 0;
  double leave = 1;
  const auto clip = [&](double direction, double distance) {
    if (direction == 0) return distance >= 0;
    const double t = distance / direction;
    if (direction < 0) {
      enter = std::max(enter, t);
    } else {
      leave = std::min(leave, t);
    }
    return enter <= leave;
  };
  const double dx = b.x - a.x;
  const double dy = b.y - a.y;
  const bool inside = clip(-dx, a.x - rect.left) && clip(dx, rect.right - a.x) && clip(-dy, a.y - rect.top) &&
                      clip(dy, rect.bottom - a.y);
  if (!inside) return std::nullopt;
  return std::pair(enter, leave);
}

}  // namespace orrery::diagrams
