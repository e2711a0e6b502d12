// An item joins the earliest row of its time that has room for it and keeps the order on its lanes. Otherwise it starts
// a new row.
#include "tools/render/diagrams/sequence/layout.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "tools/render/diagrams/text_metrics.hpp"

namespace orrery::diagrams::sequence {
namespace {

constexpr double time_column_width = 36;
constexpr double name_column_width = 66;
constexpr double lane_width_min = 44;
constexpr double lane_height_min = 24;
constexpr double mark_clearance = 6;  // between a lane and a label beside it
constexpr double arrow_clearance = 3.5;
constexpr double label_lift = 1.5;  // between an arrow and its label
constexpr double row_spacing = 2.5;
constexpr double row_spacing_max = 9;
constexpr double bold_allowance = 1.11;
constexpr double hinting_allowance = 1.03;  // in PNG and PDF files, Graphviz rounds the width of each glyph

struct Extent {
  double low = 0;
  double high = 0;
};

/// An item with its place across the lanes.
struct Cell {
  Index item = none;
  std::vector<std::string> lines{};
  double thickness = 0;  // of the label, along time
  Extent label{};
  Extent taken{};  // by the label and the arrow
};

struct Row {
  std::vector<Cell> cells{};
  double before = 0;  // the room that it needs on each side of its arrows and marks
  double after = 0;

  [[nodiscard]] double thickness() const { return before + after + row_spacing; }
};

std::set<std::size_t> lanes_touched(const Item& item) {
  std::set<std::size_t> lanes;
  if (item.lane != none) lanes.insert(item.lane);
  for (const Hop& hop : item.hops) lanes.insert({hop.from, hop.to});
  return lanes;
}

class RowPacker {
 public:
  RowPacker(const Scene& scene, const Layout& layout) : scene_(scene), layout_(layout) {}

  std::vector<Row> pack() && {
    for (Index item = 0; item < scene_.items.size(); ++item) place(item);
    return std::move(rows_);
  }

 private:
  /// The width at which a label wraps.
  [[nodiscard]] double room_for(const Item& item, const std::string& text) const {
    const double all = layout_.high - layout_.low;
    if (!layout_.area.is_down()) {
      constexpr double column_width = 62;
      const double lines = item.is_across() ? all / line_height / 2 : 2;
      return std::clamp(text_width(text, label_size, true) / lines, column_width, layout_.area.rect.width() / 2);
    }
    if (item.lane == none) return all - 2 * label_padding;
    const double lane = layout_.lanes[item.lane];
    return std::max(lane - layout_.low, layout_.high - lane) - mark_clearance - 2 * label_padding;
  }

  /// Where a label of this length could start, the best place first.
  [[nodiscard]] std::vector<double> starts_of(const Item& item, double length) const {
    if (item.is_across())
      return {item.kind == Item::Kind::note || item.kind == Item::Kind::violation
                  ? layout_.low
                  : (layout_.low + layout_.high - length) / 2};
    if (item.lane != none) {
      const double lane = layout_.lanes[item.lane];
      std::vector<double> starts;
      if (item.kind == Item::Kind::role || item.kind == Item::Kind::violation) starts.push_back(lane - length / 2);
      // A role that reaches the next lane would seem to be that node's.
      const bool is_wide_role =
          item.kind == Item::Kind::role && length + 2 * mark_clearance > layout_.lane_widths[item.lane];
      if (item.kind == Item::Kind::violation || is_wide_role) return starts;
      if (lane + mark_clearance + length <= layout_.high) starts.push_back(lane + mark_clearance);
      if (lane - mark_clearance - length >= layout_.low || starts.empty())
        starts.push_back(lane - mark_clearance - length);
      return starts;
    }
    const Hop& hop = item.hops.front();
    const double sender = layout_.lanes[hop.from];
    const double receiver = layout_.lanes[hop.to];
    if (hop.to < hop.from) return {std::max(sender - mark_clearance - length, receiver + mark_clearance)};
    return {hop.to == hop.from ? sender + mark_clearance
                               : std::min(sender + mark_clearance, receiver - mark_clearance - length)};
  }

