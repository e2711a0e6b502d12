// The ring: a circle of hashes before and after one change, the keys that have another owner now, and what each node
// holds. Two states of one run are set side by side; where a run shows only one, there is one circle.
#include <algorithm>
#include <set>
#include <stdexcept>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "tools/base/console/text.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/ring_sheet.hpp"
#include "tools/render/diagrams/text_metrics.hpp"
#include "tools/render/diagrams/time_axis.hpp"
#include "tools/render/diagrams/views/views.hpp"
#include "tools/render/diagrams/violation_words.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kRadiusMost = 150;
constexpr double kRadiusLeast = 44;
constexpr double kTitleRow = 24;
constexpr double kAcross = kRingLabelAt + 14;  // above and below a circle: half the band, its arcs and labels
constexpr double kSlideFoot = 17;
constexpr double kViolationGap = 4;
constexpr double kRingKeyText = 8.5;
constexpr double kSlideWords = 49;
constexpr double kSlideWordsOfState = 36;
constexpr double kSideWidth = 290;  // of what stands beside the circles on a wide page

std::string nodes_title(const RingSheet& sheet, const RingState& state, double width, const TextStyle& style) {
  std::vector<std::string> names;
  for (const std::size_t node : state.owners()) names.push_back(sheet.name(node));
  if (names.empty()) return "no nodes";
  const std::string all = joined(names, " ");
  return text_width("before: " + all, style.size, true) <= width ? all : counted(names.size(), "node");
}

// How large circles may be, and what stands around them.
struct CircleRoom {
  double radius = kRadiusMost;
  RingLabels labels = RingLabels::points;
};

class RingFigure {
 public:
  // `room`: what other figures on the same frame leave.
  RingFigure(const Recording& recording, const RingChange& change, const ViewOptions& options,
             const CircleRoom& room = {})
      : room_(room),
        trace_(recording.trace),
        story_(recording.story),
        facts_(facts_of(change)),
        page_(tall_page(options)),
        blank_(options.blank),
        is_slide_(options.size == PageSize::slide),
        has_two_(change.before && !options.after_only && !is_slide_),
        sheet_(recording.trace.header, theme(options.theme)) {
    std::set<std::size_t> down;
    for (const StatusSpan& span : recording.story.statuses)
      if (span.status != NodeStatus::paused && span.from <= change.after.time && span.to > change.after.time)
        down.insert(span.node);
    sheet_.set_down(std::move(down));
    for (const ViolationMark& mark : story_.violations)
      if (mark.event == change.after.event && !blank_) violation_ = &mark;
    if (violation_ != nullptr)
      page_.height -= violation_words(story_, *violation_, page_.width - 2 * kPageMargin).height() + 2 * kViolationGap;
  }

  // REQUIRES: it was drawn.
  [[nodiscard]] CircleRoom room() const { return room_; }

  Figure draw() {
    const Heading heading = make_heading(trace_.header, scale(), {sentence()}, page_.width);
    paint_heading(sheet_.canvas, heading, sheet_.theme, page_.width);
    const double top = heading.height() + 8;
    if (facts_.change.after.has_only_loads()) return draw_loads(top);
    if (is_slide_) return draw_slide(top);
    place_circles(top);
    if (has_two_) draw_circle(0, false);
    draw_circle(has_two_ ? 1 : 0, true);
    const RingPlace& last = places_.back();
    double bottom = last.center.y + last.radius + kAcross + words_below(last.radius);
    const double side = page_.width - kPageMargin - kSideWidth;
    if (is_wide()) {
      const double loads = blank_ ? top : paint_ring_loads(sheet_, facts_, side, page_.width - kPageMargin, top);
      bottom = std::max(
          bottom, paint_ring_legend(sheet_, trace_, facts_, last.labels, side, page_.width - kPageMargin, loads + 10));
    } else {
      const double below = bottom + 14;
      bottom = blank_ ? below : paint_ring_loads(sheet_, facts_, kPageMargin + 10, loads_right(), below);
      bottom = std::max(bottom, paint_ring_legend(sheet_, trace_, facts_, last.labels,
                                                  is_narrow() ? kPageMargin + 10 : loads_right() + 28,
                                                  page_.width - kPageMargin, is_narrow() ? bottom + 12 : below));
    }
    return finished(bottom + 14);
  }

