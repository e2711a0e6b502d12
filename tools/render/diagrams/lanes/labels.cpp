// A label tries, in this order: its text next to its mark, wrapped, its short text, and a callout line. Only required
// labels go beyond the short text. Numbers are placed first, and on their marks.
#include "tools/render/diagrams/lanes/labels.hpp"

#include <cmath>
#include <tuple>

#include "algorithms/process/sorting.hpp"
#include "sim/language/words.hpp"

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
    for (const double left :
         {center.x - w / 2, target.left, target.right - w, target.right + gap, target.left - gap - w})
      for (const double top : {target.top - h - 0.5, target.bottom + 0.5}) add(left, top);
    if (!label.prefers_side) add_sides();
  }
  return candidates;
}

/// The number of an arrow stands on its line. Beside a short one it hides less, unless another arrow is as near.
std::vector<Rect> disks_for_arrow(const Sheet& sheet, const Label& label) {
  constexpr double offset = number_size / 2 + 3;
  const auto [from, to] = label.lines.front();
  const bool is_short = std::hypot(to.x - from.x, to.y - from.y) < 3 * number_size;
  std::vector<Rect> disks;
  for (const Rect& target : label.targets)
    for (const double side : is_short ? std::vector{offset, -offset, 0.0} : std::vector{0.0}) {
      const Point by = sheet.orientation.point(0, side);
      const Point center{target.center().x + by.x, target.center().y + by.y};
      const auto is_near = [&](const Label& other) {
        return &other != &label && !other.lines.empty() &&
               part_within(other.lines[0].first, other.lines[0].second, around(center, 2 * offset, 2 * offset));
      };
      if (side == 0 || std::ranges::none_of(sheet.labels, is_near))
        disks.push_back(around(center, number_size, number_size));
    }
  return disks;
}

/// The disk of a number at `target` for step 0, and then around it: first at the same time, then ever further away.
Rect disk_near(const Sheet& sheet, Point target, int step) {
  constexpr double pitch = number_size + 1;
  const auto outward = [](int count) { return count % 2 == 0 ? count / 2 : -(count + 1) / 2; };
  const Point by = sheet.orientation.point(pitch * outward(step % 3), pitch * outward(step / 3));
  return around({target.x + by.x, target.y + by.y}, number_size, number_size);
}

/// Numbers take their own marks first. Those that find a number or a violation there follow, with those of arrows.
void place_numbers(Sheet& sheet) {
  const auto is_free = [&](const Rect& disk) {
    return std::ranges::none_of(sheet.disks, [&](const Rect& other) { return overlap(disk, other); });
  };
  const auto write = [&](const Label& label, const Rect& disk) {
    sheet.space.block(sheet.disks.emplace_back(disk));
    write_label(sheet, label, {}, disk);
  };
  std::vector<const Label*> later;
  for (const Label& label : sheet.labels) {
    if (!has_caption(sheet.panel, label.mark)) continue;
    if (const Rect own = disk_near(sheet, label.targets.front().center(), 0); label.lines.empty() && is_free(own))
      write(label, own);
    else
      later.push_back(&label);
  }
  for (const Label* label : later) {
    const auto near = [&](int step) { return disk_near(sheet, label->targets.front().center(), step); };
    std::optional<Rect> disk = sheet.space.place(
        label->lines.empty() ? std::vector{near(1), near(2), near(3), near(6)} : disks_for_arrow(sheet, *label), true);
    for (int step = 0; !disk; ++step)
      if (is_free(near(step))) disk = near(step);
    write(*label, *disk);
  }
}

bool place_beside(Sheet& sheet, const Label& label, const std::vector<TextBlock>& shapes, bool on_lifelines) {
  for (const TextBlock& text : shapes)
    if (const auto rect = sheet.space.place(candidates_for(label, text), on_lifelines)) {
      write_label(sheet, label, text, *rect);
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
  sort_stably(sheet.labels, {}, [](const Label& label) {
    return std::tuple(label.mark.detail, !label.mark.is_numbered, !label.mark.is_highlighted, label.look.number);
  });
  place_numbers(sheet);
  LabelOutcome outcome;
  std::size_t attempts = 0;
  for (const Label& label : sheet.labels) {
    const bool is_required = label.mark.detail == required;
    if (has_caption(sheet.panel, label.mark)) continue;
    if (label.mark.text.empty() || (!is_required && repeats_neighbor(sheet, label))) continue;
    const std::vector<TextBlock> shapes = ++attempts <= attempts_max ? shapes_of(label) : std::vector<TextBlock>{};
    if (place_beside(sheet, label, shapes, false)) continue;
    if (is_required && sheet.orientation.is_down && place_beside(sheet, label, shapes, true)) continue;
    ++outcome.crowding;
    if (is_required && !place_with_line(sheet, label, shapes) && !place_beside(sheet, label, shapes, true))
      outcome.omitted.push_back((label.lane == none ? "" : sheet.panel.lanes[label.lane].name.text + ": ") +
                                (sheet.is_revealed(label.time, label.mark) && !label.is_blank ? label.mark.text : "…"));
  }
  return outcome;
}

void write_label(Sheet& sheet, const Label& label, const TextBlock& text, const Rect& rect) {
  sheet.written.emplace_back(rect, label.mark.text);
  if (!sheet.is_revealed(label.time, label.mark)) return;
  const Theme& theme = sheet.area.theme;
  if (has_caption(sheet.panel, label.mark)) return paint_event_number(sheet.texts, rect.center(), label.mark, theme);
  if (text.lines.empty()) return;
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
    sheet.backings.box(rect, {theme.background, ""});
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
  sheet.backings.box(rect, {sheet.area.theme.background, ""});
  constexpr double bleed = 0.4;  // covers the antialiased edge of the box below
  for (const auto& [tint, color] : sheet.tints)
    if (overlap(tint, around(rect.center(), rect.width(), 0)))
      sheet.backings.box({std::max(tint.left, rect.left - bleed), rect.top - bleed,
                          std::min(tint.right, rect.right + bleed), rect.bottom + bleed},
                         {color, ""});
}

void write_lines(Canvas& canvas, const TextBlock& text, Rect rect, const Color& color, const Theme& theme,
                 Align align) {
  const double first = rect.center().y - text.look.line() * (static_cast<double>(text.lines.size()) - 1) / 2;
  if (text.look.number > 0) {
    const double left = rect.left + (text.look.backing == Backing::page ? 1 : 3);
    paint_number(canvas, {left + number_size / 2, first}, text.look.number, color, theme);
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
