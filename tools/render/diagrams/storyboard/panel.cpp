// A panel is filled from top to bottom. Terms and owners have a color, which a number or a name always repeats.
#include "tools/render/diagrams/storyboard/panel.hpp"

#include <algorithm>
#include <string>

#include <fmt/format.h>

#include "tools/render/diagrams/circle.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/page.hpp"
#include "tools/render/diagrams/storyboard/stage.hpp"
#include "tools/render/diagrams/text_metrics.hpp"

namespace orrery::diagrams::storyboard {
namespace {

constexpr double kPanelRow = 20;
constexpr double kEntryWidthMin = 12, kEntryWidthMax = 20;
constexpr double kRingBand = 7;
constexpr double kRingRadiusMax = 56;
constexpr std::size_t kRingKeysMax = 60;

class PanelPainter {
 public:
  PanelPainter(Canvas& canvas, const Theme& theme, const TraceHeader& header, const Rect& area)
      : canvas_(canvas), theme_(theme), header_(header), free_(area) {}

  void logs(const TraceLog& words, const Cluster& cluster, std::vector<std::size_t> nodes) {
    std::erase_if(nodes, [&](std::size_t node) { return header_.nodes[node].kind != "server"; });
    line(fmt::format("Logs: the {} of each entry", words.rank), true);
    line(fmt::format("filled if known to be {}", words.settled));
    const Columns columns = log_columns(cluster, nodes);
    const double y = take_row(kTextLine + 4);
    for (std::uint64_t index = columns.first; index <= columns.last; ++index)
      canvas_.text({columns.x(index), y}, std::to_string(index), {kTextLeast, theme_.muted});
    const double row = std::clamp(free_.height() / static_cast<double>(nodes.size() + 1), kTextLine + 1, kPanelRow);
    for (std::size_t i = 0; i < nodes.size() && has_room(row, nodes.size() - i, "more log"); ++i)
      log_row(header_.nodes[nodes[i]].name, cluster.node(nodes[i]).log, columns, row);
  }

  void locks(const std::map<std::string, LockState>& locks, bool has_queues) {
    std::size_t left = locks.size();
    for (const auto& [name, lock] : locks) {
      if (!has_room(kTextLine + 2 * kPanelRow, left--, "more lock")) return;
      line(fmt::format("Lock {}, as the service sees it", name), true);
      std::vector<std::string> holders;
      for (const auto& [node, servers] : lock.holders)
        holders.push_back(header_.nodes[node].name + (servers.empty() || header_.rank
                                                          ? ""
                                                          : fmt::format(" ({})", counted(servers.size(), "server"))));
      chips("holder", holders, theme_.role(RoleStyle::active));
      std::vector<std::string> queue;
      for (const std::size_t node : lock.queue) queue.push_back(header_.nodes[node].name);
      if (has_queues) chips("queue", queue, theme_.role(RoleStyle::contending));
    }
  }

  void ring(const RingChange& change) {
    const std::vector<std::size_t> owners = change.nodes();
    const double radius = std::min(kRingRadiusMax, free_.height() / 4);
    const Point center{free_.center().x, take_row(2 * (radius + kTextLine + kRingBand))};
    for (const RingRange& range : owned_ranges(change.after)) {
      if (range.turns <= 0) continue;
      canvas_.curve(arc_points(center, radius, range.from, std::min(range.turns, 1.0)),
                    {color_of(range.after), kRingBand});
      const std::string name = range.after ? header_.nodes[*range.after].name : "";
      const double width = text_width(name, kTextLeast, true);
      if (width < 1.5 * kTextLine && range.turns * radius * 6 > width + kTextLine / 2)
        canvas_.text(on_circle(center, radius + kTextLine + 1, range.from + range.turns / 2), name,
                     {kTextLeast, theme_.ink, true});
    }
    keys(change, center, radius - kRingBand - 2);
    for (std::size_t i = 0; i < owners.size() && has_room(kTextLine, owners.size() - i, "more node"); ++i)
      load_row(change, owners[i]);
  }