 private:
  // With no circle, the bars take the whole width.
  Figure draw_loads(double top) {
    const RingChange& change = facts_.change;
    const double right = page_.width - kPageMargin;
    if (blank_) return finished(top);
    if (change.before && change.after.keys_moved) {
      std::string headline = fmt::format("{} of {} keys moved", tools::grouped(*change.after.keys_moved),
                                         tools::grouped(change.after.keys_in_all()));
      std::uint64_t needed = 0;
      for (const std::size_t node : facts_.joined) needed += change.after.loads.at(node);
      for (const auto& [node, keys] : change.before->loads)
        if (!change.after.loads.contains(node)) needed += keys;
      if (needed > 0 && needed < *change.after.keys_moved)
        headline += fmt::format("; only {} had to", tools::grouped(needed));
      headline = fit_text(headline, right - kPageMargin, 13, true);
      sheet_.canvas.text({kPageMargin, top + kViolationGap}, headline, {13, sheet_.theme.violation, true, Align::left});
      top += kTitleRow - 2 * kViolationGap;
      if (needed > 0 && needed < *change.after.keys_moved) top = paint_moves(needed, top, right);
    }
    if (!is_slide_) return finished(paint_ring_loads(sheet_, facts_, kPageMargin, right, top) + kViolationGap);
    paint_ring_loads_within(sheet_, facts_, {kPageMargin, top, right, page_.height - kSlideFoot});
    return finished(page_.height - kSlideFoot);
  }

  // The bars of the nodes show only net changes, which are the same for a good algorithm and a bad one. Returns the y
  // below.
  double paint_moves(std::uint64_t needed, double top, double right) {
    constexpr double height = 10;
    const Theme& look = sheet_.theme;
    const std::uint64_t all = facts_.change.after.keys_in_all();
    const std::uint64_t moved = std::min(all, *facts_.change.after.keys_moved);
    double left = kPageMargin;
    double key = kPageMargin;
    for (const auto& [count, what, fill] : {std::tuple(needed, "had to move", look.ink),
                                            {moved - needed, "moved between the other nodes", look.violation},
                                            {all - moved, "stayed", look.grid}}) {
      const double width = (right - kPageMargin) * static_cast<double>(count) / static_cast<double>(all);
      if (count > 0) sheet_.canvas.box({left, top, left + width, top + height}, {fill, "", 0});
      left += width;
      const std::string text = fmt::format("{} {}", tools::grouped(count), what);
      sheet_.canvas.box(around({key + 3, top + 2 * height}, 6, 6), {fill, "", 0});
      sheet_.canvas.text({key + height, top + 2 * height}, text, {kRingKeyText, look.ink, false, Align::left});
      key += text_width(text, kRingKeyText) + 3 * height;
    }
    return top + 3 * height;
  }

  Figure finished(double height) {
    if (violation_ != nullptr)
      height =
          paint_violation_words(sheet_.canvas, sheet_.theme, story_, *violation_, page_.width, height) + kViolationGap;
    return page_of(std::move(sheet_.canvas), "ring", {page_.width, height}, sheet_.theme, alt());
  }

  void keep_to_room(RingPlace& place) {
    place.radius = std::min(place.radius, room_.radius);
    if (room_.labels == RingLabels::nodes) place.labels = RingLabels::nodes;
    room_ = {place.radius, place.labels};
  }

