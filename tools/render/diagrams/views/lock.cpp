// The lock view compares belief with actual state, with time running to the right. A client's lane shows the locks that
// it believes it holds, and the granting node's lane shows what was actually granted. Slanted arrows are messages. A
// resource's lane shows what it accepted and rejected. A belief that outlasts the grant is stale, and its bar turns
// pale.
#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/handovers.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/intervals.hpp"
#include "tools/render/diagrams/label_space.hpp"
#include "tools/render/diagrams/text_metrics.hpp"
#include "tools/render/diagrams/views/lock_content.hpp"
#include "tools/render/diagrams/views/views.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kLane = 62;
constexpr double kLaneLeast = 31;
constexpr double kLanePressed = 16;  // only the bars, in preference to omitting lanes
constexpr double kStateRow = 17;
constexpr double kBar = 15;
constexpr double kBarGap = 3;
constexpr double kWords = 8.5;
constexpr double kMark = 15;
constexpr std::size_t kArrowsFew = 20;
constexpr std::size_t kRepeatsMost = 6;  // of one remark in a lane
constexpr std::size_t kBarsFew = 16;
constexpr TraceTime kShortBarStep = 100'000;
constexpr double kArrowHead = 6;
constexpr double kTogether = 14;  // in points: arrows that begin this close together share a label

class LockPicture : LockContent {
 public:
  LockPicture(const Recording& recording, const ViewOptions& options, LockArrows level)
      : LockContent(recording, options, level) {}

  [[nodiscard]] LockArrows level() const { return level_; }

  Figure draw() {
    std::vector<StripRow> rows;
    for (const std::size_t node : lanes_)
      rows.push_back({twins_.contains(node) ? names_of(twins_.at(node)) : name(node), kLane + stack(node) - kBar,
                      story_.is_client(node), false, kLaneLeast + stack(node) - kBar,
                      (kLanePressed + stack(node) - kBar) / (kLaneLeast + stack(node) - kBar), true});
    for (const auto& state : states_) rows.push_back({state.second, kStateRow});
    fill_slide();
    lay_out(not_shown(omitted_), rows);
    paint_frame();
    space_ = LabelSpace({strip_.plot.left, strip_.plot.top - 4, page_.width - 4, strip_.plot.bottom + 4});
    for (const ViolationMark& mark : story_.violations)
      if (shows(mark.time))
        space_.block({strip_.x(mark.time) - 2, strip_.plot.top, strip_.x(mark.time) + 2, strip_.plot.bottom});
    for (std::size_t row = 0; row < lanes_.size(); ++row) paint_statuses(row);
    for (std::size_t row = 0; row < lanes_.size(); ++row) paint_lane(row);
    for (std::size_t i = 0; i < states_.size(); ++i) paint_state(lanes_.size() + i, states_[i]);
    paint_quarantines();
    paint_refusals();
    paint_arrows();
    paint_remarks();
    label_arrows();
    label_short_bars();
    paint_violations();
    const double bottom = paint_below(legend());
    canvas_.drop_half_hidden();  // of bars that overlap: a lock that several hold
    Figure figure = finished("lock", bottom, alt());
    figure.labels = space_.labels();
    return figure;
  }

 private:
  [[nodiscard]] const OwnerLook& look(std::size_t client) const {
    const auto rank = rank_.find(client);
    return theme_.owner(rank == rank_.end() ? 0 : rank->second);
  }
  [[nodiscard]] double lane_y(std::size_t row) const { return strip_.rows[row].center().y; }
  // How many stacked bars a lane has, and their total height.
  [[nodiscard]] double stack(std::size_t node) const {
    const auto things = things_.find(node);
    const std::size_t count = things == things_.end() ? 1 : std::max<std::size_t>(things->second.size(), 1);
    return static_cast<double>(count) * (kBar + kBarGap) - kBarGap;
  }
  [[nodiscard]] Rect bar(std::size_t row, TraceTime from, TraceTime to, const std::string& of = "") const {
    double y = lane_y(row);
    if (const auto things = things_.find(lanes_[row]); things != things_.end()) {
      const auto at = std::find(things->second.begin(), things->second.end(), of);
      if (at != things->second.end())
        y += kBar / 2 - stack(lanes_[row]) / 2 + static_cast<double>(at - things->second.begin()) * (kBar + kBarGap);
    }
    const double left = strip_.x(from);
    return {left, y - kBar / 2, std::max(left + 1, strip_.x(to)), y + kBar / 2};
  }
  // Returns false if the bar is too short for a label.
  bool paint_bar(const Rect& rect, const std::vector<std::string>& words, const Color& fill) {
    canvas_.box(rect, {fill, theme_.operation, 0.6}, words.front());
    space_.block(rect);
    return label_inside(rect, words, readable_on(fill, theme_), true);
  }

