// Paints points. One that concerns all lanes is a line across them, with its symbol at the start.
#include "tools/render/diagrams/lanes/labels.hpp"

namespace orrery::diagrams::lane_engine {

namespace {

Label label_of(const Sheet& sheet, const PointMark& point) {
  const bool is_blank = sheet.is_blank(point.mark) || (sheet.area.options.blank && point.symbol == Symbol::pill);
  return {point.mark, look_of(point), point.at.time, point.lane, is_blank};
}

void ask_for_label(Sheet& sheet, const PointMark& point, const Rect& symbol, double along) {
  Label label = label_of(sheet, point);
  label.prefers_side = sheet.orientation.is_down || point.lane == none;
  label.targets = {symbol};
  if (point.lane == none && sheet.orientation.is_down) {
    const Range across = sheet.places.across;
    for (const double share : {0.1, 0.3, 0.5, 0.7, 0.9})
      label.targets.push_back(around(sheet.orientation.point(across.low + share * across.size(), along), 1, 1));
  } else if (point.lane != none) {
    // The symbol may lie on a bar, on the frame of a pause, or under a larger symbol.
    for (const double size : {bar_size, bar_size + 5})
      label.targets.push_back(
          sheet.orientation.rect(Range::around(sheet.places.lanes[point.lane].line, size), Range::around(along, 4)));
  }
  sheet.labels.push_back(std::move(label));
}

void paint_point(Sheet& sheet, Index index) {
  const PointMark& point = sheet.panel.points[index];
  const Theme& theme = sheet.area.theme;
  const Orientation& page = sheet.orientation;
  const double along = sheet.times.points[index];
  const Point center = page.point(sheet.places.points[index], along);
  const Color color = paint_of(point.mark.style, theme).line;
  const Range tick = Range::around(sheet.places.points[index], sheet.panel.has_labeled_bars() ? bar_size + 5 : 10);
  const double size = symbol_size(point.symbol);
  const Rect rect =
      point.symbol == Symbol::tick ? page.rect(tick, Range::around(along, 2)) : around(center, size, size);
  sheet.space.block(rect);
  if (point.symbol == Symbol::stop) sheet.disks.push_back(rect);
  if (sheet.times.axis) ask_for_label(sheet, point, rect, along);
  if (!sheet.is_revealed(point.at.time, point.mark) || point.symbol == Symbol::heading) return;
  sheet.symbols.set_classes(classes_of("point", point.mark));
  if (point.mark.is_highlighted && point.mark.text.empty() && point.symbol != Symbol::stop)
    sheet.symbols.shape("circle", center, size + 6, {highlight_color(theme), ""}, "", {label_size, color});
  if (point.symbol == Symbol::tick)
    sheet.symbols.line({page.point(tick.low, along), page.point(tick.high, along)}, {color, 1.5});
  else if (point.symbol != Symbol::text || (point.lane != none && !sheet.panel.has_labeled_bars()))
    paint_symbol(sheet.symbols, point.symbol, center, color, theme);
}

}  // namespace

void paint_symbol(Canvas& canvas, Symbol symbol, Point center, const Color& color, const Theme& theme) {
  constexpr double arm = 2.8;
  const double size = symbol_size(symbol);
  const TextStyle text{label_size, theme.violation_text};
  switch (symbol) {
    case Symbol::circle:
      return canvas.shape("circle", center, size - 1, {theme.background, color, 1.2}, "", text);
    case Symbol::diamond:
      return canvas.shape("diamond", center, size, {color, theme.background, 0.5}, "", text);
    case Symbol::stop:
      return canvas.shape("octagon", center, size, {color, theme.background, 0.5}, "!", text);
    case Symbol::cross:
      for (const LineStyle& style : {LineStyle{theme.background, 2.8}, LineStyle{color, 1.6}})
        for (const double rise : {arm, -arm})
          canvas.line({{center.x - arm, center.y - rise}, {center.x + arm, center.y + rise}}, style);
      return;
    default:
      return canvas.shape("circle", center, symbol == Symbol::text ? size / 2 : size, {color, theme.background, 0.6},
                          "", text);
  }
}

void paint_rules(Sheet& sheet) {
  for (Index index = 0; index < sheet.panel.points.size(); ++index) {
    const PointMark& point = sheet.panel.points[index];
    const double along = sheet.times.points[index];
    if (point.lane != none || !sheet.times.along.contains(along) || !sheet.is_revealed(point.at.time, point.mark))
      continue;
    const bool is_remark = point.symbol == Symbol::text || point.symbol == Symbol::heading;
    const double end = point.symbol == Symbol::heading ? sheet.places.extent : sheet.places.across.high;
    const Paint paint = paint_of(is_remark ? Style{Tone::muted} : point.mark.style, sheet.area.theme);
    sheet.shapes.set_classes("rule");
    sheet.shapes.line({sheet.orientation.point(sheet.places.points[index], along), sheet.orientation.point(end, along)},
                      {paint.line, 0.8,
                       is_remark                   ? "dotted"
                       : sheet.orientation.is_down ? "solid"
                                                   : "dashed"});
  }
}

void paint_points(Sheet& sheet) {
  for (Index index = 0; index < sheet.panel.points.size(); ++index)
    if (sheet.times.along.contains(sheet.times.points[index])) paint_point(sheet, index);
  for (const ReservedLabel& reserved : sheet.times.labels) {
    if (reserved.point == none) continue;
    Label label = label_of(sheet, sheet.panel.points[reserved.point]);
    label.targets = {
        around(sheet.orientation.point(sheet.places.points[reserved.point], sheet.times.points[reserved.point]), 0, 0)};
    write_label(sheet, label, reserved.text, reserved.rect);
  }
}

}  // namespace orrery::diagrams::lane_engine
