// The timeline shows each node's state over time, which runs to the right: the servers' roles and failures, what nodes
// believed they held and what they actually held, and client operations. If two nodes believe that they hold the same
// thing at once, both are marked, because one of them is wrong.
#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/handovers.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/intervals.hpp"
#include "tools/render/diagrams/operation_lanes.hpp"
#include "tools/render/diagrams/strip_picture.hpp"
#include "tools/render/diagrams/text_metrics.hpp"
#include "tools/render/diagrams/views/views.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kRoleRow = 18;
constexpr double kIntervalRow = 15;
constexpr double kLabelSize = 8.5;
constexpr double kRankSize = 8.5;  // the size of a term label next to its bar
constexpr double kBarLeast = 2.5;
constexpr std::size_t kLabeledOperationsMost = 6;  // of a client; more are a workload, not a script
constexpr double kOutcomeSign = 10;

// Consecutive terms of a role get adjacent shades of its color.
std::size_t shade_of(const std::string& rank) {
  std::size_t number = 0;
  for (const char c : rank)
    if (c >= '0' && c <= '9') number = (number * 10 + static_cast<std::size_t>(c - '0')) % kShades;
  return number;
}

// One row of intervals: below its node for a belief, or separate for actual state.
struct IntervalRow {
  std::size_t kind = 0;
  std::optional<std::size_t> node;  // the believing node; nullopt for actual state
  std::string of;
};

class Timeline : StripPicture {
 public:
  Timeline(const Recording& recording, const ViewOptions& options)
      : StripPicture(recording, options),
        nodes_(nodes_asked_for(recording.story, options)),
        intervals_(intervals_of(recording.trace)) {
    std::erase_if(intervals_, [&](const Interval& each) { return spec(each).wants; });
  }

  Figure draw() {
    lay_out({}, make_rows());
    paint_frame();
    std::size_t row = 0;
    for (const IntervalRow& truth : truths_) paint_intervals(row++, truth);
    for (const std::size_t node : nodes_) {
      const auto of_node = node_rows_.at(node);
      if (!story_.is_client(node)) paint_roles(row++, node);
      for (const IntervalRow& belief : of_node) paint_intervals(row++, belief);
      if (const auto lanes = lanes_.find(node); lanes != lanes_.end()) {
        paint_operation_lanes(canvas_, strip_, theme_, story_, lanes->second, row, false);
        label_operations(lanes->second, row);
        row += std::max<std::size_t>(lanes->second.count, 1);
      }
    }
    paint_conflicts();
    paint_violations();
    return finished("timeline", paint_below(legend()), alt());
  }

 private:
  std::vector<StripRow> make_rows() {
    std::vector<StripRow> rows;
    std::set<std::pair<std::size_t, std::string>> truths;
    for (const Interval& interval : intervals_)
      if (spec(interval).truth) truths.insert({interval.kind, interval.of});
    for (const auto& [kind, of] : truths) {
      truths_.push_back({kind, std::nullopt, of});
      rows.push_back({of.empty() ? trace_.header.intervals[kind].name : of, kIntervalRow + 2});
    }
    for (const std::size_t node : nodes_) {
      const bool client = story_.is_client(node);
      std::set<std::pair<std::size_t, std::string>> beliefs;
      for (const Interval& interval : intervals_)
        if (interval.node == node && !spec(interval).truth) beliefs.insert({interval.kind, interval.of});
      if (!client) rows.push_back({name(node), kRoleRow});
      for (const auto& [kind, of] : beliefs) {
        rows.push_back({client && node_rows_[node].empty() ? name(node) : "", kIntervalRow, client,
                        !client || !node_rows_[node].empty()});
        node_rows_[node].push_back({kind, node, of});
      }
      static_cast<void>(node_rows_[node]);
      const OperationLanes lanes = operation_lanes(story_, node, window_);
      if (!client && lanes.count == 0) continue;  // a program may be a client, too
      for (std::size_t i = 0; i < std::max<std::size_t>(lanes.count, 1); ++i) {
        const bool first = client && i == 0 && node_rows_[node].empty();
        rows.push_back({first ? name(node) : "", kOperationRow, client, !first});
      }
      lanes_[node] = lanes;
    }
    return rows;
  }

