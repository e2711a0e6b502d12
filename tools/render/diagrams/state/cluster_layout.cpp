// Nodes stand in two rows that face each other. Captions go on the outer side and messages stay between the rows, so
// neither can cover the other. A role has a shape as well as a color: a double outline for an active node, and a
// hexagon for a candidate. A delivered message reaches its receiver, one in flight continues as a dotted line, and a
// lost one ends in a cross.
#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include <fmt/format.h>

#include "tools/render/diagrams/layout/label_space.hpp"
#include "tools/render/diagrams/layout/panel_area.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"
#include "tools/render/diagrams/state/circle.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

constexpr double seat_radius = 16;
constexpr double seat_name_size = 10.5;
constexpr double seat_caption_offset = seat_radius + 7;  ///< from the center, past the timer
constexpr double seat_margin = 5;                        ///< on each side of a column
constexpr double row_distance_min = 76, row_distance_max = 140;

struct Seat {
  const ClusterPanel::Node* node = nullptr;
  Point center{};
  double width = 0;  ///< of its column
  bool is_upper = false;

  [[nodiscard]] double name_width() const { return text_width(node->name.text, seat_name_size, true) + 8; }
  [[nodiscard]] bool has_name_inside() const { return name_width() <= width - 4 * seat_margin; }
  [[nodiscard]] bool is_round() const {
    return !node->is_client && (!has_name_inside() || name_width() <= 2 * seat_radius + 2);
  }
  [[nodiscard]] Rect body() const {
    if (is_round()) return around(center, 2 * seat_radius, 2 * seat_radius);
    return around(center, std::max(has_name_inside() ? name_width() + 2 : 0, 2 * seat_radius), 2 * seat_radius - 4);
  }
  [[nodiscard]] std::vector<std::string> wrapped(const std::string& text, bool is_bold) const {
    constexpr double bold_widening = 1.08;
    return wrap_text(text, (width - 2 * seat_margin) / (is_bold ? bold_widening : 1), kTextLeast);
  }
};

struct Seating {
  std::vector<Seat> seats{};     ///< as ClusterPanel::nodes
  std::vector<double> blocks{};  ///< the x at which each begins
  double height = 0;
};

/// How many of a block's nodes are in the upper row. Clients get the lower row if that takes no extra column.
std::size_t upper_seats(const std::vector<Seat*>& block) {
  const auto servers =
      static_cast<std::size_t>(std::ranges::count_if(block, [](const Seat* seat) { return !seat->node->is_client; }));
  return servers > 0 && servers == block.size() / 2 ? servers : (block.size() + 1) / 2;
}

void place_seat_columns(Seating& seating, double width) {
  std::map<std::size_t, std::vector<Seat*>> blocks;
  for (Seat& seat : seating.seats)
    if (!seat.node->name.is_hidden) blocks[seat.node->block].push_back(&seat);
  const auto columns = [](const std::vector<Seat*>& block) { return std::ceil(static_cast<double>(block.size()) / 2); };
  double total = 0;
  for (const auto& [index, block] : blocks) total += columns(block);
  double left = 0;
  for (const auto& [index, block] : blocks) {
    seating.blocks.resize(index + 1, left);
    const double own = width * columns(block) / total;
    const std::size_t upper = upper_seats(block);
    for (std::size_t i = 0; i < block.size(); ++i) {
      Seat& seat = *block[i];
      seat.is_upper = i < upper;
      seat.width = own / static_cast<double>(seat.is_upper ? upper : block.size() - upper);
      seat.center.x = left + seat.width * (static_cast<double>(seat.is_upper ? i : i - upper) + 0.5);
    }
    left += own;
  }
}

