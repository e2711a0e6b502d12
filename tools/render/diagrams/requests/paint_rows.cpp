// A label has a row to itself, so it may be wider than its arrow. It then covers the lanes that it crosses.
#include "tools/render/diagrams/requests/paint_rows.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/text_metrics.hpp"

namespace orrery::diagrams::requests {
namespace {

constexpr double label_size = 9.5;
constexpr double time_size = 8.5;
constexpr double line_height = 12;
constexpr double row_padding = 7;
constexpr double time_column_right = kPageMargin + 40;
constexpr double plot_left = time_column_right + 8;
constexpr double lane_width_min = 72;
constexpr double lane_header_height = 22;
constexpr double band_width = 14;
constexpr double label_inset = 10;

std::vector<std::size_t> nodes_of_fault(const Story& story, const FaultSpan& fault) {
  for (const Cut& cut : story.cuts)
    if (cut.from == fault.from && cut.label == fault.text)
      return *std::ranges::min_element(cut.groups, {}, [](const auto& group) { return group.size(); });
  return fault.nodes;
}

/// A row with its place on the page.
struct PlacedRow {
  const Row* row = nullptr;
  std::vector<std::string> lines{};
  std::vector<std::string> remark_lines{};
  bool has_inline_remark = false;  // the remark follows the last line
  double left = 0;
  double top = 0;
  double y = 0;  // of its arrow or rule
};

class RowPainter {
 public:
  RowPainter(Canvas& canvas, const RowsPage& page, std::vector<PlacedLabel>& labels)
      : canvas_(canvas), page_(page), theme_(page.theme), labels_(labels), right_(page.width - kPageMargin) {}

  double paint(const std::vector<Row>& rows) {
    const std::vector<std::size_t> lanes = lanes_of(rows, page_.story);
    lane_width_ = (right_ - plot_left) / static_cast<double>(std::max<std::size_t>(lanes.size(), 1));
    for (std::size_t i = 0; i < lanes.size(); ++i)
      x_[lanes[i]] = plot_left + lane_width_ * (static_cast<double>(i) + 0.5);
    bottom_ = page_.top + lane_header_height + row_padding;
    std::vector<PlacedRow> placed;
    placed.reserve(rows.size());
    for (const Row& row : rows) placed.push_back(place(row));
    canvas_.section("lanes");
    paint_lanes(lanes);
    canvas_.section("faults");
    for (const PlacedRow& each : placed)
      if (each.row->kind == Row::Kind::fault_start) paint_band(each, placed);
    canvas_.section("rows");
    for (const PlacedRow& each : placed) paint_row(each);
    return bottom_;
  }

 private:
  [[nodiscard]] static bool is_bold(const Row& row) { return row.kind == Row::Kind::fault_start; }
  [[nodiscard]] static double remark_width(const std::string& remark) { return text_width(remark, label_size, true); }

  PlacedRow place(const Row& row) {
    constexpr double bold_allowance = 1.08;
    // A label starts at the left end of its arrow, unless that leaves too little room.
    constexpr double room_min = 340;
    const double start =
        row.from ? std::min(x_.at(*row.from), x_.at(row.to.value_or(*row.from))) + label_inset : plot_left;
    const double room = std::min(std::max(right_ - start, room_min), right_ - plot_left);
    PlacedRow placed{&row, broken_lines(row.text, is_bold(row) ? room / bold_allowance : room, label_size),
                     broken_lines(row.remark, room / bold_allowance, label_size)};
    double width = 0;
    for (const std::string& line : placed.lines) width = std::max(width, text_width(line, label_size, is_bold(row)));
    for (const std::string& line : placed.remark_lines) width = std::max(width, remark_width(line));
    if (placed.remark_lines.size() == 1 && !placed.lines.empty()) {
      const double both = text_width(placed.lines.back(), label_size) + label_inset + remark_width(row.remark);
      placed.has_inline_remark = both <= room;
      if (placed.has_inline_remark) width = std::max(width, both);
    }
    double left = start;
    if (row.to) left = std::max(start, x_.at(*row.from) - label_inset - width);  // near the sender
    if (row.kind == Row::Kind::gap) left = (plot_left + right_ - width) / 2;
    placed.left = std::max(plot_left, std::min(left, right_ - width));
    const std::size_t count = placed.lines.size() + (placed.has_inline_remark ? 0 : placed.remark_lines.size());
    const double height = line_height * static_cast<double>(std::max<std::size_t>(count, 1));
    const double margin = row.kind == Row::Kind::gap || row.kind == Row::Kind::violation ? row_padding / 2 : 0;
    placed.top = bottom_ + margin;
    placed.y = row.to ? placed.top + height + 3 : placed.top + height / 2;
    bottom_ = placed.top + height + row_padding + margin + (row.to ? 2 : -2);
    return placed;
  }