 private:
  // The log indexes that are shown.
  struct Columns {
    std::uint64_t first = 1, last = 0;
    double left = 0, width = kEntryWidthMin;

    [[nodiscard]] double x(std::uint64_t index) const {
      return left + width * (static_cast<double>(index - first) + 0.5);
    }
  };

  // Returns the y of the row's middle.
  double take_row(double height) {
    free_.top += height;
    return free_.top - height / 2;
  }

  void line(const std::string& text, bool is_title = false) {
    canvas_.text({free_.left, take_row(kTextLine)}, fit_text(text, free_.width(), kTextLeast, is_title),
                 {kTextLeast, is_title ? theme_.ink : theme_.muted, is_title, Align::left});
  }

  // Whether the next of `left` items fits. If not, says how many are omitted.
  bool has_room(double height, std::size_t left, const std::string& what) {
    if (free_.height() >= height + (left > 1 ? kTextLine : 0)) return true;
    line("and " + counted(left, what));
    return false;
  }

  // As many of the newest entries as fit.
  [[nodiscard]] Columns log_columns(const Cluster& cluster, const std::vector<std::size_t>& nodes) const {
    Columns columns;
    double names = 0;
    std::uint64_t rank = 0;
    for (const std::size_t node : nodes) {
      const LogState& log = cluster.node(node).log;
      names = std::max(names, text_width(header_.nodes[node].name, kTextLeast, true) + 4);
      columns.last = std::max(columns.last, log.last());
      for (const TraceLogCell& cell : log.cells) rank = std::max(rank, cell.rank);
    }
    columns.left = free_.left + std::min(names, free_.width() / 2);
    const double room = free_.right - columns.left;
    const double needed =
        std::max(kEntryWidthMin, text_width(std::to_string(std::max(rank, columns.last)), kTextLeast) + 3);
    const std::uint64_t count = std::min(columns.last, static_cast<std::uint64_t>(room / needed));
    columns.first = columns.last + 1 - count;
    columns.width = std::max(needed, std::min(kEntryWidthMax, room / std::max(1.0, static_cast<double>(count))));
    return columns;
  }

  void log_row(const std::string& name, const LogState& log, const Columns& columns, double height) {
    const double y = take_row(height);
    canvas_.text({free_.left, y}, fit_text(name, columns.left - free_.left, kTextLeast, true),
                 {kTextLeast, theme_.ink, true, Align::left});
    if (log.last() < columns.first || log.cells.empty())
      canvas_.text({columns.left + 2, y},
                   log.last() == 0
                       ? "empty"
                       : fmt::format("{} entry {}", log.cells.empty() ? "snapshot to" : "ends at", log.last()),
                   {kTextLeast, theme_.muted, false, Align::left});
    for (std::uint64_t index = std::max(columns.first, log.first); index <= log.last(); ++index) {
      const TraceLogCell& cell = *log.at(index);
      const Color& color = theme_.owner(static_cast<std::size_t>(cell.rank - 1)).fill;
      const bool is_settled = index <= log.settled;
      canvas_.box(around({columns.x(index), y}, columns.width - 1.5, height - 3),
                  {is_settled ? color : color + "20", color}, cell.label);
      canvas_.text({columns.x(index), y}, std::to_string(cell.rank),
                   {kTextLeast, is_settled ? readable_on(color, theme_) : theme_.ink});
    }
  }