  [[nodiscard]] std::vector<Cell> places_of(Index index) const {
    constexpr double octagon_size = 14;
    const Item& item = scene_.items[index];
    const std::string text = item.remark.empty() ? item.text : item.text + " (" + item.remark + ")";
    Cell cell{index,
              wrap_text(text, room_for(item, text) / (is_bold(item) ? bold_allowance : hinting_allowance), label_size)};
    double length = 0;
    for (const std::string& line : cell.lines)
      length = std::max(length, text_width(line, label_size, is_bold(item)) * hinting_allowance + 2 * label_padding);
    cell.thickness = line_height * static_cast<double>(cell.lines.size());
    if (item.kind == Item::Kind::violation) length = cell.thickness = octagon_size;
    if (!layout_.area.is_down()) std::swap(length, cell.thickness);
    std::vector<Cell> places;
    for (const double start : starts_of(item, length)) {
      const double low = std::max(layout_.low, std::min(start, layout_.high - length));
      cell.taken = cell.label = {low, low + length};
      if (item.is_across()) cell.taken = {layout_.low, layout_.high};
      for (const std::size_t lane : lanes_touched(item))
        cell.taken = {std::min(cell.taken.low, layout_.lanes[lane]), std::max(cell.taken.high, layout_.lanes[lane])};
      places.push_back(cell);
    }
    return places;
  }

  [[nodiscard]] std::size_t earliest_row(const Item& item) const {
    const std::set<std::size_t> lanes = lanes_touched(item);
    for (std::size_t row = rows_.size(); row-- > 0;) {
      bool is_earliest = false;
      for (const Cell& cell : rows_[row].cells) {
        const Item& other = scene_.items[cell.item];
        if (other.is_across() || other.kind == Item::Kind::fault ||
            std::max<TraceTime>(item.time - other.time, 0) > scene_.row_time)
          return row + 1;
        is_earliest = is_earliest || other.kind == Item::Kind::operation;
        if (std::ranges::none_of(lanes_touched(other), [&](std::size_t lane) { return lanes.contains(lane); }))
          continue;
        if (!item.hops.empty() || item.step == none || item.step != other.step) return row + 1;
        is_earliest = true;
      }
      // The order of faults and operations matters across lanes too.
      if (is_earliest || item.kind == Item::Kind::fault || item.kind == Item::Kind::operation ||
          item.kind == Item::Kind::violation)
        return row;
    }
    return 0;
  }

  void place(Index item) {
    std::vector<Cell> places = places_of(item);
    for (std::size_t row = earliest_row(scene_.items[item]); row < rows_.size(); ++row)
      for (Cell& cell : places) {
        const auto is_apart = [&](const Cell& other) {
          return cell.taken.low >= other.taken.high || cell.taken.high <= other.taken.low;
        };
        if (std::ranges::all_of(rows_[row].cells, is_apart)) return add(rows_[row], std::move(cell));
      }
    add(rows_.emplace_back(), std::move(places.front()));
  }

  void add(Row& row, Cell cell) const {
    const bool is_arrow = !scene_.items[cell.item].hops.empty();
    row.before = std::max(row.before, is_arrow ? cell.thickness + label_lift : cell.thickness / 2);
    row.after = std::max(row.after, is_arrow ? arrow_clearance - row_spacing : cell.thickness / 2);
    row.cells.push_back(std::move(cell));
  }