  void write(Point at, const std::string& text, const TextStyle& style) {
    canvas_.text(at, text, style);
    labels_.push_back({text_rect(at, text, style), text});
  }

  void paint_lanes(const std::vector<std::size_t>& lanes) {
    constexpr double name_size = 10.5;
    const double middle = page_.top + lane_header_height / 2;
    write({time_column_right, middle}, "seconds", {time_size, theme_.muted, false, Align::right});
    for (const std::size_t node : lanes) {
      const std::string name = fit_text(page_.story.nodes[node].name, lane_width_ - 14, name_size, true);
      canvas_.line({{x_.at(node), middle}, {x_.at(node), bottom_}}, {theme_.header_stroke, 1});
      canvas_.box(around({x_.at(node), middle}, text_width(name, name_size, true) + 12, lane_header_height - 2),
                  {theme_.header_fill, theme_.header_stroke, 1, true});
      write({x_.at(node), middle}, name, {name_size, theme_.ink, true});
    }
  }

  /// Marks how long a fault lasts: on the lanes of its nodes, and in the margin.
  void paint_band(const PlacedRow& start, const std::vector<PlacedRow>& all) {
    const FaultSpan& fault = page_.story.fault_spans[start.row->fault];
    if (fault.moment) return;
    const auto end = std::ranges::find_if(all, [&](const PlacedRow& each) {
      return each.row->kind == Row::Kind::fault_end && each.row->fault == start.row->fault;
    });
    const double bottom = end == all.end() ? bottom_ : end->y;
    canvas_.box({plot_left - 4, start.y, right_, bottom}, {theme_.band.front(), ""});
    for (const std::size_t node : nodes_of_fault(page_.story, fault))
      if (x_.contains(node))
        canvas_.box({x_.at(node) - band_width / 2, start.y, x_.at(node) + band_width / 2, bottom},
                    {theme_.band.back(), theme_.cut, 1, false, true}, fault.text);
  }

  [[nodiscard]] Color ink_of(const Row& row) const {
    if (row.is_muted || row.kind == Row::Kind::gap || row.kind == Row::Kind::heading) return theme_.muted;
    if (row.kind == Row::Kind::fault_start || row.kind == Row::Kind::fault_end) return theme_.cut_text;
    if (row.kind == Row::Kind::failure) return theme_.violation;
    return row.kind == Row::Kind::note ? theme_.fact : theme_.ink;
  }

  void paint_arrow(const Row& row, double y) {
    const bool is_request = row.kind == Row::Kind::request;
    const MessageLook& look = theme_.message(1, !is_request);
    const Color color = row.is_muted || row.kind == Row::Kind::failure ? ink_of(row) : look.line;
    const double from = x_.at(*row.from);
    const double direction = x_.at(*row.to) < from ? -1 : 1;
    const double to = x_.at(*row.to) - (row.stops_short ? direction * lane_width_ / 4 : 0);
    canvas_.line({{from, y}, {to, y}},
                 {color, look.width, is_request ? "solid" : "dashed", row.stops_short ? "none" : "normal"});
    if (!row.stops_short) return;
    constexpr double arm = 3;
    canvas_.line({{to - arm, y - arm}, {to + arm, y + arm}}, {theme_.violation, 1.6});
    canvas_.line({{to - arm, y + arm}, {to + arm, y - arm}}, {theme_.violation, 1.6});
  }

  /// Writes one line of a label over the lanes, with its identifiers highlighted.
  void paint_line(Point at, const std::string& line, const TextStyle& style) {
    const Rect rect = text_rect(at, line, style);
    canvas_.box({rect.left - 1.5, rect.top - 0.5, rect.right + 1.5, rect.bottom + 0.5}, {theme_.background + "E6", ""});
    for (const std::string_view word : words_in(line)) {
      if (!page_.identifiers.contains(word)) continue;
      const std::string_view before(line.data(), static_cast<std::size_t>(word.data() - line.data()));
      const double left = at.x + text_width(before, style.size, style.bold);
      canvas_.box({left - 1, rect.top - 0.5, left + text_width(word, style.size, style.bold) + 1, rect.bottom + 0.5},
                  {theme_.role(RoleStyle::contending).fill + "55", ""});
    }
    write(at, line, style);
  }

  void paint_label(const PlacedRow& placed) {
    Point at{placed.left, placed.top + line_height / 2};
    for (const std::string& line : placed.lines) {
      paint_line(at, line, {label_size, ink_of(*placed.row), is_bold(*placed.row), Align::left});
      at.y += line_height;
    }
    if (placed.has_inline_remark)
      at = {at.x + text_width(placed.lines.back(), label_size) + label_inset, at.y - line_height};
    for (const std::string& line : placed.remark_lines) {
      paint_line(at, line, {label_size, theme_.violation, true, Align::left});
      at.y += line_height;
    }
  }

