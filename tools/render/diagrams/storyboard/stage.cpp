// A role has a shape as well as a color: a double circle for an active node, a hexagon for a contender and a plain
// circle otherwise. Clients are squares.
#include "tools/render/diagrams/storyboard/stage.hpp"

#include <algorithm>
#include <utility>

#include "tools/render/diagrams/circle.hpp"
#include "tools/render/diagrams/page.hpp"
#include "tools/render/diagrams/text_metrics.hpp"

namespace orrery::diagrams::storyboard {
namespace {

constexpr double kNodeNameSize = 11;
constexpr double kCaptionOffset = kNodeRadius + 7;  // from the center of a node, past its timer
constexpr double kRowDistanceMin = 56;
constexpr double kBrickWidth = 7, kBrickHeight = 12;
constexpr double kTimerTurnsMax = 0.85;  // a closed ring would look like an active node's
constexpr double kBoldWidening = 1.08;

struct CaptionLine {
  std::string text;
  bool is_bold = false;
};

bool fits_in_node(const std::string& name) { return text_width(name, kNodeNameSize, true) <= 2 * kNodeRadius - 6; }

std::vector<CaptionLine> caption_lines(const std::string& name, const std::vector<std::string>& captions,
                                       const Seat& seat) {
  std::vector<CaptionLine> lines;
  const auto add = [&](const std::string& text, bool is_bold) {
    for (std::string& line : wrap_text(text, (seat.width - kBrickWidth) / (is_bold ? kBoldWidening : 1), kTextLeast))
      lines.push_back({std::move(line), is_bold});
  };
  if (!fits_in_node(name)) add(name, true);
  for (std::size_t i = 0; i < captions.size(); ++i) add(captions[i], i == 0 && fits_in_node(name));
  return lines;
}

// How many of a side's nodes are in the upper row. Clients get the lower row to themselves if the rows stay balanced.
std::size_t upper_count(const Story& story, const std::vector<std::size_t>& side, double width) {
  const auto clients =
      static_cast<std::size_t>(std::ranges::count_if(side, [&](std::size_t node) { return story.is_client(node); }));
  const std::size_t others = side.size() - clients;
  const bool fits = static_cast<double>(std::max(clients, others)) * kColumnWidthMin <= width;
  return fits && others > 0 && clients >= others ? others : (side.size() + 1) / 2;
}

void paint_wall(Canvas& canvas, const Theme& theme, double x, const Rect& area) {
  for (int brick = 0; (brick + 1) * kBrickHeight <= area.height(); ++brick)
    canvas.box(around({x, area.top + (brick + 0.5) * kBrickHeight}, kBrickWidth - 1, kBrickHeight - 1.5),
               {theme.cut, {}});
}

void paint_body(Canvas& canvas, const Theme& theme, const TraceNode& node, const NodeState& state, Point center) {
  const RoleLook& look = theme.role(state.role.style);
  const bool is_down = state.status == NodeStatus::crashed || state.status == NodeStatus::halted;
  const bool is_active = !is_down && state.role.style == RoleStyle::active;
  const bool is_contending = !is_down && state.role.style == RoleStyle::contending;
  const bool is_filled = (is_active || is_contending) && state.status == NodeStatus::up;
  const char* shape = node.kind == "client" ? "square" : is_contending ? "hexagon" : "circle";
  const double size = 2 * kNodeRadius - (node.kind == "client" ? 4 : 0);
  BoxStyle style{is_filled ? look.pill_fill : theme.header_fill, is_filled ? look.stroke : theme.header_stroke, 1.4};
  style.dashed = state.status != NodeStatus::up;
  if (is_active) canvas.shape(shape, center, size + 6, {{}, look.stroke, 1.4}, {}, {.color = theme.ink});
  canvas.shape(shape, center, size, style, {}, {.color = theme.ink});
  if (is_down) paint_cross(canvas, center, kNodeRadius - 3, {theme.violation + "70", 3});
  if (state.status == NodeStatus::paused)
    for (const double x : {4.0, 9.0})
      canvas.box(around({center.x + kNodeRadius + x + 2, center.y}, 3, 12), {theme.ink, {}});
  if (fits_in_node(node.name))
    canvas.text(center, node.name, {kNodeNameSize, is_filled ? look.pill_text : theme.ink, true});
}

}  // namespace

Sides sides_of(const Story& story, const Cluster& cluster, const std::vector<std::size_t>& nodes) {
  std::map<std::vector<std::size_t>, std::vector<std::size_t>> by_groups;
  for (const std::size_t node : nodes) {
    std::vector<std::size_t> groups;  // the node's group in each partition
    for (const FaultPhase* fault : cluster.faults()) {
      if (fault->groups.size() < 2) continue;
      const std::vector<std::size_t> own = groups_with(*fault, node);
      if (fault->one_way || (own.size() != 1 && !story.is_client(node))) return {nodes};
      groups.push_back(own.empty() ? fault->groups.size() - 1 : own.back());
    }
    by_groups[groups].push_back(node);
  }
  Sides sides;
  for (auto& [groups, side] : by_groups) sides.push_back(std::move(side));
  std::ranges::sort(sides);
  return sides;
}

std::size_t columns_of(const Sides& sides) {
  std::size_t columns = 0;
  for (const auto& side : sides) columns += (side.size() + 1) / 2;
  return columns;
}

Stage lay_out_stage(const Story& story, const Sides& sides, std::span<const Snapshot> frames, const Rect& area) {
  Stage stage{area, {}, {}};
  double left = area.left;
  for (const std::vector<std::size_t>& side : sides) {
    if (left > area.left) stage.walls.push_back(left);
    const double width =
        area.width() * static_cast<double>(columns_of({side})) / static_cast<double>(columns_of(sides));
    const std::size_t upper = upper_count(story, side, width);
    for (std::size_t i = 0; i < side.size(); ++i) {
      const double column = width / static_cast<double>(i < upper ? upper : side.size() - upper);
      stage.seats[side[i]] = {
          {left + column * (static_cast<double>(i < upper ? i : i - upper) + 0.5), 0}, column, i < upper};
    }
    left += width;
  }
  double above = 0;
  double below = 0;
  for (const Snapshot& frame : frames)
    for (const auto& [node, seat] : stage.seats) {
      const std::size_t lines = caption_lines(story.nodes[node].name, frame.captions[node], seat).size();
      double& room = seat.is_upper ? above : below;
      room = std::max(room, kCaptionOffset + kTextLine * static_cast<double>(lines));
    }
  stage.upper = area.top + above;
  stage.lower = std::max(area.bottom - below, stage.upper + kRowDistanceMin);
  stage.area.bottom = stage.lower + below;
  for (auto& [node, seat] : stage.seats) seat.center.y = seat.is_upper ? stage.upper : stage.lower;
  return stage;
}

void paint_nodes(Canvas& canvas, const Theme& theme, const Story& story, const Stage& stage, const Snapshot& frame,
                 TraceTime timer_max) {
  if (!stage.walls.empty()) canvas.section("partition");
  for (const double x : stage.walls) paint_wall(canvas, theme, x, stage.area);
  canvas.section("nodes");
  for (const auto& [node, seat] : stage.seats) {
    paint_body(canvas, theme, story.nodes[node], frame.cluster.node(node), seat.center);
    if (const auto timer = frame.timers.find(node); timer != frame.timers.end() && timer->second > 0)
      canvas.curve(arc_points(seat.center, kNodeRadius + 4, 0,
                              kTimerTurnsMax * static_cast<double>(timer->second) / static_cast<double>(timer_max)),
                   {theme.role(RoleStyle::contending).stroke, 2.5});
    const std::vector<CaptionLine> lines = caption_lines(story.nodes[node].name, frame.captions[node], seat);
    double y = seat.center.y +
               (seat.is_upper ? -kCaptionOffset - kTextLine * static_cast<double>(lines.size()) : kCaptionOffset);
    for (const CaptionLine& line : lines) {
      canvas.text({seat.center.x, y + kTextLine / 2}, line.text, {kTextLeast, theme.ink, line.is_bold});
      y += kTextLine;
    }
  }
}

void paint_cross(Canvas& canvas, Point center, double radius, const LineStyle& style) {
  for (const double rise : {-radius, radius})
    canvas.line({{center.x - radius, center.y - rise}, {center.x + radius, center.y + rise}}, style);
}

}  // namespace orrery::diagrams::storyboard