  // Painted behind everything else, because labels of the lane above may extend here.
  void paint_statuses(std::size_t row) {
    const std::size_t node = lanes_[row];
    canvas_.section(name(node));
    const double y = lane_y(row);
    canvas_.line({{strip_.plot.left, y}, {strip_.plot.right, y}}, {theme_.muted, 1});
    space_.line({strip_.plot.left, y}, {strip_.plot.right, y});
    for (const StatusSpan& span : story_.statuses) {
      if (span.node != node || !meets(span)) continue;
      Rect box = bar(row, span.from, span.to);
      const double above = std::min(13.0, strip_.rows[row].height() - kBar);
      box.top -= above;
      box.bottom += std::min(2.0, above / 2);
      canvas_.box(box, status_style(span));
      for (const double edge : {box.top, box.bottom}) space_.line({box.left, edge}, {box.right, edge});
      const std::string words = span.status == NodeStatus::paused ? "paused" : "down";
      if (text_width(words, kWords) + 4 < box.width()) {  // in a low row where a bar may hide it
        const Point at{box.center().x, above > kWords + 1 ? box.top + above / 2 - 0.5 : y};
        canvas_.text(at, words, {kWords, theme_.muted});
        space_.block(around(at, text_width(words, kWords), kWords));
      }
    }
  }

  void paint_lane(std::size_t row) {
    const std::size_t node = lanes_[row];
    canvas_.section(name(node));
    for (const Interval& interval : intervals_) {
      if (!meets(interval) || is_state(interval)) continue;
      if (spec(interval).truth && interval.by == node) {
        const std::string whom = name(interval.node);
        const Rect rect = bar(row, interval.from, interval.to, line_of(interval));
        const std::string whole = fmt::format("{} granted to {}", interval.of, whom);
        const std::string brief = fmt::format("{}: {}", interval.of, whom);
        const std::string terms = interval.words.empty() ? "" : ", " + interval.words;
        paint_bar(rect, {whole + terms, brief + terms, whom + terms, whole, brief, whom}, look(interval.node).fill);
        if (!interval.last_words.empty() && interval.to <= window_.to) paint_end(row, interval);
      } else if (spec(interval).wants && interval.node == node) {
        paint_wait(bar(row, interval.from, interval.to, line_of(interval)), interval.of);
      } else if (!spec(interval).truth && interval.node == node) {
        paint_belief(row, interval);
      }
    }
  }

  // A server without a log may grant nothing for a while after it restarts.
  void paint_quarantines() {
    if (trace_.header.log) return;
    for (const RoleSpan& span : role_spans(story_)) {
      const auto ends_here = [&](const StatusSpan& down) { return down.node == span.node && down.to == span.from; };
      if (span.style != RoleStyle::idle || !meets(span) || !row_of_.contains(span.node) ||
          std::ranges::none_of(story_.statuses, ends_here) ||
          std::ranges::any_of(intervals_,
                              [&](const Interval& each) {
                                return each.by == span.node && each.from < span.to && span.from < each.to;
                              }) ||
          span.role == std::ranges::find(story_.faces, span.node, &FaceMark::node)->role)
        continue;
      paint_bar(bar(row_of_.at(span.node), span.from, span.to), {span.role + ": grants nothing", span.role},
                theme_.grid);
    }
  }

  void label_short_bars() {
    for (const auto& [box, words] : short_bars_) {
      const TextStyle style{kWords, theme_.ink, false, Align::left};
      const Point at{box.right + kBarGap, box.center().y};
      for (const std::string& text : {words, words.substr(0, words.rfind(','))}) {
        if (!space_.place({text_rect(at, text, style)}, text, true)) continue;
        canvas_.text(at, text, style);
        break;
      }
    }
  }