  void paint_row(const PlacedRow& placed) {
    const Row& row = *placed.row;
    const double y = placed.y;
    if (row.kind == Row::Kind::gap) {
      canvas_.box({plot_left - 4, y - line_height / 2, right_, y + line_height / 2}, {theme_.background + "E6", ""});
      canvas_.line({{plot_left, y}, {right_, y}}, {theme_.muted, 0.8, "dotted"});
    } else if (row.kind != Row::Kind::heading) {
      constexpr TraceTime tenths_of_ms = 10'000;
      const TraceTime ticks = row.at.time / 100'000;
      write({time_column_right, y}, fmt::format("{}.{:04}", ticks / tenths_of_ms, ticks % tenths_of_ms),
            {time_size, theme_.muted, false, Align::right});
    }
    if (row.kind == Row::Kind::fault_start || row.kind == Row::Kind::fault_end)
      canvas_.line({{plot_left - 4, y}, {right_, y}}, {theme_.cut, 0.8});
    if (row.to) paint_arrow(row, y);
    paint_label(placed);
    if (row.kind == Row::Kind::note) paint_note_mark(placed);
    if (row.kind == Row::Kind::violation)
      canvas_.shape("octagon", {row.from ? x_.at(*row.from) : plot_left + label_inset, y}, 17,
                    {theme_.violation, theme_.violation}, "!", {11, theme_.violation_text});
  }

  void paint_note_mark(const PlacedRow& placed) {
    const double x = x_.at(*placed.row->from);
    if (placed.left > x + label_inset / 2)
      canvas_.shape("circle", {x, placed.y}, 5, {theme_.fact, theme_.fact}, "", {label_size, theme_.ink});
  }

  Canvas& canvas_;
  const RowsPage& page_;
  const Theme& theme_;
  std::vector<PlacedLabel>& labels_;
  double right_;
  double lane_width_ = 0;
  double bottom_ = 0;
  std::map<std::size_t, double> x_;  // by node
};

}  // namespace

std::vector<std::size_t> lanes_of(const std::vector<Row>& rows, const Story& story) {
  std::vector<std::size_t> lanes;
  std::map<std::size_t, std::size_t> depths;  // 0 for a pure client, 1 for the nodes that it calls, and so on
  const auto add = [&](std::size_t node, std::size_t depth) {
    if (depths.try_emplace(node, depth).second) lanes.push_back(node);
  };
  for (const Row& row : rows) {
    if (row.kind != Row::Kind::request) continue;
    add(*row.from, 0);
    add(*row.to, depths.at(*row.from) + 1);
  }
  for (const Row& row : rows) {
    for (const std::optional<std::size_t>& node : {row.from, row.to})
      if (node) add(*node, row.kind == Row::Kind::violation ? 0 : story.nodes.size());
    if (row.kind != Row::Kind::fault_start) continue;
    const std::vector<std::size_t> nodes = nodes_of_fault(story, story.fault_spans[row.fault]);
    if (nodes.size() == 1) add(nodes.front(), story.nodes.size());
  }
  std::ranges::stable_sort(lanes, {}, [&](std::size_t node) { return depths.at(node); });
  // The client that comes first in time is drawn next to the servers, and a final check on the outside.
  std::reverse(lanes.begin(), std::ranges::find_if(lanes, [&](std::size_t node) { return depths.at(node) > 0; }));
  return lanes;
}

double paint_rows(Canvas& canvas, const std::vector<Row>& rows, const RowsPage& page,
                  std::vector<PlacedLabel>& labels) {
  return RowPainter(canvas, page, labels).paint(rows);
}

double width_for(std::size_t lanes) { return plot_left + lane_width_min * static_cast<double>(lanes) + kPageMargin; }

std::vector<std::string> broken_lines(std::string_view text, double width, double size) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    std::size_t end = 0;
    // The bytes that continue a character have no width, so a line never ends inside one.
    for (double used = 0; end < text.size(); ++end) {
      const double advance = text_width(text.substr(end, 1), size);
      used += advance;
      if (used > width && advance > 0 && end > 0) break;
    }
    const std::size_t gap = end < text.size() ? text.find_last_of(" ,", end - 1) : std::string_view::npos;
    if (gap != std::string_view::npos && gap > end / 2) end = gap + 1;
    lines.emplace_back(text.substr(0, end));
    text.remove_prefix(end);
  }
  return lines;
}

}  // namespace orrery::diagrams::requests
