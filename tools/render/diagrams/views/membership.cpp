// The failure detector view. Each member has a row with its actual status (up, paused or down), and below it a line for
// each node that suspected it or declared it dead. A bar under a running member is a false positive; a member that is
// down with no bar under it has not been detected yet. If that takes too many lines, the observers of a member share
// one line for each level of suspicion, and members to which nothing happened are omitted.
#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <stdexcept>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/handovers.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/intervals.hpp"
#include "tools/render/diagrams/strip_picture.hpp"
#include "tools/render/diagrams/views/views.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kMemberRow = 17;
constexpr double kObserverRow = 14;
constexpr std::size_t kMemberLinesOnSlide = 11;
constexpr std::size_t kMemberLinesOnPage = 40;
constexpr double kShortest = 2.5;
constexpr std::size_t kLossesMost = 12;  // more are not marked
constexpr double kLossMark = 6;

/// The fill for a running node; paler if it would look like one that was declared dead.
Color runs_fill(const Theme& theme) {
  const Color& active = theme.role(RoleStyle::active).pill_fill;
  return active == theme.ink ? theme.role(RoleStyle::idle).fill : active;
}

// A time throughout which at least one of the observers had this kind of suspicion.
struct Suspicion {
  TimeSpan time;
  std::size_t kind = 0;
  std::set<std::size_t> observers;
};

struct MemberLines {
  std::size_t node = 0;
  bool failed = false;                                    // it was down, paused or no member
  std::map<std::size_t, std::vector<Suspicion>> lines{};  // by observer or, if merged, by kind
};

class MembershipFigure : StripPicture {
 public:
  MembershipFigure(const Recording& recording, const ViewOptions& options)
      : StripPicture(recording, options), intervals_(intervals_of(recording.trace)) {
    std::erase_if(intervals_, [&](const Interval& each) { return !trace_.header.intervals[each.kind].doubt; });
    for (std::size_t kind = 0; kind < trace_.header.intervals.size(); ++kind)
      if (trace_.header.intervals[kind].doubt) kinds_.push_back(kind);
    std::vector<TraceTime> changes;
    for (const Interval& each : intervals_)
      changes.insert(changes.end(), {each.from, each.ended ? each.to : each.from});
    absences_ = role_spans(story_);
    std::erase_if(absences_, [&](const RoleSpan& span) {
      return span.role.empty() || span.style != RoleStyle::idle || !ever_active(span.node);
    });
    for (const RoleSpan& span : absences_) changes.push_back(span.from > 0 ? span.from : span.to);
    for (const Flight& flight : story_.flights)
      if (flight.fate == Fate::lost && flight.where != LossPlace::receiver) losses_.push_back(&flight);
    if (losses_.size() > kLossesMost) losses_.clear();
    focus_on(std::move(changes), options);
    choose_members(options);
  }

  Figure draw() {
    std::vector<StripRow> rows;
    for (const MemberLines& member : members_) {
      rows.push_back({name(member.node), kMemberRow});
      for (const auto& line : member.lines)
        rows.push_back({merged_ ? doubt_name(line.first) : "", kObserverRow, false, true});
    }
    lay_out(not_shown(omitted_), rows);
    paint_frame();
    std::size_t row = 0;
    for (const MemberLines& member : members_) {
      paint_member(row++, member.node);
      for (const auto& line : member.lines) paint_doubts(row++, line.second);
    }
    paint_violations();
    return finished("membership", paint_below(legend()), alt());
  }

 private:
  [[nodiscard]] bool ever_active(std::size_t node) const {
    return std::ranges::any_of(
        story_.faces, [&](const FaceMark& mark) { return mark.node == node && mark.style == RoleStyle::active; });
  }

  [[nodiscard]] BoxStyle loss_style() const { return {theme_.violation, theme_.background, 1}; }

  [[nodiscard]] MemberLines lines_of(std::size_t node, bool merged) const {
    const auto is_own = [&](const auto& span) { return span.node == node && meets(span); };
    MemberLines member{node, std::ranges::any_of(story_.statuses, is_own) || std::ranges::any_of(absences_, is_own)};
    for (const Interval& each : intervals_) {
      if (each.of != name(node) || !meets(each)) continue;
      std::vector<Suspicion>& line = member.lines[merged ? each.kind : each.node];
      if (line.empty() || line.back().kind != each.kind || line.back().time.to < each.from)
        line.push_back({{each.from, each.to}, each.kind, {}});
      line.back().time.to = std::max(line.back().time.to, each.to);
      line.back().observers.insert(each.node);
    }
    return member;
  }

  [[nodiscard]] bool has_room() const {
    std::size_t lines = 0;
    for (const MemberLines& member : members_) lines += 1 + member.lines.size();
    return lines <= (is_slide_high(page_) ? kMemberLinesOnSlide : kMemberLinesOnPage);
  }

