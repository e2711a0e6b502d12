// From back to front: lanes and their states, arrows and marks, labels. A label covers the lanes that it crosses.
#include "tools/render/diagrams/sequence/painter.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/text_metrics.hpp"

namespace orrery::diagrams::sequence {
namespace {

/// Seconds, to a millisecond.
std::string seconds_text(TraceTime time) {
  constexpr TraceTime per_unit = 1000;
  const TraceTime ms = (time / per_unit + per_unit / 2) / per_unit;
  return fmt::format("{}.{:03}", ms / per_unit, ms % per_unit);
}

class FramePainter {
 public:
  FramePainter(Canvas& canvas, const Theme& theme, const Scene& scene, const Layout& layout, const SceneFrame& frame)
      : canvas_(canvas),
        theme_(theme),
        scene_(scene),
        layout_(layout),
        frame_(frame),
        number_(static_cast<std::size_t>(&frame - layout.frames.data())) {}

  std::vector<PlacedLabel> paint() && {
    canvas_.section("lanes");
    for (Index lane = 0; lane < scene_.lanes.size(); ++lane) paint_lane(lane);
    for (const Span& span : scene_.spans) paint_span(span);
    paint_times();
    canvas_.section("events");
    for (const PlacedItem& placed : frame_.items) {
      const Item& item = scene_.items[placed.item];
      if (item.is_across() && item.kind != Item::Kind::note)
        canvas_.line({at(layout_.low, placed.along), at(layout_.high, placed.along)},
                     {ink_of(item), 0.8, item.kind == Item::Kind::gap ? "dotted" : "solid"});
      paint_label(item, placed);
      if (item.hops.empty())
        paint_mark(item, placed);
      else
        paint_arrow(item, placed.along);
    }
    return std::move(labels_);
  }

 private:
  [[nodiscard]] Point at(double across, double along) const { return layout_.area.at(across, along); }
  [[nodiscard]] Color marker() const { return theme_.role(RoleStyle::contending).pill_fill + "50"; }

  /// Where an item is along time; those of other frames are at this one's edges.
  [[nodiscard]] double along(Index item) const {
    if (item == none || layout_.places[item].frame > number_) return frame_.end;
    return layout_.places[item].frame < number_ ? layout_.begin : layout_.places[item].along;
  }

  [[nodiscard]] double start_of(const Span& span) const {
    return span.first == none ? layout_.begin : along(span.first);
  }
  [[nodiscard]] bool covers(const Span& span, double place) const {
    return start_of(span) <= place && place < along(span.last);
  }
  [[nodiscard]] double wall_after(std::size_t lane) const {
    return layout_.lanes[lane] + layout_.lane_widths[lane] / 2;
  }

  /// Where a message ends: at its receiver, at the first wall in its way, or else short of the receiver.
  [[nodiscard]] double tip_of(const Hop& hop, double direction, double place) const {
    constexpr double head_gap = 2;
    constexpr double short_by = 12;
    const double sender = layout_.lanes[hop.from];
    double tip = layout_.lanes[hop.to] - direction * (hop.fate == Fate::delivered ? head_gap : short_by);
    for (const Span& span : scene_.spans) {
      if (hop.fate != Fate::lost || span.kind != Span::Kind::wall || !covers(span, place)) continue;
      const double wall = wall_after(span.lane);
      if (std::min(sender, tip) < wall && wall < std::max(sender, tip)) tip = wall;
    }
    return tip;
  }

  /// The role or status with which the lane enters the frame.
  [[nodiscard]] std::string state_at_start(Index lane) const {
    std::string text;
    for (const Span& span : scene_.spans)
      if (span.lane == lane && !span.text.empty() && covers(span, layout_.begin)) text = span.text;
    return text;
  }

  void paint_lane(Index lane) {
    const double across = layout_.lanes[lane];
    const Rect& area = layout_.area.rect;
    canvas_.line({at(across, layout_.begin), at(across, frame_.end)}, {theme_.header_stroke, 0.7});
    const std::vector<std::string>& name = layout_.names[lane];
    const bool is_down = layout_.area.is_down();
    const double room = is_down ? layout_.lane_widths[lane] - label_padding : layout_.begin - area.left;
    std::string state = state_at_start(lane);
    if (text_width(state, small_size) > room) state = fit_text(state.substr(0, state.rfind(' ')), room, small_size);
    const double above = line_height * static_cast<double>(name.size() - (state.empty() ? 1 : 0)) / 2;
    Point middle = is_down ? Point{across, area.top + line_height / 2} : Point{area.left + room / 2, across - above};
    for (const std::string& line : name) {
      write(middle, line, {label_size, theme_.ink, true});
      middle.y += line_height;
    }
    canvas_.text(middle, state, {small_size, theme_.muted});
  }

