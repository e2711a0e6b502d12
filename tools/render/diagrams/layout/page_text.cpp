// A title shrinks before it wraps, because every line that it takes is lost to the panels.
#include "tools/render/diagrams/layout/page_text.hpp"

#include <numeric>

#include <fmt/format.h>

#include "tools/render/diagrams/output/text_metrics.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

constexpr double bold_width_ratio = 1.1;  // wrap_text() measures regular type

void add_text_line(DrawnPanel& block, const std::string& line, const TextStyle& style) {
  const double height = style.size * 1.25;
  block.canvas.text({0, block.height + height / 2}, line, {style.size, style.color, style.bold, Align::left});
  block.height += height;
}

void add_paragraph(DrawnPanel& block, const std::string& text, const TextStyle& style) {
  if (text.empty()) return;
  if (!text.contains('\n') && text_width(text, style.size, style.bold) <= block.width)
    return add_text_line(block, text, style);
  for (const std::string& line : wrap_text(text, block.width / (style.bold ? bold_width_ratio : 1), style.size))
    add_text_line(block, line, style);
}

/// An entry that is not revealed yet keeps its space.
void add_entries(DrawnPanel& block, std::span<const Mark> entries, double size, const ViewOptions& options) {
  const Theme& look = theme(options.theme);
  for (const Mark& entry : entries) {
    DrawnPanel text{.width = block.width - number_width};
    text.canvas.set_classes(classes_of("label", entry));
    paint_number(text.canvas, {number_size / 2 - number_width, size * 1.25 / 2}, entry.entry, look.ink, look);
    add_paragraph(text, entry.text, {size, look.ink, true});
    if (entry.entry <= options.entries_revealed && !entry.is_hidden) {
      block.canvas.add(text.canvas, {number_width, block.height});
      block.alt += fmt::format("{}{}. {}.", block.alt.empty() ? "" : " ", entry.entry, entry.text);
    }
    block.height += std::max(text.height, number_size) + 1;
  }
}

/// In rows, with `gap` between them. The columns share the width in proportion to their longest texts.
DrawnPanel entry_grid(std::span<const Mark> entries, double width, std::size_t columns, double size, double gap,
                      const ViewOptions& options) {
  constexpr double column_gap = 8;
  std::vector<double> widths(columns);
  for (std::size_t i = 0; i < entries.size(); ++i)
    widths[i % columns] = std::max(widths[i % columns], text_width(entries[i].text, size, true) + 2 * number_width);
  const double scale = (width + column_gap) / std::accumulate(widths.begin(), widths.end(), 0.0);
  DrawnPanel grid{.width = width};
  Point corner;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    if (i > 0 && i % columns == 0) corner = {0, grid.height + gap};
    DrawnPanel cell{.width = std::max(widths[i % columns] * scale - column_gap, 2 * number_width)};
    add_entries(cell, entries.subspan(i, 1), size, options);
    grid.canvas.add(cell.canvas, corner);
    grid.height = std::max(grid.height, corner.y + cell.height);
    grid.alt += cell.alt + " ";
    corner.x += cell.width + column_gap;
  }
  return grid;
}

double size_for_one_line(const std::string& text, double width, double largest, double smallest) {
  double size = largest;
  while (size > smallest && text_width(text, size, true) > width) --size;
  return size;
}

DrawnPanel draw_violation(const Scene::Violation& violation, double width, const ViewOptions& options) {
  constexpr Point padding{8, 3};
  const std::size_t lines_max = options.size == PageSize::slide ? 3 : 12;
  const Theme& look = theme(options.theme);
  DrawnPanel text{.width = width - 2 * padding.x};
  add_paragraph(text, fmt::format("VIOLATED at {}: {}", time_text(violation.time), violation.title),
                {9.5, look.violation, true});
  std::vector<std::string> lines = wrap_text(violation.evidence, text.width, kTextLeast);
  if (lines.size() > lines_max) {
    lines.resize(lines_max);
    lines.back() = fit_text(lines.back() + " …", text.width, kTextLeast);
  }
  for (const std::string& line : lines) add_text_line(text, line, {kTextLeast, look.ink});
  DrawnPanel box{.width = width, .height = text.height + 2 * padding.y};
  box.canvas.set_classes("violation");
  box.canvas.box({0, 0, width, box.height}, {look.violation_fill, look.violation, 1.2, true});
  box.canvas.add(text.canvas, padding);
  return box;
}

}  // namespace