  void paint_wait(const Rect& rect, const std::string& lock) {
    waits_ = true;
    canvas_.box(rect, {theme_.background, theme_.operation, 0.8, false, true}, "waits for " + lock);
    for (const std::string& words : {"waits for " + lock, std::string("waits")}) {
      if (text_width(words, kWords) + 6 > rect.width()) continue;
      canvas_.text(rect.center(), words, {kWords, theme_.muted});
      space_.block(around(rect.center(), text_width(words, kWords), kWords));
      return;
    }
  }

  // Marks a grant that ends by itself with a stroke and the reason.
  void paint_end(std::size_t row, const Interval& interval) {
    const double x = strip_.x(interval.to);
    const double y = bar(row, interval.from, interval.to, line_of(interval)).center().y;
    canvas_.line({{x, y - kBar}, {x, y + kBar}}, {theme_.violation, 1.6});
    space_.line({x, y - kBar}, {x, y + kBar});
    remarks_.push_back({interval.last_words, {x + 3, y + kBar / 2 + 7}, true, x});
  }

  void paint_belief(std::size_t row, const Interval& belief) {
    const OwnerLook& owner = look(belief.node);
    // The last time at which the belief was still true.
    TraceTime right_until = belief.from;
    bool known = false;
    for (const Interval& truth : truths_)
      if (spec(truth).truth && truth.node == belief.node && truth.of == belief.of && truth.from <= belief.to &&
          truth.to >= belief.from) {
        right_until = std::max(right_until, std::min(truth.to, belief.to));
        known = true;
      }
    if (!known) right_until = belief.to;
    const Rect held = bar(row, belief.from, right_until, belief.of);
    const std::string brief = belief.words.substr(belief.words.find(' ') + 1);  // without its verb
    if (!paint_bar(held, {"believes: " + belief.words, belief.words, brief, "holds " + belief.of, belief.of},
                   owner.fill) &&
        belief.ended && intervals_.size() <= kBarsFew)
      short_bars_.emplace_back(held, fmt::format("{}, for {}", belief.words,
                                                 time_text((belief.to - belief.from) / kShortBarStep * kShortBarStep)));
    if (right_until < belief.to && right_until < window_.to) {
      wrong_ = true;
      const Rect rest = bar(row, right_until, belief.to, belief.of);
      canvas_.box(rest, {theme_.background, "", 0});
      canvas_.box(rest, {owner.fill + "55", theme_.operation, 0.6});
      space_.block(rest);
      label_inside(rest, {"still believes it: stale", "stale"}, theme_.ink, true);
    }
    if (!belief.last_words.empty() && belief.to <= window_.to)
      remarks_.push_back(
          {belief.last_words, {strip_.x(belief.to) + 3, lane_y(row) - kBar / 2 - 6}, false, strip_.x(belief.to)});
  }

  void paint_state(std::size_t row, const std::pair<std::size_t, std::string>& state) {
    canvas_.section(state.second);
    const auto paint = [&](TraceTime from, TraceTime to, const std::string& words, const Color& fill) {
      if (to < window_.from || from > window_.to) return;
      const Rect rect = strip_.bar(row, from, to, 1);
      canvas_.box(rect, {fill, theme_.background, 0.8}, words);
      label_inside(rect, {words}, theme_.ink);
    };
    TraceTime first = story_.end;
    for (const Interval& interval : intervals_)
      if (interval.kind == state.first && interval.of == state.second) first = std::min(first, interval.from);
    paint(0, first, "nothing yet", theme_.grid);
    for (const Interval& interval : intervals_)
      if (interval.kind == state.first && interval.of == state.second)
        paint(interval.from, interval.to, interval.words, theme_.header_fill);
  }

  void paint_refusals() {
    for (const FactRefused& refusal : refusals_) {
      const auto row = row_of_.find(refusal.node);
      if (row == row_of_.end()) continue;
      const Point at{strip_.x(refusal.time), lane_y(row->second)};
      canvas_.shape("octagon", at, kMark, {theme_.violation, theme_.violation, 1}, "x",
                    {kWords, theme_.background, true}, refusal.words);
      space_.block(around(at, kMark, kMark));
      remarks_.push_back({refusal.words, {at.x + kMark / 2 + 3, at.y - 1}, true, at.x});
      refused_.insert(refusal.event);
    }
  }