/// On a slide, the rows give up space for captions only down to their minimum distance.
Seating seating_of(const ClusterPanel& panel, const PanelArea& area) {
  Seating seating;
  for (const ClusterPanel::Node& node : panel.nodes) seating.seats.push_back({&node});
  place_seat_columns(seating, area.width);
  double above = 0;
  double below = 0;
  for (const Seat& seat : seating.seats) {
    if (seat.node->name.is_hidden) continue;
    std::size_t lines = seat.has_name_inside() ? 0 : seat.wrapped(seat.node->name.text, true).size();
    for (const std::string& text : seat.node->longest_captions) lines += seat.wrapped(text, true).size();
    double& room = seat.is_upper ? above : below;
    room = std::max(room, label_line * static_cast<double>(lines));
  }
  const double free = area.height - area.reserved - 2 * seat_caption_offset;
  while (area.is_slide() && above + below > std::max(free - row_distance_min, 2 * label_line))
    (above > below ? above : below) -= label_line;
  const double distance =
      std::clamp(area.is_slide() ? free - above - below : row_distance_max, row_distance_min / 2, row_distance_max);
  for (Seat& seat : seating.seats) seat.center.y = above + seat_caption_offset + (seat.is_upper ? 0 : distance);
  seating.height = above + below + distance + 2 * seat_caption_offset;
  return seating;
}

void paint_cross_at(Canvas& canvas, Point center, double radius, const LineStyle& style) {
  for (const double rise : {-radius, radius})
    canvas.line({{center.x - radius, center.y - rise}, {center.x + radius, center.y + rise}}, style);
}

void paint_seat_body(Canvas& canvas, const Seat& seat, const Theme& theme) {
  const Mark& name = seat.node->name;
  const bool is_active = name.style == style_of(RoleStyle::active);
  const bool is_contending = name.style == style_of(RoleStyle::contending);
  Paint paint = paint_of(name.style.tone == Tone::role && !is_active && !is_contending ? Style{} : name.style, theme);
  paint.box.stroke_width = 1.3;
  const auto outline = [&](double growth, BoxStyle style) {
    const Rect body = seat.body();
    style.rounded = !seat.node->is_client && !seat.is_round();
    if (!seat.is_round()) return canvas.box(around(seat.center, body.width() + growth, body.height() + growth), style);
    canvas.shape(is_contending ? "hexagon" : "circle", seat.center, body.width() + growth, style, {},
                 {.color = theme.ink});
  };
  canvas.set_classes(classes_of("member", name));
  if (is_active) outline(6, {{}, paint.line, 1.3});
  outline(0, paint.box);
  if (name.style.tone == Tone::down) paint_cross_at(canvas, seat.center, seat_radius - 3, {theme.violation + "70", 3});
  if (seat.has_name_inside()) canvas.text(seat.center, name.text, {seat_name_size, paint.text_inside, true});
  if (seat.node->timer > 0 && seat.is_round()) {
    constexpr double turns_max = 0.85;  // a closed ring would look like the outline of an active node
    canvas.curve(arc_points(seat.center, seat_radius + 4, 0, turns_max * seat.node->timer),
                 {theme.role(RoleStyle::contending).stroke, 2.5});
  }
}

/// Paints a node with the captions that fit between it and the edge of the panel. Returns how many do not.
/// The first is always there, if need be cut short.
std::size_t paint_seat(Canvas& canvas, const Seat& seat, double height, const Theme& theme) {
  const double room = (seat.is_upper ? seat.center.y : height - seat.center.y) - seat_caption_offset + 1;
  const auto lines_max = static_cast<std::size_t>(std::max(room / label_line, 1.0));
  std::vector<std::pair<std::string, const Mark*>> lines;
  const auto is_bold = [&](const Mark* mark) { return mark == &seat.node->name || mark->style.tone == Tone::strong; };
  const auto add = [&](const Mark& mark) {
    std::vector<std::string> own = seat.wrapped(mark.text, is_bold(&mark));
    const bool fits = lines.size() + own.size() <= lines_max;
    if (!fits && !lines.empty()) return false;
    if (!fits) {
      own.resize(lines_max);
      own.back() += "…";
    }
    for (const std::string& line : own) lines.emplace_back(line, &mark);
    return fits;
  };
  if (!seat.has_name_inside()) add(seat.node->name);
  std::size_t omitted = 0;
  bool is_cut_off = false;
  for (const Mark& caption : seat.node->captions) {
    if (caption.is_hidden) continue;
    is_cut_off = is_cut_off || caption.style.tone == Tone::fault;
    if (!add(caption)) ++omitted;
  }
  const double extent = seat_caption_offset + label_line * static_cast<double>(lines.size());
  const double half = std::min(seat.width / 2 - 2, 75.0);
  if (is_cut_off)
    canvas.box({seat.center.x - half, seat.center.y - (seat.is_upper ? extent + 1 : seat_radius + 5),
                seat.center.x + half, seat.center.y + (seat.is_upper ? seat_radius + 5 : extent + 1)},
               {theme.cut + "22", theme.cut, 1, true, true});
  paint_seat_body(canvas, seat, theme);
  double y = seat.center.y + (seat.is_upper ? -extent : seat_caption_offset) + label_line / 2;
  for (const auto& [text, mark] : lines) {
    canvas.set_classes(classes_of("label", *mark));
    canvas.text({seat.center.x, y}, text,
                {kTextLeast, paint_of(is_bold(mark) ? Style{} : mark->style, theme).text, is_bold(mark)});
    y += label_line;
  }
  return omitted;
}