  void label_operations(const OperationLanes& lanes, std::size_t row) {
    if (lanes.operations.empty()) return;
    const std::size_t client = story_.operations[lanes.operations.front()].node;
    if (std::cmp_greater(std::ranges::count(story_.operations, client, &Operation::node), kLabeledOperationsMost))
      return;
    std::vector<std::vector<LabeledBar>> bars(lanes.count);
    for (std::size_t i = 0; i < lanes.operations.size(); ++i) {
      const Operation& each = story_.operations[lanes.operations[i]];
      const Rect bar = strip_.stretch(row + lanes.lane[i], each.from, each.to, 0);
      bars[lanes.lane[i]].push_back({bar, {operation_words(each), each.label}, theme_.ink, kOutcomeSign});
    }
    for (const std::vector<LabeledBar>& lane : bars) unlabeled_ += label_bars(lane);
  }

  [[nodiscard]] std::vector<RoleSpan> roles_of(std::size_t node) const {
    std::vector<RoleSpan> own;
    for (const RoleSpan& span : role_spans_)
      if (span.node == node) own.push_back(span);
    return own;
  }

  void paint_bar(const Rect& bar, const std::string& words, const Color& fill, const Color& ink, const Color& stroke,
                 const std::string& tooltip) {
    canvas_.box(bar, {fill, stroke, stroke.empty() ? 0.0 : 0.9}, tooltip);
    // If the whole label does not fit, use its last word, the term.
    for (const std::string& label : {words, words.substr(words.rfind(' ') + 1)}) {
      if (text_width(label, kLabelSize) > bar.width() - 5) continue;
      canvas_.text({bar.left + 3, bar.center().y}, label, {kLabelSize, ink, false, Align::left});
      return;
    }
  }

  void paint_roles(std::size_t row, std::size_t node) {
    canvas_.section(name(node));
    const Rect line = strip_.rows[row];
    canvas_.line({{line.left, line.center().y}, {line.right, line.center().y}}, {theme_.muted, 0.8, "dotted"});
    double free = line.left;  // above the bars, where a row has room for that
    ShortBars crowded;
    for (const RoleSpan& span : roles_of(node)) {
      if (!meets(span)) continue;
      const RoleLook& look = theme_.role(span.style);
      roles_.insert({static_cast<int>(span.style), span.role.empty() ? story_.nodes[node].kind : span.role});
      const std::size_t shade = shade_of(span.rank);
      shades_.insert(shade);
      // The more a role matters, the taller its bar.
      const double inset = span.style == RoleStyle::idle ? 3.0 : span.style == RoleStyle::contending ? 2.0 : 0.0;
      Rect bar = strip_.bar(row, span.from, span.to, inset);
      bar.right = std::max(bar.right, std::min(bar.left + kBarLeast, strip_.plot.right));
      if (!crowded.shows(bar, static_cast<std::size_t>(span.style))) continue;
      // Label the span however brief it is, unless another label is already there.
      const double rank_width = text_width(span.rank, kRankSize);
      const double middle = bar.center().x;
      if (row == 0 && span.style == RoleStyle::active && text_width(span.rank, kLabelSize) > bar.width() - 5 &&
          middle - rank_width / 2 >= free) {
        canvas_.text({middle, line.top - 5}, span.rank, {kRankSize, theme_.ink, false});
        free = middle + rank_width / 2 + 2;
      }
      paint_bar(bar, span.words(), shaded(look.pill_fill, look.pill_text, shade), look.pill_text, theme_.background,
                fmt::format("{}: {}, {}", name(node), span.words(), time_range_text({span.from, span.to})));
    }
    for (const StatusSpan& span : story_.statuses)
      if (span.node == node && meets(span)) paint_status(strip_.stretch(row, span.from, span.to, 0), span);
  }

  void paint_intervals(std::size_t row, const IntervalRow& what) {
    if (what.node) belief_rows_[{what.kind, *what.node, what.of}] = strip_.rows[row];
    for (const Interval& interval : intervals_) {
      if (interval.kind != what.kind || interval.of != what.of || (what.node && *what.node != interval.node)) continue;
      if (!meets(interval)) continue;
      const Rect bar = strip_.bar(row, interval.from, interval.to, 2);
      const std::string words = spec(interval).ends.empty() ? interval.words
                                : what.node                 ? fmt::format("{} {}", spec(interval).name, interval.of)
                                            : fmt::format("{} {}", name(interval.node), spec(interval).name);
      // A belief is hollow, and actual state is solid.
      paint_bar(bar, words, what.node ? theme_.background : theme_.message(0, false).line,
                what.node ? theme_.ink : theme_.background, theme_.operation, words);
    }
  }

