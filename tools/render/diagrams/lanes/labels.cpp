// A label tries, in this order: its text next to its mark, wrapped, its short text, a callout line, and a letter that
// refers to a footnote. Only required labels go beyond the short text.
#include "tools/render/diagrams/lanes/labels.hpp"

#include <cmath>
#include <tuple>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "sim/language/words.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams::lane_engine {

namespace {

constexpr std::size_t attempts_max = 400;  // no page holds more labels, and each attempt looks at all marks

std::vector<TextBlock> shapes_of(const Label& label) {
  constexpr std::size_t lines_max = 4;
  std::vector<TextBlock> shapes;
  for (const std::string* text : {&label.mark.text, &label.mark.short_text})
    for (const double width : {240.0, 130.0, 80.0, 50.0, 30.0}) {
      if (text->empty() && !shapes.empty()) break;
      TextBlock shape = text_block(*text, label.look, width);
      if (shape.lines.empty() || shape.lines.size() > lines_max) break;
      if (shapes.empty() || shape.lines != shapes.back().lines) shapes.push_back(std::move(shape));
    }
  // Next to a bar, a label is wrapped rather than reaching far over the bar's neighbors. A short text is better
  // still, because a tall label reaches the next lane.
  constexpr double bar_length_min = 30;
  if (!label.mark.short_text.empty())
    sort_stably(shapes, {}, [](const TextBlock& shape) { return shape.lines.size(); });
  else if (const double length = label.targets.front().width(); length >= bar_length_min)
    sort_stably(shapes, {}, [&](const TextBlock& shape) { return shape.width > 2 * length; });
  return shapes;
}

std::vector<Rect> candidates_for(const Label& label, const TextBlock& text) {
  constexpr double gap = 1.5;
  const double w = text.width;
  const double h = text.height;
  std::vector<Rect> candidates;
  const auto add = [&](double left, double top) {
    const Rect rect{left, top, left + w, top + h};
    const auto is_covered = [&](const auto& line) { return hidden_length(line.first, line.second, rect) > 0; };
    if (std::ranges::none_of(label.lines, is_covered)) candidates.push_back(rect);
  };
  for (const Rect& target : label.targets) {
    const Point center = target.center();
    const auto add_sides = [&] {
      for (const double left : {target.right + gap, target.left - gap - w}) add(left, center.y - h / 2);
    };
    if (label.prefers_side) add_sides();
    if (label.look.number > 0)  // the number stands at its event
      for (const double top : {target.top - h - 0.5, target.bottom + 0.5}) add(center.x - number_width / 2, top);
    for (const double left :
         {center.x - w / 2, target.left, target.right - w, target.right + gap, target.left - gap - w})
      for (const double top : {target.top - h - 0.5, target.bottom + 0.5}) add(left, top);
    if (!label.prefers_side) add_sides();
  }
  return candidates;
}

/// A long caption spans much time, so a stem says which instant it means, unless its number stands there.
void point_at_target(Sheet& sheet, const Label& label, const Rect& rect) {
  const Point target = label.targets.front().center();
  const bool is_beside = rect.top < target.y && target.y < rect.bottom;
  if (is_beside || std::abs(target.x - rect.left) < number_width || label.targets.front().width() > number_width ||
      !sheet.is_revealed(label.time, label.mark))
    return;
  const Point start{std::clamp(target.x, rect.left, rect.right), target.y < rect.top ? rect.top + 1 : rect.bottom - 1};
  sheet.shapes.set_classes("callout");
  sheet.shapes.line({start, target}, {paint_of(label.mark.style, sheet.area.theme).text, 1.2});
}

bool place_beside(Sheet& sheet, const Label& label, const std::vector<TextBlock>& shapes, bool on_lifelines) {
  for (const TextBlock& text : shapes)
    if (const auto rect = sheet.space.place(candidates_for(label, text), on_lifelines)) {
      write_label(sheet, label, text, *rect);
      if (label.look.number > 0 && label.lines.empty()) point_at_target(sheet, label, *rect);
      return true;
    }
  return false;
}

bool place_with_line(Sheet& sheet, const Label& label, const std::vector<TextBlock>& shapes) {
  constexpr std::size_t hidden_lines_max = 2;
  std::vector<Point> anchors;
  for (const Rect& target : std::span(label.targets).first(std::min<std::size_t>(label.targets.size(), 2))) {
    const auto [x, y] = target.center();
    anchors.insert(anchors.end(),
                   {{x, target.top - 0.1}, {x, target.bottom + 0.1}, {target.right + 0.1, y}, {target.left - 0.1, y}});
  }
  for (const TextBlock& text : shapes) {
    const auto callout = sheet.space.place_callout(anchors, text.width, text.height, hidden_lines_max);
    if (!callout) continue;
    sheet.shapes.set_classes("callout");
    if (sheet.is_revealed(label.time, label.mark))
      sheet.shapes.line({callout->anchor, callout->end}, {paint_of(label.mark.style, sheet.area.theme).text, 0.5});
    write_label(sheet, label, text, callout->rect);
    return true;
  }
  return false;
}

/// Whether the same text already stands next to the label's mark.
bool repeats_neighbor(const Sheet& sheet, const Label& label) {
  constexpr double reach = 24;
  const Rect near = around(label.targets.front().center(), 2 * reach, 2 * reach);
  return std::ranges::any_of(
      sheet.written, [&](const auto& other) { return overlap(other.first, near) && other.second == label.mark.text; });
}

/// An entry is referred to by its number. If not even the reference fits, the footnote says where the mark is.
Footnote place_number(Sheet& sheet, const Label& label, std::size_t number, bool may_fit) {
  Footnote footnote{label.mark, sheet.is_revealed(label.time, label.mark) && !label.is_blank};
  const std::string reference =
      label.mark.is_numbered ? "" : fmt::format("({:c})", static_cast<char>('a' + number % 26));
  const std::vector<TextBlock> shapes{
      text_block(reference, {.is_bold = true, .number = label.look.number}, sheet.area.width)};
  const bool is_placed = may_fit && (place_beside(sheet, label, shapes, false) ||
                                     place_with_line(sheet, label, shapes) || place_beside(sheet, label, shapes, true));
  const std::string lane = label.lane == none ? "" : sheet.panel.lanes[label.lane].name.text + ", ";
  footnote.mark.text =
      (is_placed ? reference + (reference.empty() ? "" : " ") : lane + time_text(label.time) + ": ") + label.mark.text;
  return footnote;
}

/// Each cell has the color of its term, as in the tables of the view `log`.
void write_cells(Canvas& canvas, const std::string& terms, const Rect& rect, const Theme& theme) {
  canvas.box(rect, {theme.background, theme.muted, 0.5, false, true});
  Rect cell{rect.left, rect.top, rect.left + cell_width, rect.bottom};
  for (const std::string_view term : sim::words_in(terms)) {
    const std::size_t number = sim::number_in<std::size_t>(term).value_or(0);
    const Paint paint = paint_of(number == 0 ? Style{Tone::muted} : Style{Tone::owner, number - 1}, theme);
    canvas.box(cell, {paint.box.fill, theme.background, 0.5});
    canvas.text(cell.center(), term, {kTextLeast, paint.text_inside, true});
    cell = {cell.right, cell.top, cell.right + cell_width, cell.bottom};
  }
}

}  // namespace