  void choose_members(const ViewOptions& options) {
    for (const std::size_t node : nodes_asked_for(story_, options))
      if (!story_.is_client(node)) members_.push_back(lines_of(node, false));
    if (!has_room() && options.nodes.empty()) omit_healthy();
    if (has_room()) return;
    merged_ = true;
    for (MemberLines& member : members_) member = lines_of(member.node, true);
    if (has_room() || !options.nodes.empty()) return;
    std::ranges::stable_sort(members_, std::greater(),
                             [](const MemberLines& member) { return std::pair(member.failed, member.lines.size()); });
    const std::size_t all = members_.size();
    while (!has_room()) members_.pop_back();
    omitted_.push_back(counted(all - members_.size(), "other node"));
    std::ranges::sort(members_, {}, &MemberLines::node);
  }

  void omit_healthy() {
    const auto is_healthy = [](const MemberLines& member) { return !member.failed && member.lines.empty(); };
    if (std::ranges::all_of(members_, is_healthy)) return;
    if (const std::size_t count = std::erase_if(members_, is_healthy); count > 0)
      omitted_.push_back(counted(count, "running node") + " that nobody suspected");
  }

  void paint_member(std::size_t row, std::size_t member) {
    canvas_.section(name(member));
    canvas_.box(strip_.bar(row, window_.from, std::min(window_.to, story_.end), 2), {runs_fill(theme_), "", 0});
    for (const RoleSpan& span : absences_) {
      if (span.node != member || !meets(span)) continue;
      canvas_.box(strip_.bar(row, span.from, span.to, 2), {theme_.grid, "", 0});
      label_inside(strip_.bar(row, span.from, span.to, 2), {span.role + " (no member)", span.role}, theme_.ink);
    }
    for (const Flight* lost : losses_)
      if (lost->from == member && shows(lost->sent))
        canvas_.box(around({strip_.x(lost->sent), strip_.rows[row].center().y}, kLossMark, kLossMark), loss_style());
    for (const StatusSpan& span : story_.statuses) {
      if (span.node != member || !meets(span)) continue;
      const Rect box = strip_.bar(row, span.from, span.to, 2);
      canvas_.box(box, {theme_.background, "", 0});
      paint_status(box, span);
    }
  }

  // The first level of suspicion is light, and later ones are dark: suspected, dead.
  [[nodiscard]] BoxStyle doubt_style(std::size_t kind) const {
    if (kind == kinds_.front()) return {theme_.role(RoleStyle::contending).pill_fill, theme_.background, 0.9};
    return {theme_.ink, theme_.background, 0.9};
  }
  [[nodiscard]] Color doubt_ink(std::size_t kind) const {
    return kind == kinds_.front() ? theme_.role(RoleStyle::contending).pill_text : theme_.background;
  }

  [[nodiscard]] std::string doubt_name(std::size_t kind) const {
    return kind == kinds_.front() ? "suspected" : "declared dead";
  }

  void paint_doubts(std::size_t row, const std::vector<Suspicion>& line) {
    std::vector<LabeledBar> bars;
    for (const Suspicion& each : line) {
      Rect bar = strip_.bar(row, each.time.from, each.time.to, 1);
      // Keep a bar visible even if it began as the run ended.
      if (bar.width() < kShortest) bar.left = bar.right - kShortest;
      drawn_.insert(each.kind);
      const std::string who = names_of({each.observers.begin(), each.observers.end()});
      const std::string words = fmt::format("{} by {}", doubt_name(each.kind), who);
      canvas_.box(bar, doubt_style(each.kind), fmt::format("{}, {}", words, time_range_text(each.time)));
      bars.push_back(
          {bar, {words, (each.kind == kinds_.front() ? "by " : "dead to ") + who, who}, doubt_ink(each.kind)});
    }
    const std::size_t unlabeled = label_bars(bars);
    if (!merged_) unlabeled_ += unlabeled;  // a merged line has a name, and stands for all observers
  }

  [[nodiscard]] std::vector<LegendEntry> legend() const {
    std::vector<LegendEntry> entries{box_entry("running", {runs_fill(theme_), "", 0})};
    explain_statuses(entries);
    if (!losses_.empty()) entries.push_back(box_entry("its message is lost", loss_style()));
    for (const std::size_t kind : drawn_) entries.push_back(box_entry(doubt_name(kind), doubt_style(kind)));
    return entries;
  }

  [[nodiscard]] std::string alt() const {
    std::string text = alt_title("Failure suspicions in");
    for (const Interval& each : intervals_)
      if (meets(each))
        text += fmt::format(" {} {} {} {}.", name(each.node), spec(each).name, each.of,
                            time_range_text({each.from, each.to}));
    return text + alt_violations();
  }

  std::vector<Interval> intervals_;
  std::vector<std::size_t> kinds_;  // the kinds of interval that are suspicions
  std::set<std::size_t> drawn_;     // of these
  std::vector<MemberLines> members_;
  bool merged_ = false;
  std::vector<RoleSpan> absences_;  // before a node joins, or after it has left
  std::vector<const Flight*> losses_;
  std::vector<std::string> omitted_;  // for the caption
};

}  // namespace

std::vector<Figure> draw_membership(const Recording& recording, const ViewOptions& options) {
  const auto& intervals = recording.trace.header.intervals;
  if (std::none_of(intervals.begin(), intervals.end(), [](const TraceInterval& each) { return each.doubt; }))
    throw std::invalid_argument(
        "this view needs a system whose nodes suspect each other of failure, and this one declares no such intervals");
  return {MembershipFigure(recording, options).draw()};
}

}  // namespace orrery::diagrams