  // Arrows that share one label.
  struct Told {
    std::string words;
    std::vector<std::pair<Point, Point>> arrows;
  };
  // Messages between a client and several nodes at about the same time get one label. A repeat of an earlier request,
  // or of the last reply, gets none.
  [[nodiscard]] std::vector<Told> told() const {
    struct Last {
      std::string words;
      std::size_t told = 0;
      double x = 0;
    };
    std::map<std::tuple<std::size_t, bool, std::string>, Last> lasts;  // by client, whether it is the sender, and label
    std::vector<Told> all;
    for (const Flight* flight : arrows_) {
      if (flight->label.empty()) continue;
      const bool speaks = story_.is_client(flight->from);
      const std::size_t client = speaks ? flight->from : flight->to;
      const std::string label = flight->label + (flight->fate == Fate::lost ? " (lost)" : "");
      Last& last = lasts[{client, speaks, speaks ? label : std::string()}];
      const auto arrow = ends(*flight, end_of(*flight));
      if (last.words != label) {
        last = {label, all.size(), arrow.first.x};
        all.push_back({label, {}});
      }
      if (arrow.first.x - last.x <= kTogether) all[last.told].arrows.push_back(arrow);
    }
    return all;
  }
  [[nodiscard]] TraceTime end_of(const Flight& flight) const {
    return std::min(flight.ended == kNever ? window_.to : flight.ended, window_.to);
  }

  void paint_arrows() {
    canvas_.section("messages");
    std::vector<std::pair<const Flight*, Color>> drawn;
    for (const Flight* flight : arrows_)
      drawn.emplace_back(flight, look(story_.is_client(flight->from) ? flight->from : flight->to).fill);
    for (const auto& [flight, color] : drawn) {
      const bool no = refused_.count(flight->event) != 0 && !story_.is_client(flight->from);
      const bool lost = flight->fate == Fate::lost;
      const auto [a, b] = ends(*flight, end_of(*flight));
      const Color line = no ? theme_.violation : color;
      const bool under_way = !lost && share_of(*flight) < 1;
      canvas_.line({a, b},
                   {line, 1.3,
                    under_way    ? "dotted"
                    : no || lost ? "dashed"
                                 : "solid",
                    under_way ? "none"
                    : lost    ? "tee"
                              : "normal",
                    0.55},
                   flight->label);
      under_way_ |= under_way;
      space_.line(a, b);
      lost_ |= lost;
    }
  }

  void label_arrows() {
    std::vector<Told> unplaced;
    for (const Told& each : told()) {
      const std::string words =
          each.arrows.size() > 1 ? fmt::format("{} \xC3\x97{}", each.words, each.arrows.size()) : each.words;
      const double width = text_width(words, kWords);
      std::vector<Rect> candidates;
      for (const double part : {0.5, 0.35, 0.65, 0.2, 0.8, 0.12, 0.88, 0.27, 0.73, 0.0, 1.0})
        for (const auto& [a, b] : each.arrows) {
          const Point at{a.x + (b.x - a.x) * part, a.y + (b.y - a.y) * part};
          // The flatter an arrow, the farther its label must be moved to clear it.
          const double aside = 3 + 5 * std::min(std::abs(b.x - a.x) / std::max(std::abs(b.y - a.y), 1.0), 3.0);
          candidates.push_back({at.x + aside, at.y - 5, at.x + aside + width, at.y + 5});
          candidates.push_back({at.x - aside - width, at.y - 5, at.x - aside, at.y + 5});
        }
      // Among many arrows a label that cuts one makes both harder to follow.
      std::erase_if(candidates,
                    [&](const Rect& rect) { return arrows_through(rect) > (arrows_.size() > kArrowsFew ? 0U : 1U); });
      if (const auto placed = space_.place(candidates, words, false, costs_by_order(candidates)))
        canvas_.text({placed->left, placed->center().y}, words, {kWords, theme_.ink, false, Align::left},
                     each.arrows.front().second.x);
      else
        unplaced.push_back({words, each.arrows});
    }
    for (const Told& each : unplaced) call_out(each);
  }