LabelOutcome place_labels(Sheet& sheet) {
  std::erase_if(sheet.labels, [](const Label& label) { return label.mark.text.empty() && !label.mark.is_numbered; });
  sort_stably(sheet.labels, {}, [](const Label& label) {
    return std::tuple(label.mark.detail, !label.mark.is_numbered, !label.mark.is_highlighted);
  });
  LabelOutcome outcome;
  std::size_t attempts = 0;
  for (const Label& label : sheet.labels) {
    if (label.mark.detail != required && repeats_neighbor(sheet, label)) continue;
    const bool may_fit = ++attempts <= attempts_max;
    const bool is_required = label.mark.detail == required;
    const std::vector<TextBlock> shapes = may_fit ? shapes_of(label) : std::vector<TextBlock>{};
    if (place_beside(sheet, label, shapes, false)) continue;
    if (is_required && sheet.orientation.is_down && place_beside(sheet, label, shapes, true)) continue;
    ++outcome.crowding;
    if (!is_required || place_with_line(sheet, label, shapes) || place_beside(sheet, label, shapes, true)) continue;
    if (label.mark.text.empty() && !shapes.empty())  // a number alone may lie on its mark
      write_label(sheet, label, shapes.front(),
                  around(label.targets.front().center(), shapes.front().width, shapes.front().height));
    else
      outcome.footnotes.push_back(place_number(sheet, label, outcome.footnotes.size(), may_fit));
  }
  return outcome;
}