  const Scene& scene_;
  const Layout& layout_;
  std::vector<Row> rows_;
};

/// Equal, unless a name needs more.
std::vector<double> lane_widths(const Scene& scene, const Area& area, double total) {
  constexpr double name_allowance = 1.25;
  const double equal = total / static_cast<double>(std::max<std::size_t>(scene.lanes.size(), 1));
  std::vector<double> widths;
  double sum = 0;
  for (const std::string& name : scene.lanes)
    sum += widths.emplace_back(
        area.is_down() ? std::clamp(text_width(name, label_size, true) * name_allowance, equal, 2 * equal) : equal);
  for (double& width : widths) width *= total / sum;
  return widths;
}

Layout with_lanes(const Scene& scene, const Area& area) {
  Layout layout{area};
  layout.low = area.is_down() ? area.rect.left + time_column_width : area.rect.top + line_height;
  layout.high = area.is_down() ? area.rect.right : area.rect.bottom - area.reserved;
  layout.lane_widths = lane_widths(scene, area, layout.high - layout.low);
  std::size_t lines = 1;
  double edge = layout.low;
  for (std::size_t lane = 0; lane < scene.lanes.size(); ++lane) {
    const double width = layout.lane_widths[lane];
    layout.lanes.push_back(edge + width / 2);
    edge += width;
    layout.names.push_back(
        wrap_text(scene.lanes[lane], (area.is_down() ? width : name_column_width) / bold_allowance, label_size));
    lines = std::max(lines, layout.names.back().size());
  }
  if (std::ranges::any_of(scene.spans, [](const Span& span) { return !span.text.empty(); })) ++lines;
  layout.begin = label_padding + (area.is_down() ? area.rect.top + line_height * static_cast<double>(lines)
                                                 : area.rect.left + name_column_width);
  return layout;
}

/// The first row of each frame, and the number of rows. Fills from the end, where `reserved` is taken.
std::vector<std::size_t> frame_starts(const std::vector<Row>& rows, double room, double reserved) {
  std::vector<std::size_t> starts{rows.size()};
  double used = reserved;
  for (std::size_t row = rows.size(); row-- > 0;) {
    if (used + rows[row].thickness() > room && starts.back() != row + 1) {
      starts.push_back(row + 1);
      used = 0;
    }
    used += rows[row].thickness();
  }
  starts.push_back(0);
  std::ranges::reverse(starts);
  return starts;
}

/// Moves each start forward, as far as the frame before it has room, to a note or else to the longest pause.
void move_to_pauses(std::vector<std::size_t>& starts, const Scene& scene, const std::vector<Row>& rows, double room) {
  constexpr std::size_t rows_min = 4;
  const auto pause_before = [&](std::size_t row) -> TraceTime {
    const Item& before = scene.items[rows[row - 1].cells.front().item];
    const Item& after = scene.items[rows[row].cells.front().item];
    if (before.kind == Item::Kind::note || row < rows_min) return -1;
    return after.kind == Item::Kind::note ? kNever : after.time - before.time;
  };
  for (std::size_t frame = 1; frame + 1 < starts.size(); ++frame) {
    double used = 0;
    for (std::size_t row = starts[frame - 1] + 1; row + rows_min <= starts[frame + 1]; ++row) {
      used += rows[row - 1].thickness();
      if (used <= room && row > starts[frame] && pause_before(row) > pause_before(starts[frame])) starts[frame] = row;
    }
  }
}

SceneFrame frame_of(const Scene& scene, const Layout& layout, std::span<Row> rows, double room) {
  for (const Row& row : rows) room -= row.thickness();
  const double spacing =
      std::clamp(row_spacing + room / static_cast<double>(rows.size() + 1), row_spacing, row_spacing_max);
  SceneFrame frame{.end = layout.begin};
  for (Row& row : rows) {
    const double along = frame.end + spacing + row.before;
    for (Cell& cell : row.cells) {
      const double start =
          along - (scene.items[cell.item].hops.empty() ? cell.thickness / 2 : cell.thickness + label_lift);
      const Point corner = layout.area.at(cell.label.low, start);
      const Point opposite = layout.area.at(cell.label.high, start + cell.thickness);
      frame.items.push_back({cell.item,
                             std::move(cell.lines),
                             {corner.x, corner.y, opposite.x, opposite.y},
                             along,
                             &cell == row.cells.data()});
    }
    frame.end = along + row.after;
  }
  frame.end += spacing + label_padding;
  return frame;
}

}  // namespace

bool is_bold(const Item& item) {
  return item.kind == Item::Kind::role || item.kind == Item::Kind::fault || item.kind == Item::Kind::note ||
         item.kind == Item::Kind::operation;
}

std::size_t lanes_max(const Area& area) {
  const double lanes = area.is_down() ? (area.rect.width() - time_column_width) / lane_width_min
                                      : (area.rect.height() - area.reserved - line_height) / lane_height_min;
  return static_cast<std::size_t>(std::max(lanes, 2.0));
}

Layout lay_out(const Scene& scene, const Area& area) {
  Layout layout = with_lanes(scene, area);
  std::vector<Row> rows = RowPacker(scene, layout).pack();
  const double room =
      (area.is_down() ? area.rect.bottom : area.rect.right) - layout.begin - row_spacing - label_padding;
  const double reserved = area.is_down() ? area.reserved : 0;
  std::vector<std::size_t> starts = frame_starts(rows, room, reserved);
  move_to_pauses(starts, scene, rows, room);
  for (std::size_t next = 1; next < starts.size(); ++next)
    layout.frames.push_back(frame_of(scene, layout,
                                     std::span(rows).subspan(starts[next - 1], starts[next] - starts[next - 1]),
                                     next + 1 == starts.size() ? room - reserved : room));
  layout.places.resize(scene.items.size());
  for (std::size_t frame = 0; frame < layout.frames.size(); ++frame)
    for (const PlacedItem& placed : layout.frames[frame].items) layout.places[placed.item] = {frame, placed.along};
  return layout;
}

}  // namespace orrery::diagrams::sequence