  // Where two nodes hold conflicting beliefs, draws a frame around both rows and those between them.
  void paint_conflicts() {
    canvas_.section("conflicting beliefs");
    for (std::size_t i = 0; i < intervals_.size(); ++i) {
      for (std::size_t k = i + 1; k < intervals_.size(); ++k) {
        const Interval& a = intervals_[i];
        const Interval& b = intervals_[k];
        if (a.kind != b.kind || a.of != b.of || a.node == b.node || spec(a).truth) continue;
        const TraceTime from = std::max({a.from, b.from, window_.from});
        const TraceTime to = std::min({a.to, b.to, window_.to});
        if (from >= to) continue;
        const auto row_a = belief_rows_.find({a.kind, a.node, a.of});
        const auto row_b = belief_rows_.find({b.kind, b.node, b.of});
        if (row_a == belief_rows_.end() || row_b == belief_rows_.end()) continue;
        const Rect box{strip_.x(from), std::min(row_a->second.top, row_b->second.top) - 1, strip_.x(to),
                       std::max(row_a->second.bottom, row_b->second.bottom) + 1};
        ++conflicts_;
        canvas_.box(box, {"", theme_.violation, 1.4, false, true},
                    fmt::format("{} and {} both believe: {} {}", name(a.node), name(b.node), spec(a).name, a.of));
      }
    }
  }

  [[nodiscard]] std::vector<LegendEntry> legend() const {
    std::vector<LegendEntry> entries;
    for (const auto& [style, name] : roles_)
      if (!name.empty())
        entries.push_back(box_entry(name, {theme_.role(static_cast<RoleStyle>(style)).pill_fill, "", 0}));
    if (shades_.size() > 1 && trace_.header.rank)
      entries.push_back(
          {fmt::format("one shade per {}", trace_.header.rank->field == "rank" ? "term" : trace_.header.rank->field),
           [](Canvas& canvas, const Theme& look, Point at) {
             const RoleLook& role = look.role(RoleStyle::active);
             for (std::size_t shade = 0; shade < kShades; ++shade) {
               const double x = at.x + 6.5 * static_cast<double>(shade);
               canvas.box({x, at.y - 5, x + 6, at.y + 5}, {shaded(role.pill_fill, role.pill_text, shade), "", 0});
             }
           }});
    explain_statuses(entries);
    for (const TraceInterval& each : trace_.header.intervals)
      if (std::ranges::any_of(intervals_, [&](const Interval& drawn) { return &spec(drawn) == &each; }))
        entries.push_back(
            box_entry(each.name + (each.truth ? " (actual)" : " (as the node believes)"),
                      {each.truth ? theme_.message(0, false).line : theme_.background, theme_.operation, 0.9}));
    if (conflicts_ > 0)
      entries.push_back(box_entry("conflicting beliefs", {"", theme_.violation, 1.4, false, true}, 12, 16));
    for (LegendEntry& entry : operation_entries(story_, nodes_, window_)) entries.push_back(std::move(entry));
    return entries;
  }

  [[nodiscard]] std::string alt() const {
    std::string text = alt_title("Timeline of");
    for (const std::size_t node : nodes_) {
      if (story_.is_client(node)) continue;
      std::string words;
      for (const RoleSpan& span : roles_of(node))
        if (span.style == RoleStyle::active && meets(span))
          words +=
              fmt::format("{}{} {}", words.empty() ? "" : ", ", span.words(), time_range_text({span.from, span.to}));
      for (const StatusSpan& span : story_.statuses)
        if (span.node == node)
          words += fmt::format("{}{} from {}", words.empty() ? "" : ", ",
                               span.status == NodeStatus::paused ? "paused" : "down", time_text(span.from));
      if (!words.empty()) text += fmt::format(" {}: {}.", name(node), words);
    }
    if (conflicts_ > 0) text += fmt::format(" Two nodes hold conflicting beliefs: {}.", counted(conflicts_, "time"));
    return text + alt_violations();
  }

  std::vector<std::size_t> nodes_;
  std::vector<Interval> intervals_;
  std::vector<RoleSpan> role_spans_ = role_spans(story_);
  std::vector<IntervalRow> truths_;
  std::map<std::size_t, std::vector<IntervalRow>> node_rows_;                      // by node: its beliefs
  std::map<std::tuple<std::size_t, std::size_t, std::string>, Rect> belief_rows_;  // by kind, node and of what
  std::map<std::size_t, OperationLanes> lanes_;                                    // by client
  std::set<std::pair<int, std::string>> roles_;                                    // style and name, as they occur
  std::set<std::size_t> shades_;                                                   // as they occur
  std::size_t conflicts_ = 0;
};

}  // namespace

std::vector<Figure> draw_timeline(const Recording& recording, const ViewOptions& options) {
  return {Timeline(recording, options).draw()};
}

}  // namespace orrery::diagrams