  // Where the lanes' bars almost touch, a callout would land in another lane and seem to belong to it.
  std::optional<LabelSpace::Callout> place_callout(const std::vector<Point>& anchors, const std::string& text,
                                                   bool bold) {
    if (lanes_.empty() || strip_.rows.front().height() - stack(lanes_.front()) < kBarGap + 1) return std::nullopt;
    return space_.place_callout(anchors, text_width(text, kWords, bold) + 4, 10, text, 0);
  }

  void call_out(const Told& label) {
    std::vector<Point> anchors;
    for (const double part : {0.5, 0.35, 0.65, 0.2, 0.8})
      for (const auto& [a, b] : label.arrows) anchors.push_back({std::lerp(a.x, b.x, part), std::lerp(a.y, b.y, part)});
    const auto callout = place_callout(anchors, label.words, false);
    if (!callout) {
      ++unlabeled_;
      return;
    }
    canvas_.line({callout->anchor, callout->end}, {theme_.muted, 0.6});
    canvas_.text({callout->rect.left + 2, callout->rect.center().y}, label.words,
                 {kWords, theme_.ink, false, Align::left}, label.arrows.front().second.x);
  }

  [[nodiscard]] std::size_t arrows_through(const Rect& rect) const {
    return static_cast<std::size_t>(std::count_if(arrows_.begin(), arrows_.end(), [&](const Flight* flight) {
      const auto [a, b] = ends(*flight, end_of(*flight));
      return part_within(a, b, rect).has_value();
    }));
  }

  // An arrow's shaft can be broken for a label, but its head cannot.
  [[nodiscard]] bool has_head(const Rect& rect) const {
    return std::any_of(arrows_.begin(), arrows_.end(), [&](const Flight* flight) {
      const auto [a, b] = ends(*flight, end_of(*flight));
      const auto part = part_within(a, b, rect);
      return part && (1 - part->second) * std::hypot(b.x - a.x, b.y - a.y) < kArrowHead;
    });
  }

  // The fraction of its path that a message has covered at the end of the window; half if its arrival is unknown.
  [[nodiscard]] double share_of(const Flight& flight) const {
    if (flight.ended == kNever) return 0.5;
    if (flight.ended <= window_.to || flight.ended <= flight.sent) return 1;
    return static_cast<double>(window_.to - flight.sent) / static_cast<double>(flight.ended - flight.sent);
  }
  // From the edge of one lane's bars to that of the other's. A lost message ends halfway, and one still in flight at
  // the end of the window ends where it is then.
  [[nodiscard]] std::pair<Point, Point> ends(const Flight& flight, TraceTime end) const {
    const double from = lane_y(row_of_.at(flight.from));
    const double to = lane_y(row_of_.at(flight.to));
    const double way = to > from ? 0.5 : -0.5;
    const double begin = from + way * stack(flight.from);
    const double until = flight.fate == Fate::lost ? (from + to) / 2 : to - way * stack(flight.to);
    const double share = flight.fate == Fate::lost ? 1 : share_of(flight);
    return {{strip_.x(flight.sent), begin}, {strip_.x(end), begin + (until - begin) * share}};
  }

  // A label that says why a bar ends or what was rejected. It is placed after the arrows.
  struct Remark {
    std::string words;
    Point left;  // its preferred start
    bool bold = false;
    double moment = 0;  // the x of the time that it refers to
  };
  // A remark that a lane would repeat many times is written once, with its count.
  void paint_remarks() {
    std::map<std::pair<std::string, double>, std::size_t> repeats;  // by text and y
    for (const Remark& remark : remarks_) ++repeats[{remark.words, remark.left.y}];
    for (Remark remark : remarks_) {
      std::size_t& count = repeats[{remark.words, remark.left.y}];
      if (count == 0 ||
          std::ranges::any_of(reactions_, [&](const NoteMark& above) { return above.text.ends_with(remark.words); }) ||
          remark.words.empty())
        continue;
      if (count > kRepeatsMost) remark.words += fmt::format(" (first of {})", std::exchange(count, 0));
      paint_remark(remark);
    }
  }
  void paint_remark(const Remark& remark) {
    const auto& [words, left, bold, moment] = remark;
    if (words.empty()) return;
    const double width = text_width(words, kWords, bold);
    std::vector<Rect> candidates{{left.x, left.y - 5, left.x + width, left.y + 5},
                                 {left.x - width - 6, left.y - 5, left.x - 6, left.y + 5},
                                 {left.x, left.y + 7, left.x + width, left.y + 17},
                                 {left.x - width / 2, left.y - 19, left.x + width / 2, left.y - 9},
                                 {left.x - width - 24, left.y - 19, left.x - 24, left.y - 9},
                                 {left.x + 3, left.y - 19, left.x + 3 + width, left.y - 9},
                                 {left.x - width - 24, left.y - 5, left.x - 24, left.y + 5}};
    const double in_lane = left.y + (bold ? -kBar : kBar);  // after the end of the bar
    candidates.push_back({left.x, in_lane - 5, left.x + width, in_lane + 5});
    std::erase_if(candidates, [&](const Rect& rect) { return has_head(rect); });
    if (const auto placed = space_.place(candidates, words, true, costs_by_order(candidates))) {
      canvas_.text({placed->left, placed->center().y}, words, {kWords, theme_.violation, bold, Align::left}, moment);
      space_.block(
          around(placed->center(), width + 6, placed->height()));  // so that other labels do not seem to continue it
    } else if (const auto callout = place_callout({{moment, left.y}}, words, bold)) {
      canvas_.line({callout->anchor, callout->end}, {theme_.violation, 0.6});
      canvas_.text({callout->rect.left + 2, callout->rect.center().y}, words,
                   {kWords, theme_.violation, bold, Align::left}, moment);
    } else {
      ++unlabeled_;
    }
  }