void write_label(Sheet& sheet, const Label& label, const TextBlock& text, const Rect& rect) {
  sheet.written.emplace_back(rect, label.mark.text);
  if (text.lines.empty() || !sheet.is_revealed(label.time, label.mark)) return;
  const Theme& theme = sheet.area.theme;
  const Paint paint = paint_of(label.mark.style, theme);
  const bool is_pill = text.look.backing == Backing::pill;
  Canvas& canvas = sheet.texts;
  canvas.set_classes(classes_of("label", label.mark));
  if (label.is_blank) return canvas.box(rect, {theme.background, theme.muted, 0.7, is_pill, true});
  if (text.look.backing == Backing::cells) return write_cells(canvas, label.mark.text, rect, theme);
  if (is_pill) {
    BoxStyle pill = paint.box;
    pill.rounded = true;
    if (label.mark.is_highlighted) pill = {pill.fill, theme.ink, 1.2, true};
    canvas.box(rect, pill);
    return write_lines(canvas, text, rect, paint.text_inside, theme);
  }
  if (text.look.backing == Backing::note)
    canvas.box(rect, paint.box);
  else if (label.mark.is_highlighted)
    canvas.box(rect, {theme.background, ""});
  else
    clear_behind(sheet, rect);
  if (label.mark.is_highlighted) canvas.box(rect, {highlight_color(theme), ""});
  const bool is_left_of_target = !label.targets.empty() && rect.right <= label.targets.front().left;
  const Align align = text.look.backing == Backing::note ? Align::center
                      : is_left_of_target                ? Align::right
                                                         : Align::left;
  write_lines(canvas, text, rect, label.mark.style.tone == Tone::pending ? theme.ink : paint.text, theme, align);
}

void clear_behind(Sheet& sheet, const Rect& rect) {
  sheet.texts.box(rect, {sheet.area.theme.background, ""});
  constexpr double bleed = 0.4;  // covers the antialiased edge of the box below
  for (const auto& [tint, color] : sheet.tints)
    if (overlap(tint, around(rect.center(), rect.width(), 0)))
      sheet.texts.box({std::max(tint.left, rect.left - bleed), rect.top - bleed,
                       std::min(tint.right, rect.right + bleed), rect.bottom + bleed},
                      {color, ""});
}

void write_lines(Canvas& canvas, const TextBlock& text, Rect rect, const Color& color, const Theme& theme,
                 Align align) {
  const double first = rect.center().y - text.look.line() * (static_cast<double>(text.lines.size()) - 1) / 2;
  if (text.look.number > 0) {
    paint_number(canvas, {rect.left + (text.look.backing == Backing::page ? 1 : 3), first}, text.look.number, color,
                 theme);
    rect.left += number_width;
    if (align == Align::right) align = Align::left;
  }
  Point at{rect.center().x, first};
  if (align != Align::center) at.x = align == Align::left ? rect.left + 1 : rect.right - 1;
  for (const std::string& line : text.lines) {
    canvas.text(at, line, {text.look.size, color, text.look.is_bold, align});
    at.y += text.look.line();
  }
}

Color highlight_color(const Theme& theme) { return theme.role(RoleStyle::contending).pill_fill + "48"; }

}  // namespace orrery::diagrams::lane_engine
