// Lays out a table. It tries ever briefer texts until the columns fit, and then widens the narrow columns so that cells
// look alike. What still does not fit continues on further pages.
#include <algorithm>
#include <array>
#include <numeric>
#include <span>

#include "tools/render/diagrams/output/text_metrics.hpp"
#include "tools/render/diagrams/state/mark_paint.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

constexpr double grid_gap = 1.5;  ///< between cells
constexpr double grid_heading_height = 13;
constexpr double grid_row_min = 12.5;
constexpr double grid_two_line_row = 23;
constexpr double grid_cell_roomy = 30;

struct GridBrevity {
  bool omits_second = false, has_short_states = false, has_short_cells = false;
};
constexpr std::array<GridBrevity, 4> grid_brevities{{{}, {true}, {true, true}, {true, true, true}}};

class GridLayout {
 public:
  GridLayout(const GridPanel& panel, const PanelArea& area) : panel_(panel), area_(area) {
    for (const GridRow& row : panel.rows)
      if (!row.name.is_hidden) rows_.push_back(&row);
    const double row_space = (area.height - area.reserved - grid_heading_height) /
                             static_cast<double>(std::max<std::size_t>(rows_.size(), 1));
    for (const GridBrevity& brevity : grid_brevities) {
      measure(brevity);
      if (cells_left() + cells_width() <= area.width && (!has_two_lines_ || row_space >= grid_two_line_row)) break;
    }
    const double row_min = has_two_lines_ ? grid_two_line_row : grid_row_min;
    row_height_ = std::clamp(row_space, row_min, has_two_lines_ ? 26.0 : area.is_slide() ? 22.0 : 19.0);
    widen_columns();
  }

  [[nodiscard]] std::vector<DrawnPanel> pages() const {
    const double space = area_.height - area_.reserved - grid_heading_height;
    const auto rows_per_page = static_cast<std::size_t>(std::max(1.0, space / row_height_ + 0.01));
    std::vector<DrawnPanel> pages;
    std::size_t column = 0;
    do {
      const std::vector<double> edges = column_edges(column);
      for (std::size_t row = 0; row == 0 || row < rows_.size(); row += rows_per_page)
        pages.push_back(
            draw(std::span(rows_).subspan(row, std::min(rows_per_page, rows_.size() - row)), column, edges));
      column += edges.size() - 1;
    } while (column < widths_.size());
    return pages;
  }

 private:
  [[nodiscard]] const std::string& second_text(const GridCell& cell) const {
    static const std::string omitted;
    return brevity_.omits_second && cell.second.detail != required ? omitted : mark_text(cell.second, false);
  }

  void measure(const GridBrevity& brevity) {
    const auto padded = [](const std::string& text, double size, bool bold, double padding) {
      return text.empty() ? 0 : text_width(text, size, bold) + padding;
    };
    brevity_ = brevity;
    has_two_lines_ = false;
    name_width_ = 0;
    state_width_ = 0;
    widths_.clear();
    for (const Mark& heading : panel_.columns)
      widths_.push_back(std::max(brevity.has_short_cells ? 11.0 : 14.5,
                                 padded(mark_text(heading, brevity.has_short_cells), kTextLeast, false, 3)));
    for (const GridRow* row : rows_) {
      name_width_ = std::max(name_width_, padded(row->name.text, label_size, true, 3));
      state_width_ =
          std::max(state_width_, padded(mark_text(row->state, brevity.has_short_states), kTextLeast, false, 7));
      for (const GridCell& cell : row->cells) {
        has_two_lines_ = has_two_lines_ || !second_text(cell).empty();
        widths_[cell.column] =
            std::max({widths_[cell.column], padded(mark_text(cell.mark, brevity.has_short_cells), label_size, true, 4),
                      padded(second_text(cell), kTextLeast, false, 6)});
      }
    }
    name_width_ = std::max(name_width_, padded(mark_text(panel_.corner, false), kTextLeast, false, 2) - state_width_);
    for (std::size_t i = 0; i < widths_.size(); ++i)
      if (panel_.columns[i].is_hidden) widths_[i] = 0;
  }

  [[nodiscard]] double cells_left() const { return name_width_ + state_width_ + 1; }

  /// If no visible column were narrower than `least`.
  [[nodiscard]] double cells_width(double least = 0) const {
    return std::accumulate(widths_.begin(), widths_.end(), 0.0,
                           [&](double sum, double width) { return width == 0 ? sum : sum + std::max(width, least); });
  }

  void widen_columns() {
    double least = std::accumulate(widths_.begin(), widths_.end(), grid_cell_roomy,
                                   [](double a, double b) { return std::max(a, b); });
    while (least > 0 && cells_left() + cells_width(least) > area_.width) least -= 0.5;
    for (double& width : widths_)
      if (width > 0) width = std::max(width, least);
  }

