// Paints bars and overlays. A bar holds its text in its widest part that nothing covers; if that is too short, the text
// becomes a label like any other.
#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/lanes/labels.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"

namespace orrery::diagrams::lane_engine {

namespace {

constexpr double bar_length_min = 2;

/// From bottom to top. A paused node keeps its beliefs, so the pause is a frame behind them.
enum class Layer : std::uint8_t { frame, bar, overlay, symbol };

Layer layer_of(const SpanMark& span) {
  if (span.form == SpanMark::Form::bar) return Layer::bar;
  return span.mark.style.tone == Tone::paused ? Layer::frame : Layer::overlay;
}

/// A piece of the lifeline. Roles differ in width as well as in color.
void paint_lifeline(Sheet& sheet, const SpanMark& span, Range along) {
  const Theme& theme = sheet.area.theme;
  BoxStyle style = paint_of(span.mark.style, theme).box;
  double width = span.form == SpanMark::Form::overlay ? 8 : 5;
  if (span.mark.style.tone == Tone::role) {
    const RoleLook& role = theme.roles.at(span.mark.style.variant);
    style = {role.fill, role.stroke, role.stroke_width / 2};
    width = role.width / 2;
  }
  sheet.shapes.box(sheet.orientation.rect(Range::around(sheet.places.lanes[span.lane].line, width), along), style);
}

Range across_of(const Sheet& sheet, std::size_t index) {
  const SpanMark& span = sheet.panel.spans[index];
  const LanePlace& place = sheet.places.lanes[span.lane];
  const double top = place.line - bar_size / 2;
  const auto track_top = [&](std::size_t track) { return top + place.track_size * static_cast<double>(track); };
  const double gap = std::min(1.0, place.track_size / 5);
  const double margin = layer_of(span) == Layer::frame ? 2.5 : 0;
  if (span.form == SpanMark::Form::overlay) return {top - margin, track_top(place.tracks) - gap + margin};
  return {track_top(sheet.places.tracks[index]), track_top(sheet.places.tracks[index] + 1) - gap};
}

struct Cover {
  Range along{};
  Layer layer = Layer::symbol;
  Index span = none;
};

/// For each lane, all that can cover the text of a span, in order of time.
std::vector<std::vector<Cover>> covers_by_lane(const Sheet& sheet) {
  std::vector<std::vector<Cover>> covers(sheet.panel.lanes.size());
  for (Index i = 0; i < sheet.panel.spans.size(); ++i)
    if (const SpanMark& span = sheet.panel.spans[i]; is_bar(span))
      covers[span.lane].push_back({sheet.times.spans[i], layer_of(span), i});
  for (Index i = 0; i < sheet.panel.points.size(); ++i)
    if (const PointMark& point = sheet.panel.points[i];
        point.lane != none && (point.symbol != Symbol::text || point.mark.is_numbered))
      covers[point.lane].push_back(
          {Range::around(sheet.times.points[i], point.mark.is_numbered ? number_size : symbol_size(point.symbol))});
  for (std::vector<Cover>& lane : covers) sort_stably(lane, {}, [](const Cover& each) { return each.along.low; });
  return covers;
}

Range widest_uncovered(const Sheet& sheet, Index index, Range along, const std::vector<Cover>& covers) {
  if (along.size() < label_size) return {};
  const Layer layer = layer_of(sheet.panel.spans[index]);
  Range widest{along.low, along.low};
  double from = along.low;
  for (const Cover& cover : covers) {
    if (cover.along.low >= along.high) break;
    const bool is_above =
        cover.layer == Layer::symbol
            ? sheet.places.tracks[index] == 0
            : cover.layer > layer || (cover.layer == layer && layer != Layer::bar && cover.span > index);
    if (!is_above) continue;
    if (cover.along.low - from > widest.size()) widest = {from, cover.along.low};
    from = std::max(from, cover.along.high);
  }
  return along.high - from > widest.size() ? Range{from, along.high} : widest;
}

/// Returns false if the text does not fit. If the bar is cut short, the text moves into the visible part or follows it.
bool write_inside(Sheet& sheet, const SpanMark& span, const std::string& text, Range across, Range space) {
  const Paint paint = paint_of(span.mark.style, sheet.area.theme);
  const bool is_strong =
      span.mark.is_highlighted || span.mark.style.tone == Tone::owner || span.mark.style.tone == Tone::role;
  const bool is_bold = is_strong && text_width(text, label_size, true) + 4 <= space.size();
  const double width = text_width(text, label_size, is_bold) + 2;
  if (text.empty() || width + 2 > space.size() || across.size() < label_line) return false;
  if (!sheet.is_revealed(span.from.time) || sheet.is_blank(span.mark)) return true;
  const double cut = std::max(sheet.times.revealed, space.low);
  Range along = Range::around(space.middle(), width);
  const bool follows = cut - space.low < width + 2;
  if (along.high > cut) along = follows ? Range{cut + 1, cut + 1 + width} : Range::around((space.low + cut) / 2, width);
  if (along.high > space.high) return true;
  const Rect rect = sheet.orientation.rect(Range::around(across.middle(), label_line), along);
  sheet.texts.set_classes(classes_of("label", {.records = span.mark.records}));
  if (follows) {
    clear_behind(sheet, rect);
  } else {
    if (!is_opaque(paint.box.fill)) sheet.texts.box(rect, {sheet.area.theme.background, ""});  // hides arrows
    sheet.texts.box(rect, {paint.box.fill, ""});
  }
  sheet.texts.text(rect.center(), text, {label_size, follows ? paint.text : paint.text_inside, is_bold});
  return true;
}

void paint_labeled_bar(Sheet& sheet, Index index, const std::vector<Cover>& covers) {
  const SpanMark& span = sheet.panel.spans[index];
  const Theme& theme = sheet.area.theme;
  const Range across = across_of(sheet, index);
  Range along = sheet.times.spans[index].within(sheet.times.along);
  along.high = std::max(along.high, along.low + bar_length_min);
  const Rect rect = sheet.orientation.rect(across, along);
  sheet.space.block(rect);

  BoxStyle style = paint_of(span.mark.style, theme).box;
  // An outline separates equal neighbors, and makes a short, pale bar visible.
  if (style.stroke.empty())
    style = {style.fill, along.size() > bar_size ? theme.background : paint_of(span.mark.style, theme).line, 0.5};
  if (span.mark.is_highlighted) style = {style.fill, theme.ink, 1.4, false, style.dashed};
  const double end =
      std::clamp(sheet.times.revealed, along.low + bar_length_min, std::max(along.high, along.low + bar_length_min));
  if (sheet.is_revealed(span.from.time)) sheet.shapes.box(sheet.orientation.rect(across, {along.low, end}), style);

  Label label{span.mark, look_of(span.mark), span.from.time, span.lane, sheet.is_blank(span.mark), {rect}};
  if (span.mark.is_numbered) {  // the number stands where the bar begins, after any symbol there
    for (const Cover& cover : covers)
      if (cover.layer == Layer::symbol && cover.along.contains(along.low) &&
          cover.along.high + number_size < along.high)
        along.low = cover.along.high;
    label.targets = {sheet.orientation.rect(across, along.within({along.low, along.low + number_width}))};
    along.low += number_width;
  }
  const Range space = widest_uncovered(sheet, index, along, covers);
  const bool is_inside = write_inside(sheet, span, span.mark.text, across, space) ||
                         write_inside(sheet, span, span.mark.short_text, across, space);
  if (!is_inside || span.mark.is_numbered) sheet.labels.push_back(std::move(label));
}

/// A line beside the lane, or beside all of them in rows, whose ends point at the two events.
void paint_bracket(Sheet& sheet, Index index) {
  constexpr double depth = 4;
  const SpanMark& span = sheet.panel.spans[index];
  const LanePlace& place = sheet.places.lanes[span.lane];
  const Orientation& page = sheet.orientation;
  const Range along = sheet.times.spans[index].within(sheet.times.along);
  if (along.size() < 0) return;
  const double near = sheet.panel.is_in_rows_down()
                          ? sheet.places.across.high - depth
                          : place.line + place.track_size * static_cast<double>(place.tracks - 1) + bar_size / 2 + 4;
  const Rect rect = page.rect({near, near + depth + 1}, along);
  sheet.space.block(rect);
  sheet.labels.push_back({span.mark, look_of(span.mark), span.from.time, span.lane, false, {rect}, page.is_down});
  if (!sheet.is_revealed(span.from.time, span.mark)) return;
  sheet.shapes.set_classes(classes_of("span", span.mark));
  sheet.shapes.line({page.point(near, along.low), page.point(near + depth, along.low),
                     page.point(near + depth, along.high), page.point(near, along.high)},
                    {sheet.area.theme.ink, 1.3});
}

}  // namespace

void paint_bars(Sheet& sheet) {
  for (Index index = 0; index < sheet.panel.spans.size(); ++index)
    if (sheet.panel.spans[index].form == SpanMark::Form::bracket) paint_bracket(sheet, index);
  const bool is_labeled = sheet.panel.has_labeled_bars();
  const auto covers = is_labeled ? covers_by_lane(sheet) : std::vector<std::vector<Cover>>{};
  for (const Layer layer : {Layer::frame, Layer::bar, Layer::overlay})
    for (Index index = 0; index < sheet.panel.spans.size(); ++index) {
      const SpanMark& span = sheet.panel.spans[index];
      if (!is_bar(span) || layer_of(span) != layer) continue;
      sheet.shapes.set_classes(classes_of("span", span.mark));
      const Range along = sheet.times.spans[index].within(sheet.shown());
      if (is_labeled)
        paint_labeled_bar(sheet, index, covers[span.lane]);
      else if (along.size() > 0 && sheet.is_revealed(span.from.time))
        paint_lifeline(sheet, span, along);
    }
}

}  // namespace orrery::diagrams::lane_engine