  void paint_span(const Span& span) {
    constexpr double box_width = 9;
    constexpr double role_scale = 0.5;
    const double from = start_of(span);
    const double to = along(span.last);
    if (from >= to) return;
    const double lane = span.lane == none ? (layout_.low + layout_.high) / 2 : layout_.lanes[span.lane];
    const auto bar = [&](double width, const BoxStyle& style) {
      const Point size = at(width, to - from);
      canvas_.box(around(at(lane, (from + to) / 2), size.x, size.y), style);
    };
    const RoleLook& role = theme_.role(span.style);
    switch (span.kind) {
      case Span::Kind::role:
        return bar(role.width * role_scale, {role.fill, role.stroke, role.stroke_width});
      case Span::Kind::down:
        return bar(box_width, {theme_.grid, theme_.down_stroke, 1, false, true});
      case Span::Kind::paused:
        return bar(box_width, {theme_.paused_fill, theme_.paused_stroke, 1, false, true});
      case Span::Kind::fault:
        return span.lane == none ? bar(layout_.high - layout_.low, {theme_.band.front(), ""})
                                 : bar(box_width + 2, {theme_.band.back(), theme_.cut, 0.7, false, true});
      case Span::Kind::wall:
        return canvas_.line({at(wall_after(span.lane), from), at(wall_after(span.lane), to)},
                            {theme_.cut, 1.8, "dashed"});
    }
  }

  void paint_times() {
    const bool is_down = layout_.area.is_down();
    const TextStyle style{small_size, theme_.muted, false, is_down ? Align::right : Align::center};
    const double across = layout_.low - line_height / 2;
    const Rect& area = layout_.area.rect;
    const Point heading = at(across, is_down ? area.top + line_height / 2 : (area.left + layout_.begin) / 2);
    canvas_.text(heading, "seconds", style);
    Rect previous = text_rect(heading, "seconds", style);
    TraceTime shown = -1;
    for (const PlacedItem& placed : frame_.items) {
      const Item& item = scene_.items[placed.item];
      const std::string text = seconds_text(item.time);
      const Rect line = text_rect(at(across, placed.along), text + " ", style);
      const Rect rect = around(line.center(), line.width(), small_size);  // digits do not fill their line
      const bool is_later = shown < 0 || (item.time > shown && text != seconds_text(shown));
      if (!placed.starts_row || item.kind == Item::Kind::gap || !is_later || overlap(rect, previous)) continue;
      canvas_.text(at(across, placed.along), text, style);
      previous = rect;
      shown = item.time;
    }
  }

  [[nodiscard]] Color ink_of(const Item& item) const {
    if (item.kind == Item::Kind::role) return theme_.role(item.style).pill_text;
    if (item.emphasis == Emphasis::faded || item.kind == Item::Kind::gap) return theme_.muted;
    if (item.is_refusal || item.kind == Item::Kind::violation) return theme_.violation;
    if (item.kind == Item::Kind::fault) return theme_.cut_text;
    return item.kind == Item::Kind::fact ? theme_.fact : theme_.ink;
  }

  void paint_dot(Point middle, const Color& color) {
    constexpr double size = 5.5;
    canvas_.shape("circle", middle, size, {color, theme_.background, 0.6}, "", {small_size, color});
  }

  void paint_cross(Point middle) {
    constexpr double arm = 2.6;
    for (const double rise : {arm, -arm})
      canvas_.line({{middle.x - arm, middle.y - rise}, {middle.x + arm, middle.y + rise}}, {theme_.violation, 1.5});
  }