  // The circle as it is now at the left, what the change came to and what each node holds beside it.
  Figure draw_slide(double top) {
    const double left = page_.width * 0.56;
    const double right = page_.width - kPageMargin;
    const double height = page_.height - top - kSlideFoot;
    if (!facts_.changed_hands.empty()) {  // in a corner that the circle leaves free
      const TextStyle style{kRingKeyText, sheet_.theme.muted, false, Align::left};
      sheet_.canvas.text({kPageMargin, top + height - kSlideFoot - 4}, "outer arc:", style);
      sheet_.canvas.text({kPageMargin, top + height - kSlideFoot + 6}, "old owner", style);
    }
    RingPlace place;
    place.center = {left / 2, top + height / 2};
    place.words = Point{(left + right) / 2, top};
    for (const RingLabels labels : {RingLabels::points, RingLabels::nodes}) {
      const double widest = widest_ring_label(sheet_, facts_.change.after, labels);
      place.labels = labels;
      place.radius = std::min(height / 2 - kAcross, left / 2 - kRingLabelAt - widest - 4);
      if (has_room_for_points(facts_.change.after, place.radius)) break;
    }
    keep_to_room(place);
    paint_ring(sheet_, facts_, place, true);
    const double loads = top + (facts_.change.before ? kSlideWords : kSlideWordsOfState);
    if (!blank_) paint_ring_loads_within(sheet_, facts_, {left, loads, right, page_.height - kSlideFoot});
    return finished(page_.height - kSlideFoot);
  }

  [[nodiscard]] std::string point() const {
    return facts_.change.after.point.empty() ? std::string("point") : facts_.change.after.point;
  }
  [[nodiscard]] std::string scale() const {
    const RingChange& change = facts_.change;
    if (change.after.has_only_loads()) return "placement without a ring";
    const bool passed_on = passes_on(change.after) || (change.before && passes_on(*change.before));
    return fmt::format("a key belongs to the next {} clockwise{}", point(), passed_on ? ", or is passed on" : "");
  }

  [[nodiscard]] std::string sentence() const {
    const RingChange& change = facts_.change;
    std::string text = change.after.about;
    const auto add = [&](const std::string& part) { text += (text.empty() ? "" : kSeparator) + part; };
    if (!change.after.change.empty()) add(change.after.change);
    add(change.after.time == 0 ? std::string("at the start")
                               : fmt::format("at {} (event {})", time_text(change.after.time), change.after.event));
    if (change.changes > 1 && change.number > 0) add(fmt::format("change {} of {}", change.number, change.changes));
    return text;
  }

  // On a wide page what is to be read stands beside the circles, on a narrow one the circles stand one above the other.
  [[nodiscard]] bool is_wide() const { return page_.width >= 900; }
  [[nodiscard]] bool is_narrow() const { return page_.width < 560; }
  // Of the bars where they stand below.
  [[nodiscard]] double loads_right() const { return (is_narrow() ? page_.width - kPageMargin : page_.width / 2) - 14; }
  [[nodiscard]] static double words_below(double radius) { return radius < kRoomyRadius ? kWordsBelow : 0; }
  [[nodiscard]] double width_of_one() const {
    const double width = page_.width - 2 * kPageMargin - (is_wide() ? kSideWidth + 20 : 0);
    return has_two_ && !is_narrow() ? width / 2 : width;
  }

  // The labels decide how much of the width is left for a circle, and its size whether there is room for them.
  void place_circles(double top) {
    const RingChange& change = facts_.change;
    double height = page_.height - top - kTitleRow - 2 * kAcross - 20;
    if (!is_wide()) height -= ring_loads_height(sheet_, facts_, loads_right() - kPageMargin - 10) + 40;
    RingPlace place;
    for (const RingLabels wanted : {RingLabels::points, RingLabels::nodes}) {
      double widest = widest_ring_label(sheet_, change.after, wanted);
      if (change.before) widest = std::max(widest, widest_ring_label(sheet_, *change.before, wanted));
      const double across = width_of_one() / 2 - kRingLabelAt - widest - 4;
      place.labels = wanted;
      // A column is as tall as it needs to be.
      place.radius = std::clamp(is_narrow() ? across : std::min(across, height / 2), kRadiusLeast, kRadiusMost);
      if (has_room_for_points(change.after, place.radius) &&
          (!change.before || has_room_for_points(*change.before, place.radius)))
        break;
    }
    keep_to_room(place);
    const double step = 2 * (place.radius + kAcross) + kTitleRow + words_below(place.radius);
    for (std::size_t i = 0; i < (has_two_ ? 2U : 1U); ++i) {
      const double column = is_narrow() ? 0 : static_cast<double>(i);
      const double row = is_narrow() ? static_cast<double>(i) : 0;
      place.center = {kPageMargin + width_of_one() * (column + 0.5),
                      top + kTitleRow + kAcross + place.radius + step * row};
      places_.push_back(place);
    }
  }