  /// Of the columns from `first` on that fit on a page, and of at least one.
  [[nodiscard]] std::vector<double> column_edges(std::size_t first) const {
    std::vector<double> edges{cells_left()};
    for (std::size_t i = first; i < widths_.size(); ++i) {
      if (i > first && edges.back() + widths_[i] > area_.width + 0.01) break;
      edges.push_back(edges.back() + widths_[i]);
    }
    return edges;
  }

  [[nodiscard]] DrawnPanel draw(std::span<const GridRow* const> rows, std::size_t first,
                                const std::vector<double>& edges) const {
    DrawnPanel page{.width = edges.back(), .height = grid_heading_height};
    const auto draw_heading = [&](const Mark& mark, double x, Align align) {
      page.canvas.set_classes(classes_of("heading", mark));
      page.canvas.text({x, grid_heading_height / 2}, mark_text(mark, brevity_.has_short_cells),
                       {kTextLeast, mark.is_highlighted ? area_.theme.violation : area_.theme.muted, false, align});
    };
    draw_heading(panel_.corner, 0, Align::left);

    for (std::size_t i = 0; i + 1 < edges.size(); ++i)
      draw_heading(panel_.columns[first + i], (edges[i] + edges[i + 1]) / 2, Align::center);
    for (const GridRow* row : rows) {
      draw_row_name(page.canvas, *row, page.height + row_height_ / 2);
      std::vector<std::string> texts;
      for (const GridCell& cell : row->cells) {
        const std::size_t i = cell.column - first;
        if (cell.column < first || i + 1 >= edges.size() || widths_[cell.column] == 0 || cell.mark.is_hidden) continue;
        draw_cell(page.canvas, cell,
                  around({(edges[i] + edges[i + 1]) / 2, page.height + row_height_ / 2},
                         widths_[cell.column] - grid_gap, row_height_ - grid_gap));
        if (!cell.mark.text.empty()) texts.push_back(cell.mark.text);
      }
      const std::string& state = mark_text(row->state, false);
      page.alt += (page.alt.empty() ? "" : " ") + row->name.text + (state.empty() ? "" : " (" + state + ")") + ": " +
                  (texts.empty() ? "empty" : joined(texts)) + ".";
      page.height += row_height_;
    }
    page.canvas.set_classes({});
    return page;
  }

  void draw_row_name(Canvas& canvas, const GridRow& row, double y) const {
    canvas.set_classes(classes_of("name", row.name));
    canvas.text({0, y}, row.name.text,
                {label_size, row.name.is_highlighted ? area_.theme.violation : area_.theme.ink, true, Align::left});
    const std::string& state = mark_text(row.state, brevity_.has_short_states);
    if (state.empty()) return;
    Paint paint = paint_of(row.state.style, area_.theme);
    paint.box.rounded = true;
    const Rect pill = around({name_width_ + state_width_ / 2 - 1, y}, state_width_ - 2, 12);
    canvas.set_classes(classes_of("state", row.state));
    canvas.box(pill, paint.box);
    canvas.text(pill.center(), state, {kTextLeast, paint.text_inside});
  }

  void draw_cell(Canvas& canvas, const GridCell& cell, const Rect& rect) const {
    Paint paint = cell.is_pale ? pale_paint_of(cell.mark.style, area_.theme) : paint_of(cell.mark.style, area_.theme);
    if (cell.mark.is_highlighted) {
      paint.box.stroke = area_.theme.violation;
      paint.box.stroke_width = 2.2;
    }
    canvas.set_classes(classes_of("cell", cell.mark));
    canvas.box(rect, paint.box, cell.second.is_hidden ? "" : cell.second.text);
    const std::string& second = second_text(cell);
    const Point center = rect.center();
    const double shift = second.empty() ? 0 : label_line / 2;
    canvas.text({center.x, center.y - shift}, mark_text(cell.mark, brevity_.has_short_cells),
                {label_size, paint.text_inside, true});
    canvas.text({center.x, center.y + shift}, second, {kTextLeast, paint.text_inside});
  }

  const GridPanel& panel_;
  const PanelArea& area_;
  std::vector<const GridRow*> rows_;  // those that are not hidden
  GridBrevity brevity_;
  bool has_two_lines_ = false;
  double name_width_ = 0, state_width_ = 0, row_height_ = 0;
  std::vector<double> widths_;  // by column; 0 if it is hidden
};

}  // namespace

std::vector<DrawnPanel> draw_panel(const GridPanel& panel, const PanelArea& area) {
  return GridLayout(panel, area).pages();
}

}  // namespace orrery::diagrams
