// Marks refer to lanes by index, so selecting or reordering lanes renumbers them.
#include "tools/render/diagrams/scene/lane_panel.hpp"

#include <algorithm>

namespace orrery::diagrams {

Index LanePanel::add_lane(Mark name, std::optional<ValueAxis> values) {
  lanes.push_back({std::move(name), std::move(values)});
  return static_cast<Index>(lanes.size() - 1);
}

Index LanePanel::lane_of(std::size_t node) const {
  const auto found = std::ranges::find_if(lanes, [&](const Lane& lane) { return lane.name.node == node; });
  return node == none || found == lanes.end() ? none : static_cast<Index>(found - lanes.begin());
}

LanePanel LanePanel::with_lanes(const std::vector<Index>& kept) const {
  LanePanel panel{.direction = direction, .axis = axis, .window = window, .pages = pages, .ticks = ticks};
  std::vector<Index> moved(lanes.size(), none);
  for (const Index lane : kept) moved[lane] = panel.add_lane(lanes[lane].name, lanes[lane].axis);
  const auto copy = [&](const auto& marks, auto& into) {
    for (const auto& each : marks)
      if (each.lane == none || moved[each.lane] != none)
        into.emplace_back(each).lane = each.lane == none ? none : moved[each.lane];
  };
  copy(points, panel.points);
  copy(spans, panel.spans);
  copy(series, panel.series);
  for (ArrowMark arrow : arrows) {
    arrow.from = moved[arrow.from];
    arrow.to = moved[arrow.to];
    if (arrow.from != none && arrow.to != none) panel.arrows.push_back(std::move(arrow));
  }
  return panel;
}

void visit_marks(LanePanel& panel, const MarkVisitor& visit) {
  for (PointMark& point : panel.points) visit(point.mark);
  for (ArrowMark& arrow : panel.arrows) visit(arrow.mark);
  for (SpanMark& span : panel.spans) visit(span.mark);
  for (SeriesMark& series : panel.series) visit(series.mark);
  for (Lane& lane : panel.lanes) visit(lane.name);
}

}  // namespace orrery::diagrams