  // A row of names in boxes.
  void chips(const std::string& title, const std::vector<std::string>& names, const RoleLook& look) {
    constexpr double title_width = 30;
    const TextStyle plain{kTextLeast, theme_.muted, false, Align::left};
    const double y = take_row(kPanelRow);
    canvas_.text({free_.left, y}, title, plain);
    double x = free_.left + title_width;
    if (names.empty()) canvas_.text({x, y}, "(none)", plain);
    for (std::size_t i = 0; i < names.size(); ++i) {
      const double width = text_width(names[i], kTextLeast, true) + 8;
      if (x + width > free_.right) {
        canvas_.text({x, y}, fmt::format("+{}", names.size() - i), plain);
        return;
      }
      canvas_.box(around({x + width / 2, y}, width, kPanelRow - 5), {look.pill_fill, look.stroke});
      canvas_.text({x + width / 2, y}, names[i], {kTextLeast, look.pill_text, true});
      x += width + 3;
    }
  }

  // A key is a dot in its owner's color. One that just moved has an arrow from a dot in its former owner's color.
  void keys(const RingChange& change, Point center, double radius) {
    const std::vector<RingState::Key>& all = change.after.keys;
    const std::map<std::string, RingOwner> moved = change.moved();
    const auto dot = [&](Point at, const RingOwner& owner) {
      canvas_.shape("circle", at, 5.5, {color_of(owner), {}}, {}, {.color = theme_.ink});
    };
    const std::size_t count = std::min(all.size(), kRingKeysMax);
    for (std::size_t i = 0; i < count; ++i) {
      const RingState::Key& key = all[i * all.size() / count];
      const auto at = [&](double distance) { return on_circle(center, distance, turns_of(key.at)); };
      dot(at(radius), key.owner);
      if (!moved.contains(key.name)) continue;
      canvas_.line({at(radius / 2), at(radius - 3)}, {theme_.ink, 1, "solid", "normal", 0.45});
      dot(at(radius / 2), moved.at(key.name));
    }
    line(fmt::format("dots: {} of {} keys{}", count, change.after.keys_in_all(),
                     moved.empty() ? "" : "; arrows: moved"));
  }

  void load_row(const RingChange& change, std::size_t node) {
    const auto load = [&](const RingState& state) { return state.loads.contains(node) ? state.loads.at(node) : 0; };
    std::string text = header_.nodes[node].name;
    const bool has_changed = change.before && load(*change.before) != load(change.after);
    if (!change.after.loads.empty()) text += ": " + counted(static_cast<std::size_t>(load(change.after)), "key");
    if (change.before && has_changed) text += fmt::format(" (was {})", load(*change.before));
    const double y = take_row(kTextLine);
    canvas_.box(around({free_.left + kRingBand / 2, y}, kRingBand, kRingBand), {color_of(node), {}});
    canvas_.text({free_.left + kTextLine, y}, fit_text(text, free_.width(), kTextLeast, has_changed),
                 {kTextLeast, theme_.ink, has_changed, Align::left});
  }

  [[nodiscard]] const Color& color_of(const RingOwner& owner) const {
    return owner ? theme_.owner(*owner).fill : theme_.grid;
  }

  Canvas& canvas_;
  const Theme& theme_;
  const TraceHeader& header_;
  Rect free_;  // the part of the panel that is still empty
};

}  // namespace

Panel panel_for(const TraceHeader& header, std::span<const Snapshot> frames) {
  if (frames.back().ring) return Panel::ring;
  if (std::ranges::any_of(frames, [](const Snapshot& frame) { return !frame.locks.empty(); })) return Panel::locks;
  return header.log ? Panel::logs : Panel::none;
}

void paint_panel(Canvas& canvas, const Theme& theme, const TraceHeader& header, Panel panel, const Snapshot& frame,
                 const std::vector<std::size_t>& nodes, const Rect& area) {
  canvas.section("panel");
  PanelPainter painter(canvas, theme, header, area);
  if (panel == Panel::logs && header.log) painter.logs(*header.log, frame.cluster, nodes);
  if (panel == Panel::locks) painter.locks(frame.locks, header.waits.has_value());
  if (panel == Panel::ring && frame.ring) painter.ring(*frame.ring);
}

}  // namespace orrery::diagrams::storyboard