  [[nodiscard]] std::vector<LegendEntry> legend() const {
    const Color& fill = look(lanes_.empty() ? 0 : lanes_.front()).fill;
    std::vector<LegendEntry> entries{box_entry(
        "client's lane: what it believes; other lanes: actual state (color = client)", {fill, theme_.operation, 0.6})};
    if (wrong_) entries.push_back(box_entry("believed, but no longer true", {fill + "55", theme_.operation, 0.6}));
    if (waits_) entries.push_back(box_entry("waiting for a lock", {"", theme_.operation, 0.8, false, true}));
    explain_statuses(entries);
    if (!refused_.empty())
      entries.push_back({"refused", [](Canvas& canvas, const Theme& look, Point at) {
                           canvas.shape("octagon", {at.x + kSampleWidth / 2, at.y}, 11,
                                        {look.violation, look.violation, 1}, "x", {7, look.background, true});
                         }});
    if (lost_) entries.push_back(line_entry("message lost", {fill, 1.3, "dashed", "tee"}));
    if (under_way_) entries.push_back(leaving_entry());
    return entries;
  }

  [[nodiscard]] std::string alt() const {
    std::string text = alt_title("Locks of");
    for (const Interval& interval : intervals_) {
      if (!meets(interval) || is_state(interval)) continue;
      text += fmt::format(" {} {} {}, {}.", name(interval.node), spec(interval).name, interval.of,
                          time_range_text({interval.from, interval.to}));
    }
    for (const FactRefused& refusal : refusals_)
      text += fmt::format(" At {} {} {}.", time_text(refusal.time), name(refusal.node), refusal.words);
    return text + alt_violations();
  }

  std::vector<std::pair<Rect, std::string>> short_bars_;
  LabelSpace space_{{}};
  std::set<std::uint64_t> refused_;  // events
  std::vector<Remark> remarks_;
  bool wrong_ = false, waits_ = false, lost_ = false, under_way_ = false;
};

}  // namespace

std::vector<Figure> draw_lock(const Recording& recording, const ViewOptions& options) {
  if (recording.trace.header.intervals.empty())
    throw std::invalid_argument("this view needs a system that reports locks or leases, and this one does not");
  ViewOptions own = options;
  if (options.size == PageSize::slide && !options.from)
    if (const TraceTime start = start_on_slide(recording, asked_window(options, recording.story.end).to); start > 0)
      own.from = start;
  LockPicture first(recording, own, LockArrows::distinct);
  Figure figure = first.draw();
  for (const LockArrows level : {LockArrows::essential, LockArrows::unusual, LockArrows::resource, LockArrows::no}) {
    if (figure.left_out == 0 || !options.only.empty()) break;
    if (level <= first.level()) continue;
    Figure sparser = LockPicture(recording, own, level).draw();
    if (sparser.left_out < figure.left_out) figure = std::move(sparser);
  }
  return {std::move(figure)};
}

}  // namespace orrery::diagrams