void paint_brick_wall(Canvas& canvas, double x, double height, const Theme& theme) {
  constexpr double brick = 12;
  for (int i = 0; (i + 1) * brick <= height; ++i)
    canvas.box(around({x, (i + 0.5) * brick}, 6, brick - 1.5), {theme.cut, {}});
}

/// A quadratic Bezier curve between the centers of two nodes, and the part of it that is drawn.
struct MessagePath {
  const ClusterPanel::Message* message = nullptr;
  Point from{}, bend{}, to{};
  double begin = 0, end = 1;  ///< where it leaves the sender and reaches the receiver
  double stop = 1;            ///< where the message is: `end` if it was delivered

  /// The polar form: (t, t) is a point of the curve, and (s, t) is the control point of the part from s to t.
  [[nodiscard]] Point polar(double s, double t) const {
    const double first = (1 - s) * (1 - t);
    const double middle = 1 - first - s * t;
    return {first * from.x + middle * bend.x + s * t * to.x, first * from.y + middle * bend.y + s * t * to.y};
  }
  [[nodiscard]] Point at(double t) const { return polar(t, t); }
  [[nodiscard]] std::vector<Point> part(double s, double t) const {
    const Point control = polar(s, t);
    const auto toward = [&](Point p) { return Point{(p.x + 2 * control.x) / 3, (p.y + 2 * control.y) / 3}; };
    return {at(s), toward(at(s)), toward(at(t)), at(t)};
  }
  /// The drawn part, as a chain of straight lines.
  [[nodiscard]] std::vector<std::pair<Point, Point>> segments() const {
    constexpr int count = 4;
    std::vector<std::pair<Point, Point>> chain;
    chain.reserve(count);
    const double step = (stop - begin) / count;
    for (int i = 0; i < count; ++i) chain.emplace_back(at(begin + i * step), at(begin + (i + 1) * step));
    return chain;
  }
};

/// Keeps to the right, so that a request and its reply run side by side. Within a row, it bends around the nodes.
MessagePath message_path(const ClusterPanel::Message& message, const Seating& seating) {
  const Seat& from = seating.seats[message.from];
  const Seat& to = seating.seats[message.to];
  const Point way{to.center.x - from.center.x, to.center.y - from.center.y};
  const double shift = 4.5 / std::sqrt(way.x * way.x + way.y * way.y);
  const auto shifted = [&](Point p) { return Point{p.x - way.y * shift, p.y + way.x * shift}; };
  MessagePath path{&message, shifted(from.center), {}, shifted(to.center)};
  path.bend = {(path.from.x + path.to.x) / 2, (path.from.y + path.to.y) / 2};
  if (from.is_upper == to.is_upper && std::abs(way.x) > (from.width + to.width) / 2 + 1)
    path.bend.y += (from.is_upper ? 1 : -1) * (3 * seat_radius + std::abs(way.x) / 5);
  const auto is_near = [](const Seat& seat, Point p) {
    constexpr double gap = 5;
    const Point off{p.x - seat.center.x, p.y - seat.center.y};
    if (seat.is_round()) return off.x * off.x + off.y * off.y < (seat_radius + gap) * (seat_radius + gap);
    return overlap(seat.body(), around(p, 2 * gap, 2 * gap));
  };
  constexpr double step = 0.005;
  while (path.begin < 0.45 && is_near(from, path.at(path.begin))) path.begin += step;
  while (path.end > 0.55 && is_near(to, path.at(path.end))) path.end -= step;
  path.stop = message.fate == Fate::delivered ? path.end : path.begin + 0.75 * (path.end - path.begin);
  return path;
}

