// Paints what lies behind the marks: tints, the time axis, the lanes with their names, and the walls of partitions.
#include <map>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/lanes/labels.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams::lane_engine {

namespace {

/// Tints are opaque, so overlapping faults do not darken a lane. Those of neighboring lanes become one box. A tint
/// without a lane is a strip along the edge.
void paint_tints(Sheet& sheet) {
  const Range strip{sheet.places.across.low, sheet.places.across.low + 3};
  struct Tint {
    const Mark* mark;
    Range across, along;
    bool is_strip;
  };
  std::vector<Tint> tints;
  for (std::size_t i = 0; i < sheet.panel.spans.size(); ++i) {
    const SpanMark& span = sheet.panel.spans[i];
    const Range along = sheet.times.spans[i].within(sheet.shown());
    if (span.form != SpanMark::Form::tint || along.size() <= 0 || !sheet.is_revealed(span.from.time)) continue;
    const Range across = span.lane == none ? strip : sheet.places.lanes[span.lane].band;
    Tint* const last = tints.empty() ? nullptr : &tints.back();
    if (last != nullptr && last->mark->style == span.mark.style && last->across.high == across.low &&
        last->along.low == along.low && last->along.high == along.high)
      last->across.high = across.high;
    else
      tints.push_back({&span.mark, across, along, span.lane == none});
  }
  sort_stably(tints, {}, &Tint::is_strip);
  for (const Tint& tint : tints) {
    const Theme& look = sheet.area.theme;
    const Color color = mixed_with_page(paint_of(tint.mark->style, look).line, tint.is_strip ? 40 : 15, look);
    sheet.tints.emplace_back(sheet.orientation.rect(tint.across, tint.along), color);
    sheet.shapes.set_classes(classes_of("span", *tint.mark));
    sheet.shapes.box(sheet.tints.back().first, {color, ""});
  }
}

/// A zigzag across the lanes where the axis skips idle time.
void paint_break(Sheet& sheet, double along) {
  constexpr double tooth = 5;
  const Range across = sheet.places.across;
  std::vector<Point> zigzag;
  for (int i = 0; i <= std::max(1, static_cast<int>(across.size() / tooth)); ++i)
    zigzag.push_back(sheet.orientation.point(across.low + i * tooth, along + (i % 2 == 0 ? 1.3 : -1.3)));
  sheet.shapes.line(zigzag, {sheet.area.theme.muted + "70", 0.6});
}

void paint_time_axis(Sheet& sheet) {
  const Theme& theme = sheet.area.theme;
  const Orientation& page = sheet.orientation;
  const Range across = sheet.places.across;
  const Range along = sheet.times.along;
  const double edge = page.is_down ? across.low - 4 : across.high + 10;
  std::vector<Rect> taken;
  const auto write = [&](double at, const std::string& text, bool is_unit = false) {
    const TextStyle style{kTextLeast, theme.muted, false, page.is_down || is_unit ? Align::right : Align::center};
    const Rect rect = text_rect(page.point(edge, at), text, style);
    const Rect padded = around(rect.center(), rect.width() + 4, kTextLeast);
    if (std::ranges::any_of(taken, [&](const Rect& other) { return overlap(padded, other); })) return false;
    sheet.shapes.text(page.point(edge, at), text, style);
    taken.push_back(padded);
    return true;
  };
  sheet.shapes.set_classes("axis");
  write(page.is_down ? label_line / 2 : along.low - 18, sheet.times.unit, true);
  std::string previous;
  for (const Tick& tick : sheet.times.ticks) {
    if (tick.text == previous || !write(tick.at, tick.text)) continue;
    previous = tick.text;
    if (sheet.times.axis)
      sheet.shapes.line({page.point(across.low, tick.at), page.point(across.high, tick.at)}, {theme.muted + "30", 0.5});
    if (!page.is_down)
      sheet.shapes.line({{tick.at, across.high}, {tick.at, across.high + 3}}, {theme.header_stroke, 0.5});
  }
  if (!page.is_down)
    sheet.shapes.line({{along.low, across.high}, {along.high, across.high}}, {theme.header_stroke, 0.8});
  for (const AxisBreak& gap : sheet.times.axis ? sheet.times.axis->breaks() : std::vector<AxisBreak>{}) {
    const TraceTime skipped = gap.skipped.to - gap.skipped.from;
    const TimeUnit unit = unit_for(skipped);
    paint_break(sheet, (gap.begin + gap.end) / 2);
    write((gap.begin + gap.end) / 2, "+" + decimal(skipped, unit.ns, skipped < 10 * unit.ns ? 1 : 0) + " " + unit.name);
  }
}

/// The role or status with which each lane enters the page.
std::vector<const Mark*> entering_states(const Sheet& sheet) {
  std::vector<const Mark*> states(sheet.panel.lanes.size());
  const double begin = sheet.times.along.low;
  for (const SpanMark::Form form : {SpanMark::Form::bar, SpanMark::Form::overlay})
    for (std::size_t i = 0; i < sheet.panel.spans.size(); ++i) {
      const SpanMark& span = sheet.panel.spans[i];
      const bool is_current = sheet.times.spans[i].low <= begin && begin < sheet.times.spans[i].high;
      if (span.form == form && is_current && sheet.is_revealed(span.from.time)) states[span.lane] = &span.mark;
    }
  return states;
}

void paint_state(Sheet& sheet, const Mark& state, Point center, double width) {
  if (sheet.is_blank(state)) return;
  sheet.texts.set_classes(classes_of("label", state));
  for (const std::string* text : {&state.text, &state.short_text})
    if (text_width(*text, kTextLeast) <= width)
      return sheet.texts.text(center, *text, {kTextLeast, sheet.area.theme.muted});
}

void paint_name(Sheet& sheet, Index lane, const Mark* state) {
  const Theme& theme = sheet.area.theme;
  const Mark& name = sheet.panel.lanes[lane].name;
  const LanePlace& place = sheet.places.lanes[lane];
  sheet.texts.set_classes(classes_of("label", name));
  Rect rect = around({place.line, place.name.height / 2}, place.name.width, place.name.height);
  if (!sheet.orientation.is_down) {
    const double width = sheet.times.along.low - 6;
    rect = around({width / 2, place.line}, width, place.name.height + 4);
    sheet.texts.box(rect, {theme.header_fill, theme.header_stroke, 0.7, true, name.style.tone == Tone::pending});
  }
  if (name.is_highlighted) sheet.texts.box(rect, {highlight_color(theme), "", 0, !sheet.orientation.is_down});
  write_lines(sheet.texts, place.name, rect, name.style.tone == Tone::muted ? theme.muted : theme.ink, theme);
  if (state != nullptr && !sheet.panel.has_labeled_bars())
    paint_state(sheet, *state, {rect.center().x, rect.bottom + label_line / 2 + 0.5},
                sheet.orientation.is_down ? place.band.size() - 2 : rect.width() + 4);
}

void paint_lanes(Sheet& sheet) {
  const std::vector<const Mark*> states = entering_states(sheet);
  const Range along = sheet.times.along;
  for (Index lane = 0; lane < sheet.panel.lanes.size(); ++lane) {
    const LanePlace& place = sheet.places.lanes[lane];
    const Index node = sheet.panel.lanes[lane].name.node;
    sheet.shapes.set_classes(node == none ? "lane" : fmt::format("lane n{}", node));
    sheet.shapes.line({sheet.orientation.point(place.line, along.low), sheet.orientation.point(place.line, along.high)},
                      {sheet.area.theme.header_stroke, 0.8});
    if (sheet.area.options.blank) {  // an empty bar to fill in
      const Range across = Range::around(place.line, sheet.panel.has_labeled_bars() ? bar_size : 6);
      sheet.shapes.box(sheet.orientation.rect(across, along),
                       {sheet.area.theme.background, sheet.area.theme.header_stroke, 0.6});
    }
    if (sheet.panel.has_labeled_bars())
      sheet.space.line({along.low, place.line}, {along.high, place.line});
    else
      sheet.space.wall(sheet.orientation.rect(Range::around(place.line, 3), along));
    if (place.plot.size() == 0) paint_name(sheet, lane, states[lane]);
  }
}

/// A wall stands between two lanes that are on different sides, if no lane between them is on any.
void paint_walls(Sheet& sheet) {
  std::map<std::pair<Instant, Instant>, std::map<Index, std::size_t>> partitions;  // the span of each lane
  for (std::size_t i = 0; i < sheet.panel.spans.size(); ++i)
    if (const SpanMark& span = sheet.panel.spans[i]; span.form == SpanMark::Form::side)
      partitions[{span.from, span.to}].emplace(span.lane, i);
  for (const auto& [time, sides] : partitions) {
    const Mark* previous = nullptr;
    for (const auto& [lane, index] : sides) {
      const Mark& mark = sheet.panel.spans[index].mark;
      const bool differs = previous != nullptr && previous->style.variant != mark.style.variant;
      previous = &mark;
      if (!differs) continue;
      const Wall& wall = sheet.walls.emplace_back(Wall{sheet.places.lanes[lane].band.low, sheet.times.spans[index]});
      const Range whole = wall.along.within(sheet.times.along);
      if (whole.size() > 0)
        sheet.space.line(sheet.orientation.point(wall.across, whole.low),
                         sheet.orientation.point(wall.across, whole.high));
      const Range along = wall.along.within(sheet.shown());
      if (along.size() <= 0 || !sheet.is_revealed(time.first.time)) continue;
      sheet.shapes.set_classes(classes_of("span", mark));
      sheet.shapes.line(
          {sheet.orientation.point(wall.across, along.low), sheet.orientation.point(wall.across, along.high)},
          {sheet.area.theme.cut, sheet.panel.has_labeled_bars() ? 0.9 : 1.5, "dashed"});
    }
  }
}

}  // namespace

void paint_frame(Sheet& sheet) {
  paint_tints(sheet);
  paint_time_axis(sheet);

  paint_lanes(sheet);
  paint_walls(sheet);
}

}  // namespace orrery::diagrams::lane_engine
