// Paints messages. An arrow runs from its send to its delivery. One that is lost or still in flight stops short of its
// receiver, at a partition's wall if there is one, and a faint line shows where it was going.
#include <cmath>
#include <numeric>

#include "tools/render/diagrams/lanes/labels.hpp"

namespace orrery::diagrams::lane_engine {

namespace {

constexpr double shortfall = 18;  // from the end of an undelivered message to its receiver

/// A straight line in the coordinates of the layout. Neither range is sorted: `low` is at the start.
struct Path {
  Range across{}, along{};

  [[nodiscard]] Point at(double share, Orientation page) const {
    return page.point(std::lerp(across.low, across.high, share), std::lerp(along.low, along.high, share));
  }
  /// The shares of the line that lie in `range`. The size is negative if there are none.
  [[nodiscard]] Range shares_in(Range range) const {
    if (along.size() <= 0) return range.contains(along.low) ? Range{0, 1} : Range{1, 0};
    return Range{(range.low - along.low) / along.size(), (range.high - along.low) / along.size()}.within({0, 1});
  }
};

/// For each lane, the bars and large symbols on its line, at whose edge an arrow stops.
std::vector<std::vector<Range>> thick_parts(const Sheet& sheet) {
  std::vector<std::vector<Range>> parts(sheet.panel.lanes.size());
  for (std::size_t i = 0; i < sheet.panel.spans.size() && sheet.panel.has_labeled_bars(); ++i)
    if (const SpanMark& span = sheet.panel.spans[i]; is_bar(span) && sheet.places.tracks[i] == 0)
      parts[span.lane].push_back(sheet.times.spans[i]);
  for (std::size_t i = 0; i < sheet.panel.points.size(); ++i)
    if (const PointMark& point = sheet.panel.points[i];
        point.lane != none && (point.symbol == Symbol::stop || (point.mark.is_numbered && sheet.times.axis)))
      parts[point.lane].push_back(Range::around(sheet.times.points[i], 4));
  return parts;
}

/// Where a message that does not arrive ends: at the last wall in its way, or else in the gap before its receiver.
double stopping_place(const Sheet& sheet, const ArrowMark& arrow, double along) {
  const double from = sheet.places.lanes[arrow.from].line;
  const double to = sheet.places.lanes[arrow.to].line;
  std::optional<double> last;
  for (const Wall& wall : sheet.walls)
    if (arrow.fate == Fate::lost && wall.along.contains(along) && Range::between(from, to).contains(wall.across) &&
        (!last || std::abs(wall.across - to) < std::abs(*last - to)))
      last = wall.across;
  const double gap = sheet.places.lanes[arrow.from < arrow.to ? arrow.to - 1 : arrow.to + 1].line - to;
  return last.value_or(to + std::clamp(gap * 0.42, -shortfall, shortfall));
}

Path path_of(const Sheet& sheet, Index index, const std::vector<std::vector<Range>>& thick) {
  constexpr double loop_size = 14;
  const ArrowMark& arrow = sheet.panel.arrows[index];
  const Range along = sheet.times.arrows[index];
  const double from = sheet.places.lanes[arrow.from].line;
  if (arrow.from == arrow.to) return {{from + loop_size, from + loop_size}, along};
  const double side = arrow.from < arrow.to ? 1 : -1;
  const auto edge = [&](Index lane, double at, double thin) {
    return std::ranges::any_of(thick[lane], [&](Range part) { return part.contains(at); }) ? bar_size / 2 : thin;
  };
  const double to = arrow.fate == Fate::delivered
                        ? sheet.places.lanes[arrow.to].line - side * edge(arrow.to, along.high, 2.5)
                        : stopping_place(sheet, arrow, along.high);
  return {{from + side * edge(arrow.from, along.low, 0), to}, along};
}

LineStyle line_style(const Sheet& sheet, const Mark& mark) {
  const Tone tone = mark.style.tone;
  const bool is_message = tone == Tone::request || tone == Tone::reply;
  const bool has_own_head = is_message && sheet.area.options.theme == ThemeName::print;
  const double width = mark.is_highlighted ? 2 : mark.entry > 0 ? 1.5 : tone == Tone::muted ? 0.7 : 1.15;
  return {paint_of(mark.style, sheet.area.theme).line, width,
          tone == Tone::reply || tone == Tone::harm ? "dashed" : "solid",
          has_own_head ? sheet.area.theme.message(mark.style.variant).head : "normal", 0.55};
}

/// The share of the path that is drawn when the message is revealed only in part.
double revealed_share(const Sheet& sheet, const ArrowMark& arrow, const Path& path) {
  const TraceTime reveal = sheet.area.options.reveal.value_or(kNever);
  if (arrow.ended.time <= reveal || reveal >= sheet.panel.window.to) return 1;
  if (path.along.size() > 0) return std::clamp((sheet.times.revealed - path.along.low) / path.along.size(), 0.1, 0.9);
  return 0.5;
}

void paint_end(Sheet& sheet, const ArrowMark& arrow, Fate fate, const Path& path, Point tip) {
  const Theme& theme = sheet.area.theme;
  sheet.shapes.set_classes("end");
  sheet.symbols.set_classes("end");
  if (fate == Fate::in_flight)
    return paint_symbol(sheet.symbols, Symbol::circle, tip, line_style(sheet, arrow.mark).color, theme);
  const double receiver = sheet.places.lanes[arrow.to].line - (arrow.from < arrow.to ? 4 : -4);
  const bool passes_lanes = std::max(arrow.from, arrow.to) - std::min(arrow.from, arrow.to) > 1;
  if (std::abs(receiver - path.across.high) > (passes_lanes ? 7 : shortfall))
    sheet.shapes.line({tip, sheet.orientation.point(receiver, path.along.high)},
                      {theme.muted + "78", 0.5, "solid", "vee", 0.35});
  paint_symbol(sheet.symbols, Symbol::cross, tip, theme.violation, theme);
}

/// Whether a longer arrow of the same row ends where this one does. Drawing both would fill the gaps between dashes.
bool is_under_longer(const Sheet& sheet, Index index) {
  const std::vector<ArrowMark>& arrows = sheet.panel.arrows;
  const auto is_level = [&](Index each) {
    return arrows[each].fate == Fate::delivered && sheet.times.arrows[each].size() == 0 &&
           sheet.is_revealed(arrows[each].ended.time);
  };
  const auto is_longer = [&](Index other) {
    const auto [low, high] = std::minmax(arrows[other].from, arrows[other].to);
    return is_level(other) && arrows[other].to == arrows[index].to && low < arrows[index].from &&
           arrows[index].from < high;
  };
  return is_level(index) && std::ranges::any_of(sheet.times.labels, [&](const ReservedLabel& row) {
           return std::ranges::count(row.arrows, index) > 0 && std::ranges::any_of(row.arrows, is_longer);
         });
}

void paint_arrow(Sheet& sheet, Index index, const Path& path, Range shares) {
  const ArrowMark& arrow = sheet.panel.arrows[index];
  const Orientation& page = sheet.orientation;
  const double revealed = revealed_share(sheet, arrow, path);
  if (!sheet.is_revealed(arrow.sent.time, arrow.mark) || revealed < shares.low) return;
  const Fate fate = revealed < 1 ? Fate::in_flight : arrow.fate;
  const bool ends_here = shares.high >= revealed;
  std::vector<Point> points{path.at(shares.low, page), path.at(std::min(shares.high, revealed), page)};
  if (arrow.from == arrow.to) {
    const double line = sheet.places.lanes[arrow.from].line;
    if (shares.low == 0) points.insert(points.begin(), page.point(line, path.along.low));
    if (ends_here && fate == Fate::delivered) points.push_back(page.point(line + 2.5, path.along.high));
  }
  LineStyle style = line_style(sheet, arrow.mark);
  if (!ends_here || fate != Fate::delivered) style.head = "none";
  const char* const outcome = fate == Fate::delivered ? " delivered" : fate == Fate::lost ? " lost" : " in-flight";
  sheet.shapes.set_classes(classes_of("arrow", arrow.mark) + outcome + (shares.size() < 1 ? " clipped" : ""));
  if (is_under_longer(sheet, index)) style.color += "01";
  sheet.shapes.line(points, style);
  if (ends_here && fate != Fate::delivered) paint_end(sheet, arrow, fate, path, points.back());
}

Label label_of(const Sheet& sheet, const Bundle& bundle) {
  const ArrowMark& first = sheet.panel.arrows[bundle.front()];
  Label label{shared_mark(sheet.panel.arrows, bundle), {}, first.sent.time, first.from};
  label.look = look_of(label.mark);
  for (const Index arrow : bundle) label.time = std::min(label.time, sheet.panel.arrows[arrow].sent.time);
  return label;
}

/// In rows: a dot at each sender, and the label, which mentions a loss only when that is revealed.
void paint_sends(Sheet& sheet, const ReservedLabel& reserved) {
  sheet.symbols.set_classes("end");
  for (const Index index : reserved.arrows) {
    const ArrowMark& arrow = sheet.panel.arrows[index];
    const Point start = sheet.orientation.point(sheet.places.lanes[arrow.from].line, sheet.times.arrows[index].low);
    if (sheet.is_revealed(arrow.sent.time, arrow.mark))
      paint_symbol(sheet.symbols, Symbol::dot, start, line_style(sheet, arrow.mark).color, sheet.area.theme);
  }
  const Label label = label_of(sheet, reserved.arrows);
  const bool is_lost_later = std::ranges::any_of(reserved.arrows, [&](Index index) {
    return sheet.panel.arrows[index].fate == Fate::lost && !sheet.is_revealed(sheet.panel.arrows[index].ended.time);
  });
  write_label(sheet, label,
              is_lost_later ? text_block(label.mark.text, label.look, reserved.rect.width()) : reserved.text,
              reserved.rect);
}

/// The label may go anywhere along the arrows of the bundle.
void ask_for_label(Sheet& sheet, const Bundle& bundle, const std::vector<Path>& paths) {
  constexpr std::size_t arrows_max = 3;
  Label label = label_of(sheet, bundle);
  label.prefers_side = !sheet.orientation.is_down;
  for (std::size_t i = 0; i < std::min(bundle.size(), arrows_max); ++i) {
    const Path& path = paths[bundle[i]];
    const Range shares = path.shares_in(sheet.times.along);
    if (shares.size() < 0) continue;
    label.lines.emplace_back(path.at(shares.low, sheet.orientation), path.at(shares.high, sheet.orientation));
    const double best =
        sheet.panel.arrows[bundle[i]].fate == Fate::lost && !label.mark.is_numbered ? 0.92 : 0.5;  // near the cross
    for (const double share : {best, 0.3, 0.7, 0.15, 0.85, 0.4, 0.6, 0.05})
      label.targets.push_back(around(path.at(std::lerp(shares.low, shares.high, share), sheet.orientation), 4, 2));
  }
  if (!sheet.times.axis) label.mark.detail = std::max<std::size_t>(label.mark.detail, 1);  // an earlier page has it
  if (!label.targets.empty()) sheet.labels.push_back(std::move(label));
}

}  // namespace

void paint_arrows(Sheet& sheet) {
  const std::vector<std::vector<Range>> thick = thick_parts(sheet);
  std::vector<Path> paths(sheet.panel.arrows.size());
  for (Index index = 0; index < paths.size(); ++index) {
    const Range along = sheet.times.arrows[index];
    if (along.within(sheet.times.along).size() < 0) continue;
    const Path& path = paths[index] = path_of(sheet, index, thick);
    const Range shares = path.shares_in(sheet.times.along);
    const Point tip = path.at(shares.high, sheet.orientation);
    sheet.space.line(path.at(shares.low, sheet.orientation), tip);
    if (sheet.panel.arrows[index].fate != Fate::delivered) sheet.space.block(around(tip, 6, 6));
    paint_arrow(sheet, index, path, shares);
    if (!sheet.times.axis && shares.low > 0) ask_for_label(sheet, {index}, paths);
  }
  for (const ReservedLabel& reserved : sheet.times.labels)
    if (!reserved.arrows.empty()) paint_sends(sheet, reserved);
  if (sheet.times.axis)
    for (const Bundle& bundle : bundles_of(sheet.panel)) ask_for_label(sheet, bundle, paths);
}

}  // namespace orrery::diagrams::lane_engine