/// A lost message ends just before a wall, or else short of its receiver, but never where another message passes.
void place_loss(MessagePath& lost, const std::vector<MessagePath>& paths, const std::vector<double>& walls) {
  constexpr double step = 0.01;
  const auto is_past_wall = [&](double wall) {
    return (lost.at(lost.stop).x - wall) * (lost.from.x < wall ? 1 : -1) > -9;
  };
  const auto is_in_the_way = [&](const MessagePath& other) {
    const Rect cross = around(lost.at(lost.stop), 9, 9);
    return other.message->fate != Fate::lost && std::ranges::any_of(other.segments(), [&](const auto& segment) {
             return part_within(segment.first, segment.second, cross).has_value();
           });
  };
  while (lost.stop > lost.begin + 5 * step &&
         (std::ranges::any_of(walls, is_past_wall) || std::ranges::any_of(paths, is_in_the_way)))
    lost.stop -= step;
}

void paint_message_path(Canvas& canvas, const MessagePath& path, const Theme& theme) {
  const auto& [mark, from, to, fate] = *path.message;
  const Color color = paint_of(mark.style, theme).line;
  const bool is_request = mark.style.tone == Tone::request;
  canvas.set_classes(classes_of("message", mark));
  canvas.curve(path.part(path.begin, path.stop), {color, is_request ? 1.6 : 1.2, is_request ? "solid" : "dashed",
                                                  fate == Fate::lost ? "none" : "normal"});
  if (fate == Fate::in_flight) canvas.curve(path.part(path.stop, path.end), {color, 1, "dotted"});
  if (fate == Fate::lost) paint_cross_at(canvas, path.at(path.stop), 3.5, {theme.violation, 1.8});
}

/// Puts the label on its arrow or beside it, or else in a callout. Returns false if there is no space.
bool paint_message_label(Canvas& canvas, LabelSpace& space, const MessagePath& path, bool is_needed,
                         const Theme& theme) {
  const Mark& mark = path.message->mark;
  const std::vector<std::string> lines = wrap_text(mark.text, 84, kTextLeast);
  double width = 0;
  for (const std::string& line : lines) width = std::max(width, text_width(line, kTextLeast) + 3);
  const double height = label_line * static_cast<double>(lines.size());
  std::vector<Point> anchors;
  std::vector<Rect> candidates;
  for (const double fraction : {0.5, 0.35, 0.65, 0.2}) {
    const Point p = anchors.emplace_back(path.at(path.begin + fraction * (path.stop - path.begin)));
    for (const Point side : {Point{0, -1}, {0, 1}, {1, 0}, {-1, 0}, {0, 0}})
      candidates.push_back(around({p.x + side.x * (width / 2 + 2), p.y + side.y * (height / 2 + 1.5)}, width, height));
  }
  // An arrow between neighbors is shorter than most labels, which then go just above or below the row.
  if (path.from.y == path.to.y)
    candidates.push_back(
        around({anchors[0].x, anchors[0].y + (path.from.x < path.to.x ? 1 : -1) * (seat_radius + 1 + height / 2)},
               width, height));
  const Paint paint = paint_of(mark.style, theme);
  canvas.set_classes(classes_of("label", mark));
  std::optional<Rect> place = space.place(candidates, is_needed);
  if (const auto callout = place || !is_needed ? std::nullopt : space.place_callout(anchors, width, height, none)) {
    canvas.line({callout->anchor, callout->end}, {paint.line, 0.5});
    place = callout->rect;
  }
  if (!place) return false;
  canvas.box(*place, {theme.background, {}});
  for (std::size_t i = 0; i < lines.size(); ++i)
    canvas.text({place->center().x, place->top + label_line * (static_cast<double>(i) + 0.5)}, lines[i],
                {kTextLeast, paint.text});
  return true;
}

