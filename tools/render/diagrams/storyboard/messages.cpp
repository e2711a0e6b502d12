// An arrow is a quadratic Bezier curve: straight between the rows, and bent inward within a row to pass other nodes.
// Its label lies on it, so that it is clear which arrow a label belongs to.
#include "tools/render/diagrams/storyboard/messages.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <tuple>
#include <utility>

#include "tools/render/diagrams/label_space.hpp"
#include "tools/render/diagrams/page.hpp"
#include "tools/render/diagrams/text_metrics.hpp"

namespace orrery::diagrams::storyboard {
namespace {

constexpr int kPathSteps = 40;
constexpr double kNodeClearance = kNodeRadius + 5;
constexpr double kLaneOffset = 6;                         // separates the two directions of a link
constexpr double kInFlightShare = 0.8, kLostShare = 0.7;  // of the way to the receiver
constexpr double kTipSize = 9;
constexpr double kMessageLabelWidthMax = 110;
constexpr double kOffArrowCost = 6, kDetachedCost = 200;  // in points of hidden line
constexpr std::size_t kArrowsMax = 8;                     // unless a single broadcast has more
constexpr std::size_t kArrowsWithBackgroundMax = 4;
constexpr std::size_t kCutLinksMax = 4;

// How a message relates to the frame's event, most important first.
enum class Relevance { cause, effect, background };

double distance_between(Point a, Point b) { return std::sqrt((a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y)); }

struct MessagePath {
  std::vector<Point> done, ahead;  // `ahead` is empty once the message is delivered
  Fate fate = Fate::in_flight;
};

// The messages with the same sender and label.
struct Broadcast {
  MessageLook look;
  std::vector<std::string> label;
  std::vector<MessagePath> paths;
  Rect label_box;
  bool is_cut = false;  // the paths are links that are cut, not messages
};

bool is_on_stage(const Stage& stage, const Route& route) {
  return route.first != route.second && stage.seats.contains(route.first) && stage.seats.contains(route.second);
}

std::vector<Point> points_between(const Stage& stage, const Seat& from, const Seat& to) {
  const Point a = from.center;
  const Point b = to.center;
  const double length = distance_between(a, b);
  const Point lane{(a.y - b.y) / length * kLaneOffset, (b.x - a.x) / length * kLaneOffset};
  const bool passes_node = from.is_upper == to.is_upper && length > (from.width + to.width) / 2 + 1;
  const double bend =
      passes_node ? std::min(stage.lower - stage.upper, 2 * kNodeClearance + length / 6) * (from.is_upper ? 1 : -1) : 0;
  std::vector<Point> points;
  for (int step = 0; step <= kPathSteps; ++step) {
    const double t = static_cast<double>(step) / kPathSteps;
    const Point point{a.x + (b.x - a.x) * t + lane.x, a.y + (b.y - a.y) * t + lane.y + 2 * t * (1 - t) * bend};
    const bool is_middle = std::abs(step - kPathSteps / 2) <= 2;
    if (is_middle || std::min(distance_between(point, a), distance_between(point, b)) >= kNodeClearance)
      points.push_back(point);
  }
  return points;
}

MessagePath path_of(const Stage& stage, const Route& route, Fate fate) {
  const std::vector<Point> points = points_between(stage, stage.seats.at(route.first), stage.seats.at(route.second));
  if (fate == Fate::delivered) return {points, {}, fate};
  const double share = fate == Fate::lost ? kLostShare : kInFlightShare;
  const auto farthest = points.begin() + static_cast<std::ptrdiff_t>(static_cast<double>(points.size()) * share);
  const auto end = std::find_if(points.begin() + 2, farthest, [&](Point point) {
    return std::ranges::any_of(stage.walls, [&](double x) { return std::abs(point.x - x) < kTipSize; });
  });
  return {{points.begin(), end}, {end - 1, points.end()}, fate};
}

Relevance relevance_of(const Transfer& transfer, const KeyEvent& event) {
  if (transfer.fate == Fate::delivered) return Relevance::cause;
  const bool is_own = event.involves(transfer.from) || event.topic == Topic::violation;
  return is_own && transfer.record >= event.begin ? Relevance::effect : Relevance::background;
}

// The links that a fault has cut, drawn like lost messages. Empty if there are too many to draw.
Broadcast cut_links(const Theme& theme, const Stage& stage, const FaultPhase& fault) {
  Broadcast links{{theme.cut, theme.cut_text}, {fault.one_way ? "cut one way" : "link cut"}, {}, {}, true};
  if (fault.groups.size() != 2 || !stage.walls.empty()) return links;
  for (const std::size_t from : fault.groups[0])
    for (const std::size_t to : fault.groups[1])
      if (is_on_stage(stage, {from, to}) && groups_with(fault, from).size() == 1 && groups_with(fault, to).size() == 1)
        links.paths.push_back(path_of(stage, {from, to}, Fate::lost));
  if (links.paths.size() > kCutLinksMax) links.paths.clear();
  return links;
}

std::vector<Broadcast> broadcasts_of(const Theme& theme, const Story& story, const Stage& stage,
                                     const Snapshot& frame) {
  std::map<std::tuple<Relevance, std::size_t, std::string>, Broadcast> by_priority;
  for (const auto& [route, transfers] : frame.messages) {
    if (!is_on_stage(stage, route)) continue;
    const Sent& sent = *transfers.front().sent;
    const std::string& label = sent.label.empty() ? sent.type : sent.label;
    Broadcast& broadcast = by_priority[{relevance_of(transfers.front(), frame.event), route.first, label}];
    broadcast.look = theme.message(type_of(story, sent).family, type_of(story, sent).reply);
    broadcast.label = wrap_text(label, kMessageLabelWidthMax, kTextLeast);
    broadcast.paths.push_back(path_of(stage, route, transfers.front().fate));
  }
  std::vector<Broadcast> broadcasts;
  std::size_t arrows = 0;
  for (auto& [key, broadcast] : by_priority) {
    arrows += broadcast.paths.size();
    const bool is_background = std::get<Relevance>(key) == Relevance::background;
    if (!broadcasts.empty() && arrows > (is_background ? kArrowsWithBackgroundMax : kArrowsMax)) break;
    broadcasts.push_back(std::move(broadcast));
  }
  return broadcasts;
}

// The length of the lines that a label would hide. Those of its own arrows count less.
double hiding_cost(const Rect& box, const Broadcast& own, const std::vector<Broadcast>& all) {
  double cost = 0;
  for (const Broadcast& broadcast : all)
    for (const MessagePath& path : broadcast.paths)
      for (std::size_t i = 1; i < path.done.size(); ++i)
        cost += hidden_length(path.done[i - 1], path.done[i], box) * (&broadcast == &own ? 0.25 : 1);
  return cost;
}

// The best free place on one of the arrows or beside it.
std::optional<Rect> label_place(const Broadcast& own, const std::vector<Broadcast>& all, const Rect& bounds,
                                const std::vector<Rect>& taken) {
  double width = 0;
  for (const std::string& line : own.label) width = std::max(width, text_width(line, kTextLeast) + 4);
  const double height = kTextLine * static_cast<double>(own.label.size());
  const double dx = (width + kTipSize) / 2;
  const double dy = (height + kTipSize) / 2;
  const double past_node = kNodeClearance + kLaneOffset + height / 2 + 1;  // for a short arrow between neighbors
  std::optional<Rect> best;
  double best_cost = std::numeric_limits<double>::infinity();
  for (const MessagePath& path : own.paths)
    for (const Point point : path.done)
      for (const Point shift : {Point{0, 0}, {0, -dy}, {0, dy}, {-dx, 0}, {dx, 0}, {0, -past_node}, {0, past_node}}) {
        const Rect box = around({point.x + shift.x, point.y + shift.y}, width, height);
        if (!contains(bounds, box) || std::ranges::any_of(taken, [&](const Rect& rect) { return overlap(rect, box); }))
          continue;
        const double cost = hiding_cost(box, own, all) +
                            (std::abs(shift.y) == past_node ? kDetachedCost
                             : shift.x == 0 && shift.y == 0 ? 0
                                                            : kOffArrowCost) +
                            distance_between(point, path.done[path.done.size() / 2]) / 10;
        if (cost < best_cost) std::tie(best, best_cost) = std::pair(box, cost);
      }
  return best;
}

// Removes the broadcasts whose label has no room.
void place_labels(std::vector<Broadcast>& broadcasts, const Stage& stage) {
  const Rect bounds{stage.area.left, stage.upper - kNodeClearance, stage.area.right,
                    std::min(stage.area.bottom, stage.lower + kNodeClearance)};
  std::vector<Rect> taken;
  for (const Broadcast& broadcast : broadcasts)
    for (const MessagePath& path : broadcast.paths)
      taken.push_back(around(path.done.back(), kTipSize - 1, kTipSize - 1));
  for (const auto& [node, seat] : stage.seats)
    taken.push_back(around(seat.center, 2 * kNodeClearance, 2 * kNodeClearance));
  for (const double x : stage.walls) taken.push_back(around({x, bounds.center().y}, kTipSize, bounds.height()));
  for (Broadcast& broadcast : broadcasts) {
    broadcast.label_box = label_place(broadcast, broadcasts, bounds, taken).value_or(Rect{});
    taken.push_back(broadcast.label_box);
  }
  std::erase_if(broadcasts, [](const Broadcast& broadcast) { return broadcast.label_box.width() == 0; });
}

// The cubic Bezier curve through evenly spaced points of a quadratic one.
std::vector<Point> curve_through(const std::vector<Point>& points) {
  const Point a = points.front();
  const Point b = points.back();
  const double sag = (points[points.size() / 2].y + points[(points.size() - 1) / 2].y - a.y - b.y) * 2 / 3;
  return {a, {(2 * a.x + b.x) / 3, (2 * a.y + b.y) / 3 + sag}, {(a.x + 2 * b.x) / 3, (a.y + 2 * b.y) / 3 + sag}, b};
}

void paint_path(Canvas& canvas, const Theme& theme, const MessagePath& path, const MessageLook& look) {
  const bool is_lost = path.fate == Fate::lost;
  if (!path.ahead.empty()) canvas.curve(curve_through(path.ahead), {look.line, 1, "dotted"});
  canvas.curve(curve_through(path.done),
               {look.line, look.width, is_lost ? "dashed" : "solid", is_lost ? "none" : "normal"});
  if (is_lost) paint_cross(canvas, path.done.back(), 3.5, {theme.violation, 1.8});
}

}  // namespace

std::size_t paint_transfers(Canvas& canvas, const Theme& theme, const Story& story, const Stage& stage,
                            const Snapshot& frame) {
  std::vector<Broadcast> broadcasts = broadcasts_of(theme, story, stage, frame);
  for (const FaultPhase* fault : frame.cluster.faults()) broadcasts.push_back(cut_links(theme, stage, *fault));
  place_labels(broadcasts, stage);
  std::size_t omitted = 0;
  for (const auto& [route, transfers] : frame.messages)
    if (is_on_stage(stage, route)) omitted += transfers.size();
  canvas.section("messages");
  for (const Broadcast& broadcast : broadcasts) {
    for (const MessagePath& path : broadcast.paths) paint_path(canvas, theme, path, broadcast.look);
    if (!broadcast.is_cut) omitted -= broadcast.paths.size();
  }
  for (const Broadcast& broadcast : broadcasts) {
    const Rect& box = broadcast.label_box;
    canvas.box(box, {theme.background, {}});
    for (std::size_t i = 0; i < broadcast.label.size(); ++i)
      canvas.text({box.center().x, box.top + kTextLine * (static_cast<double>(i) + 0.5)}, broadcast.label[i],
                  {kTextLeast, broadcast.look.text});
  }
  return omitted;
}

}  // namespace orrery::diagrams::storyboard
