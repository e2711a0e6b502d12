// Paints the lanes that have a value axis: the name and the key in a line above, the levels at the left, and the
// series.
#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/lanes/labels.hpp"

namespace orrery::diagrams::lane_engine {

namespace {

double height_of(double value, const ValueAxis& axis, Range plot) {
  return plot.high -
         plot.size() * std::clamp(axis.max > axis.min ? (value - axis.min) / (axis.max - axis.min) : 0, 0.0, 1.0);
}

LineStyle line_style(const SeriesMark& series, const Theme& theme) {
  const double width = series.form == SeriesMark::Form::thin_line ? 0.9 : 1.8;
  return {paint_of(series.mark.style, theme).line, series.mark.is_highlighted ? width + 1 : width};
}

/// Where texts would overlap, thresholds come first. A threshold's text moves aside, and any other is omitted.
void paint_levels(Sheet& sheet, const ValueAxis& axis, Range plot) {
  const Theme& theme = sheet.area.theme;
  const Range along = sheet.times.along;
  std::vector<ValueAxis::Level> levels = axis.levels;
  sort_stably(levels, {}, [](const auto& level) { return std::pair(!level.is_threshold, -level.value); });
  std::vector<double> taken;
  sheet.shapes.set_classes("axis");
  for (const ValueAxis::Level& level : levels) {
    const double y = height_of(level.value, axis, plot);
    const double text_y = level.is_threshold && !taken.empty() ? std::max(y, taken.back() + label_size) : y;
    if (std::ranges::any_of(taken, [&](double other) { return std::abs(other - text_y) < label_size - 0.01; }))
      continue;
    taken.push_back(text_y);
    sheet.shapes.line({{along.low, y}, {along.high, y}},
                      level.is_threshold ? LineStyle{theme.muted, 0.8, "dashed"} : LineStyle{theme.muted + "30", 0.5});
    sheet.shapes.text({along.low - 4, text_y}, level.text,
                      {kTextLeast, level.is_threshold ? theme.ink : theme.muted, false, Align::right});
  }
}

void paint_key(Sheet& sheet, const Mark& name, const LanePlace& place) {
  const Theme& theme = sheet.area.theme;
  const auto write = [&](const Mark& mark, const TextBlock& text, Point corner, double indent) {
    const Rect rect{corner.x, corner.y, corner.x + indent + text.width, corner.y + text.height};
    sheet.texts.set_classes(classes_of("label", mark));
    sheet.space.block(rect);
    clear_behind(sheet, {rect.left, rect.top, std::min(rect.right + key_gap, sheet.area.width), rect.bottom});
    if (mark.is_highlighted) sheet.texts.box(rect, {highlight_color(theme), ""});
    write_lines(sheet.texts, text, {rect.left + indent, rect.top, rect.right, rect.bottom}, theme.ink, theme,
                Align::left);
  };
  const double top = place.band.low + 2;
  write(name, place.name, {0, top}, 0);
  for (const KeyEntry& entry : place.key) {
    const SeriesMark& series = sheet.panel.series[entry.series];
    write(series.mark, entry.text, {entry.corner.x, top + entry.corner.y}, swatch_size);
    const Point swatch{entry.corner.x + 5.5, top + entry.corner.y + label_line / 2};
    if (series.form == SeriesMark::Form::columns)
      sheet.texts.box(around(swatch, 7, 7), paint_of(series.mark.style, theme).box);
    else
      sheet.texts.line({{swatch.x - 4.5, swatch.y}, {swatch.x + 4.5, swatch.y}}, line_style(series, theme));
  }
}

void paint_columns(Sheet& sheet, const SeriesMark& series, const ValueAxis& values, const TimeAxis& axis) {
  const Range plot = sheet.places.lanes[series.lane].plot;
  const BoxStyle style = paint_of(series.mark.style, sheet.area.theme).box;
  for (const SeriesMark::Sample& sample : series.samples) {
    const Range along{axis.at(sample.time.from), axis.at(sample.time.to)};
    if (!sample.value || *sample.value <= 0 || along.size() <= 0) continue;
    const double gap = std::min(0.5, along.size() / 8);
    Rect rect{along.low + gap, height_of(sample.base + *sample.value, values, plot), along.high - gap,
              height_of(sample.base, values, plot)};
    sheet.space.wall(rect);
    rect.right = std::min(rect.right, sheet.times.revealed);
    if (rect.right > rect.left) sheet.shapes.box(rect, style);
  }
}

void paint_curve(Sheet& sheet, const SeriesMark& series, const ValueAxis& values, const TimeAxis& axis) {
  const LineStyle style = line_style(series, sheet.area.theme);
  std::vector<Point> piece;
  const auto finish_piece = [&] {
    for (std::size_t i = 1; i < piece.size(); ++i) sheet.space.line(piece[i - 1], piece[i]);
    std::erase_if(piece, [&](Point point) { return point.x > sheet.times.revealed; });
    if (piece.size() > 1) sheet.shapes.line(piece, style);
    if (piece.size() == 1)
      sheet.shapes.shape("circle", piece.front(), style.width + 1.5, {style.color, ""}, "", {label_size, style.color});
    piece.clear();
  };
  for (const SeriesMark::Sample& sample : series.samples) {
    const TraceTime middle = sample.time.from + (sample.time.to - sample.time.from) / 2;
    if (sample.value && sheet.panel.window.meets(sample.time))
      piece.push_back({axis.at(middle), height_of(*sample.value, values, sheet.places.lanes[series.lane].plot)});
    else
      finish_piece();
  }
  finish_piece();
}

}  // namespace

void paint_plots(Sheet& sheet) {
  const std::optional<TimeAxis>& axis = sheet.times.axis;
  if (!axis || sheet.orientation.is_down) return;
  for (Index lane = 0; lane < sheet.panel.lanes.size(); ++lane) {
    const std::optional<ValueAxis>& values = sheet.panel.lanes[lane].axis;
    if (!values) continue;
    paint_levels(sheet, *values, sheet.places.lanes[lane].plot);
    paint_key(sheet, sheet.panel.lanes[lane].name, sheet.places.lanes[lane]);
    for (const SeriesMark& series : sheet.panel.series) {
      if (series.lane != lane) continue;
      sheet.shapes.set_classes(classes_of("series", series.mark));
      (series.form == SeriesMark::Form::columns ? paint_columns : paint_curve)(sheet, series, *values, *axis);
    }
  }
}

}  // namespace orrery::diagrams::lane_engine