/// Arrows of one style and text share a label, unless other arrows of that style say something else. Returns the
/// number of texts that found no space.
std::size_t paint_message_labels(Canvas& canvas, LabelSpace& space, const std::vector<MessagePath>& paths,
                                 const Theme& theme) {
  std::map<Style, std::set<std::string>> texts;
  for (const MessagePath& path : paths) {
    for (const auto& [a, b] : path.segments()) space.line(a, b);
    space.block(around(path.at(path.stop), 9, 9));
    texts[path.message->mark.style].insert(path.message->mark.text);
  }
  std::map<Style, std::set<std::string>> missing = texts;
  std::vector<bool> is_labeled(paths.size());
  enum class Pass : std::uint8_t { in_free_space, anywhere, ambiguous };
  for (const Pass pass : {Pass::in_free_space, Pass::anywhere, Pass::ambiguous})
    for (std::size_t i = 0; i < paths.size(); ++i) {
      const Mark& mark = paths[i].message->mark;
      const bool is_due =
          pass == Pass::ambiguous ? texts[mark.style].size() > 1 : missing[mark.style].contains(mark.text);
      if (is_labeled[i] || !is_due || !paint_message_label(canvas, space, paths[i], pass == Pass::anywhere, theme))
        continue;
      is_labeled[i] = true;
      missing[mark.style].erase(mark.text);
    }
  std::size_t count = 0;
  for (const auto& [style, own] : missing) count += own.size();
  return count;
}

std::string cluster_description(const ClusterPanel& panel, const std::vector<MessagePath>& paths) {
  std::vector<std::string> sentences;
  for (const ClusterPanel::Node& node : panel.nodes) {
    std::vector<std::string> state;
    for (const Mark& caption : node.captions)
      if (!caption.is_hidden) state.push_back(caption.text);
    if (!state.empty() && !node.name.is_hidden)
      sentences.push_back(fmt::format("{}: {}.", node.name.text, joined(state)));
  }
  for (const MessagePath& path : paths) {
    const auto& [mark, from, to, fate] = *path.message;
    sentences.push_back(fmt::format("{} to {}: {}{}.", panel.nodes[from].name.text, panel.nodes[to].name.text,
                                    mark.text,
                                    fate == Fate::lost        ? " (lost)"
                                    : fate == Fate::in_flight ? " (in flight)"
                                                              : ""));
  }
  return joined(sentences, " ");
}

}  // namespace

std::vector<DrawnPanel> draw_panel(const ClusterPanel& panel, const PanelArea& area) {
  const Seating seating = seating_of(panel, area);
  DrawnPanel drawn{.width = area.width, .height = seating.height};
  Canvas& canvas = drawn.canvas;
  std::vector<double> walls;
  for (const auto& [mark, block] : panel.walls) {
    if (mark.is_hidden || block >= seating.blocks.size() || seating.blocks[block] == 0) continue;
    canvas.set_classes(classes_of("wall", mark));
    paint_brick_wall(canvas, walls.emplace_back(seating.blocks[block]), seating.height, area.theme);
  }
  LabelSpace space({0, 0, area.width, seating.height});
  for (const Seat& seat : seating.seats) {
    if (seat.node->name.is_hidden) continue;
    drawn.crowding += paint_seat(canvas, seat, seating.height, area.theme);
    space.block(around(seat.center, seat.body().width() + 8, seat.body().height() + 8));
  }
  for (const double x : walls) space.wall({x - 3, 0, x + 3, seating.height});
  for (const DrawnText& text : canvas.texts()) space.block(text.rect);

  std::vector<MessagePath> paths;
  for (const ClusterPanel::Message& message : panel.messages)
    if (!message.mark.is_hidden && !panel.nodes[message.from].name.is_hidden && !panel.nodes[message.to].name.is_hidden)
      paths.push_back(message_path(message, seating));
  for (MessagePath& path : paths) {
    if (path.message->fate == Fate::lost) place_loss(path, paths, walls);
    paint_message_path(canvas, path, area.theme);
  }
  drawn.crowding += paint_message_labels(canvas, space, paths, area.theme);
  canvas.set_classes({});
  drawn.alt = cluster_description(panel, paths);
  return {drawn};
}

}  // namespace orrery::diagrams