  /// One shaft for all messages, a dot at each sender, and a head or a cross at each receiver.
  void paint_arrow(const Item& item, double along) {
    constexpr double head_length = 9;
    const bool is_plain = item.emphasis != Emphasis::faded && !item.is_refusal;
    const Color color = is_plain ? theme_.message(1, false).line : ink_of(item);
    const double width = item.emphasis == Emphasis::faded ? 0.7 : 1.2;
    std::set<double> shaft;
    for (const Hop& hop : item.hops) {
      const double direction = hop.to <= hop.from ? -1 : 1;
      const double tip = tip_of(hop, direction, along);
      const double neck = hop.fate == Fate::lost ? tip : tip - direction * head_length;
      shaft.insert({layout_.lanes[hop.from], neck});
      paint_dot(at(layout_.lanes[hop.from], along), color);
      const char* const head = item.is_refusal ? "teeonormal" : "normal";
      if (hop.fate == Fate::lost)
        paint_cross(at(tip, along));
      else
        canvas_.line({at(neck, along), at(tip, along)},
                     {color, width, "solid", hop.fate == Fate::delivered ? head : "odot", 0.55});
    }
    canvas_.line({at(*shaft.begin(), along), at(*shaft.rbegin(), along)},
                 {color, width, item.kind == Item::Kind::reply ? "dashed" : "solid"});
  }

  void paint_mark(const Item& item, const PlacedItem& placed) {
    if (item.kind == Item::Kind::violation)
      return canvas_.shape("octagon", placed.box.center(), placed.box.width(), {theme_.violation, theme_.violation},
                           "!", {label_size, theme_.violation_text});
    if (item.lane == none) return;
    const Point mark = at(layout_.lanes[item.lane], placed.along);
    if (!contains(placed.box, around(mark, 0, 0)))
      paint_dot(mark, item.kind == Item::Kind::role ? theme_.role(item.style).pill_fill : ink_of(item));
  }

  void paint_label(const Item& item, const PlacedItem& placed) {
    if (placed.lines.empty()) return;
    BoxStyle back{theme_.background, ""};
    if (item.kind == Item::Kind::role) back = {theme_.role(item.style).pill_fill, "", 0, true};
    if (item.kind == Item::Kind::note) back = {theme_.grid, ""};
    if (item.kind == Item::Kind::operation) back = {theme_.header_fill, ink_of(item), 0.5, placed.lines.size() == 1};
    canvas_.box(placed.box, back);
    if (item.emphasis == Emphasis::highlighted && item.kind != Item::Kind::role)
      canvas_.box(placed.box, {marker(), ""});
    Point start{placed.box.left + label_padding, placed.box.top + line_height / 2};
    for (const std::string& line : placed.lines) {
      write(start, line, {label_size, ink_of(item), is_bold(item), Align::left});
      start.y += line_height;
    }
  }

  void write(Point where, const std::string& line, const TextStyle& style) {
    const Rect rect = text_rect(where, line, style);
    for (const std::string& word : scene_.marked_words) {
      const std::size_t found = find_word(line, word);
      if (found == std::string::npos) continue;
      const double left = rect.left + text_width(line.substr(0, found), style.size, style.bold);
      canvas_.box({left - 1, rect.top, left + text_width(word, style.size, style.bold) + 1, rect.bottom},
                  {marker(), ""});
    }
    canvas_.text(where, line, style);
    labels_.push_back({rect, line});
  }

  Canvas& canvas_;
  const Theme& theme_;
  const Scene& scene_;
  const Layout& layout_;
  const SceneFrame& frame_;
  std::size_t number_;  // of the frame
  std::vector<PlacedLabel> labels_;
};

}  // namespace

std::vector<PlacedLabel> paint_frame(Canvas& canvas, const Theme& theme, const Scene& scene, const Layout& layout,
                                     const SceneFrame& frame) {
  return FramePainter(canvas, theme, scene, layout, frame).paint();
}

std::string frame_text(const Scene& scene, const SceneFrame& frame) {
  std::string text;
  for (const PlacedItem& placed : frame.items) {
    const Item& item = scene.items[placed.item];
    if (item.text.empty()) continue;
    std::vector<std::string> who;
    if (item.lane != none) who.push_back(scene.lanes[item.lane]);
    for (const Hop& hop : item.hops) who.push_back(scene.lanes[hop.from] + " to " + scene.lanes[hop.to]);
    text += fmt::format(" {}{}{}.", who.empty() ? "" : joined(who) + ": ", item.text,
                        item.remark.empty() ? "" : " (" + item.remark + ")");
  }
  return text;
}

}  // namespace orrery::diagrams::sequence