  void draw_circle(std::size_t place, bool after) {
    const RingChange& change = facts_.change;
    const RingState& state = after ? change.after : *change.before;
    const RingPlace& at = places_[place];
    sheet_.canvas.section(after ? "after" : "before");
    const TextStyle style{13, sheet_.theme.ink, true};
    const std::string when = !change.before ? "" : after ? "after: " : "before: ";
    const double width = width_of_one() - 20;
    sheet_.canvas.text({at.center.x, at.center.y - at.radius - kAcross - kTitleRow / 2},
                       when + nodes_title(sheet_, state, width, style), style);
    paint_ring(sheet_, facts_, at, after);
  }

  [[nodiscard]] std::string alt() const {
    const RingChange& change = facts_.change;
    std::string text = fmt::format("Hash ring of \"{}\"", trace_.header.scenario);
    if (!change.after.change.empty()) text += ": " + change.after.change;
    text += fmt::format(", {}. {}.", time_text(change.after.time), counted(change.after.keys_in_all(), "key"));
    if (change.before && change.after.keys_moved) text += fmt::format(" {} moved.", *change.after.keys_moved);
    if (change.before && !change.after.keys.empty())
      text += fmt::format(" {} of the {} shown changed owner.", facts_.moved.size(), change.after.keys.size());
    if (blank_) return text;
    for (const std::size_t node : facts_.nodes) {
      const auto count_in = [&](const RingState& state) {
        const auto found = state.loads.find(node);
        return found == state.loads.end() ? 0 : found->second;
      };
      text += change.before ? fmt::format(" {}: {} keys before, {} after.", sheet_.name(node), count_in(*change.before),
                                          count_in(change.after))
                            : fmt::format(" {}: {} keys.", sheet_.name(node), count_in(change.after));
    }
    return text;
  }

  CircleRoom room_;
  const TraceFile& trace_;
  const Story& story_;
  const ViolationMark* violation_ = nullptr;  // one that this change caused
  RingFacts facts_;
  PageShape page_;
  bool blank_;  // what each node holds is left to be found out
  bool is_slide_;
  bool has_two_;  // circles
  RingSheet sheet_;
  std::vector<RingPlace> places_;
};

// One circle after the other on one frame: as it was, then after each change, the last of them if there are more.
std::vector<Figure> build_ring(const Recording& recording, const ViewOptions& options) {
  ViewOptions own = options;
  own.after_only = true;
  own.pages = options.build - 1;
  std::vector<RingChange> changes = ring_changes(recording.trace, own);
  if (changes.front().before) {
    RingChange first;
    first.after = *changes.front().before;
    changes.insert(changes.begin(), std::move(first));
  }
  CircleRoom room;
  for (const RingChange& change : changes) {
    RingFigure figure(recording, change, own, room);
    static_cast<void>(figure.draw());
    room = figure.room();
  }
  std::vector<Figure> figures;
  figures.reserve(changes.size());
  for (const RingChange& change : changes) figures.push_back(RingFigure(recording, change, own, room).draw());
  return figures;
}

}  // namespace

std::vector<Figure> draw_ring(const Recording& recording, const ViewOptions& options) {
  if (options.from && options.to && *options.from > *options.to)
    throw std::invalid_argument("the start of the time window must not be after its end");
  if (options.build > 1) return build_ring(recording, options);
  std::vector<Figure> figures;
  ViewOptions own = options;
  if (recording.story.goes_on && !options.to && !recording.story.violations.empty())
    own.to = recording.story.violations.front().time;
  for (const RingChange& change : ring_changes(recording.trace, own))
    figures.push_back(RingFigure(recording, change, options).draw());
  return figures;
}

}  // namespace orrery::diagrams
