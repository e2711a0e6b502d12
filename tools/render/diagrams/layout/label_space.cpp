// Placement is greedy and exhaustive over the candidates: figures have some hundred labels, so nothing cleverer is
// needed.
#include "tools/render/diagrams/layout/label_space.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace orrery::diagrams {
namespace {

constexpr double kHiddenCost = 0.025;   // of each point of a line that the label hides
constexpr double kOrderCost = 0.03;     // of going one further down the candidates
constexpr double kSpoiltCost = 0.6;     // of a line of which little or no end is left
constexpr double kHiddenMost = 0.5;     // of a line
constexpr double kEndLength = 7;        // of the head of an arrow
constexpr double kRuleWidthMost = 4.2;  // a blocked area this narrow is a vertical line, which a callout line may cross

bool meets_any(const Rect& rect, const std::vector<Rect>& others) {
  return std::any_of(others.begin(), others.end(), [&](const Rect& other) { return overlap(rect, other); });
}

}  // namespace

double hidden_length(Point a, Point b, const Rect& rect) {
  if (std::max(a.x, b.x) < rect.left || std::min(a.x, b.x) > rect.right || std::max(a.y, b.y) < rect.top ||
      std::min(a.y, b.y) > rect.bottom)
    return 0;
  const auto part = part_within(a, b, rect);
  const double dx = b.x - a.x;
  const double dy = b.y - a.y;
  return part ? (part->second - part->first) * std::sqrt(dx * dx + dy * dy) : 0;
}

LabelSpace::Hiding LabelSpace::hidden(const Rect& rect) const {
  Hiding hiding;
  for (const Segment& line : lines_) {
    const double points = hidden_length(line.a, line.b, rect);
    if (points == 0) continue;
    hiding.points += points;
    const double length = std::hypot(line.b.x - line.a.x, line.b.y - line.a.y);
    const double share = std::min(1.0, kEndLength / std::max(length, 1.0));
    const Point head{line.b.x + (line.a.x - line.b.x) * share, line.b.y + (line.a.y - line.b.y) * share};
    if (points > kHiddenMost * length || hidden_length(head, line.b, rect) > 1) ++hiding.spoilt;
  }
  return hiding;
}

std::optional<Rect> LabelSpace::place(const std::vector<Rect>& candidates, bool on_walls) {
  std::optional<Rect> best;
  double least = 0;
  for (std::size_t i = 0; i < candidates.size(); ++i) {
    const Rect& rect = candidates[i];
    if (!contains(page_, rect) || meets_any(rect, taken_) || (!on_walls && meets_any(rect, walls_))) continue;
    const Hiding hiding = hidden(rect);
    if (!on_walls && hiding.spoilt > 0) continue;
    const double cost = kHiddenCost * hiding.points + kSpoiltCost * hiding.spoilt + kOrderCost * static_cast<double>(i);
    if (!best || cost < least) {
      best = rect;
      least = cost;
    }
  }
  if (best) taken_.push_back(*best);
  return best;
}

std::optional<LabelSpace::Callout> LabelSpace::place_callout(const std::vector<Point>& anchors, double width,
                                                             double height, std::size_t lines_most) {
  // The direction of the callout line, and so the corner or edge of the label at which it ends.
  constexpr Point directions[]{{1, 0}, {-1, 0}, {1, -1}, {-1, -1}, {1, 1}, {-1, 1}, {0, -1}, {0, 1}};
  for (const double length : {8.0, 14.0, 20.0, 27.0, 35.0, 44.0}) {
    std::vector<Callout> callouts;
    std::vector<Rect> rects;
    for (const Point anchor : anchors) {
      for (const Point way : directions) {
        const double reach = length / std::hypot(way.x, way.y);
        const Point end{anchor.x + way.x * reach, anchor.y + way.y * reach};
        const Rect rect =
            around({end.x + way.x * width / 2, way.x == 0 ? end.y + way.y * height / 2 : end.y}, width, height);
        const auto crosses = [&](const Rect& other) {
          return other.width() > kRuleWidthMost && hidden_length(anchor, end, other) > 0;
        };
        const auto is_hidden = [&](const Segment& line) { return hidden_length(line.a, line.b, rect) > 0; };
        if (std::ranges::any_of(taken_, crosses) ||
            std::cmp_greater(std::ranges::count_if(lines_, is_hidden), lines_most))
          continue;
        callouts.push_back({rect, anchor, end});
        rects.push_back(rect);
      }
    }
    const auto placed = place(rects, false);
    if (!placed) continue;
    const Callout& chosen = *std::ranges::find_if(callouts, [&](const Callout& callout) {
      return callout.rect.left == placed->left && callout.rect.top == placed->top;
    });
    // Later labels keep off the callout line.
    block({std::min(chosen.anchor.x, chosen.end.x), std::min(chosen.anchor.y, chosen.end.y) - 0.5,
           std::max(chosen.anchor.x, chosen.end.x) + 0.5, std::max(chosen.anchor.y, chosen.end.y)});
    return chosen;
  }
  return std::nullopt;
}

}  // namespace orrery::diagrams