DrawnPanel draw_heading(const Scene& scene, const std::string& page_number, double width, const ViewOptions& options) {
  constexpr double page_number_width = 42;
  const Theme& look = theme(options.theme);
  DrawnPanel block{.width = page_number.empty() ? width : width - page_number_width};
  if (options.above == 0) {
    const double largest = scene.headline.empty() && !scene.is_frame ? 16 : 12;
    add_paragraph(block, scene.title, {size_for_one_line(scene.title, block.width, largest, 12), look.ink, true});
    block.canvas.text({width, 9}, page_number, {kTextLeast, look.muted, false, Align::right});
    block.height += 2;
  }
  block.width = width;
  add_paragraph(block, options.note, {11, look.ink});
  add_paragraph(block, scene.headline, {12, look.ink});
  add_entries(block, scene.entries, scene.entries.size() > 2 ? entry_size - 1 : entry_size, options);
  if (scene.is_frame) block.height = std::max(block.height, options.above == 0 ? 47.0 : 30.0);  // panels stay in place
  add_paragraph(block, joined(scene.caption, kSeparator), {9.5, look.muted});
  return block;
}

DrawnPanel draw_captions(std::span<const Mark> captions, double width, double height, const ViewOptions& options) {
  constexpr double column_width_min = 120;
  DrawnPanel best;
  if (captions.empty()) return best;
  for (const double size : {entry_size, entry_size - 1, label_size}) {
    const double gap = width < 2 * column_width_min ? 4 * (size - label_size) : 0;
    best = entry_grid(captions, width, 1, size, gap, options);
    for (std::size_t columns = 2; static_cast<double>(columns) * column_width_min <= width; ++columns)
      if (DrawnPanel grid = entry_grid(captions, width, columns, size, gap, options); grid.height < best.height)
        best = std::move(grid);
    if (best.height <= height) break;
  }
  return best;
}

DrawnPanel draw_part_title(const Part& part, double width, const ViewOptions& options) {
  DrawnPanel block{.width = width, .alt = part.title.empty() ? "" : part.title + ":"};
  add_paragraph(block, part.title, {size_for_one_line(part.title, width, 10.5, 9.5), theme(options.theme).ink, true});
  add_entries(block, part.entries, entry_size - 1, options);
  if (block.height > 0) block.height += 2;
  return block;
}

DrawnPanel draw_conclusion(const Scene& scene, double width, const ViewOptions& options) {
  DrawnPanel block{.width = width};
  block.canvas.set_classes(classes_of("remark", {.records = scene.remark_records}));
  for (const std::string& remark : scene.remarks) add_paragraph(block, remark, {label_size, theme(options.theme).ink});
  block.alt = joined(scene.remarks, " ");
  if (options.reveal) block = {.width = width, .height = block.height};
  if (!scene.violation) return block;
  const DrawnPanel box = draw_violation(*scene.violation, width, options);
  block.height += 3;
  if (scene.violation->time <= options.reveal.value_or(kNever)) {
    block.canvas.add(box.canvas, {0, block.height});
    block.alt += fmt::format("{}VIOLATED at {}: {}. {}", block.alt.empty() ? "" : " ", time_text(scene.violation->time),
                             scene.violation->title, scene.violation->evidence);
  }
  block.height += box.height;
  return block;
}

DrawnPanel draw_footer(const Scene& scene, double width, const ViewOptions& options) {
  DrawnPanel block{.width = width};
  if (!options.footer || scene.footer.empty()) return block;
  const TextStyle style{kTextLeast, theme(options.theme).muted};
  block.height = 3;
  if (options.size == PageSize::slide)
    add_text_line(block, fit_text(scene.footer.front(), width, kTextLeast), style);
  else
    for (const std::string& line : scene.footer) add_paragraph(block, line, style);
  return block;
}

}  // namespace orrery::diagrams
