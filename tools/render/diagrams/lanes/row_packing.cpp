// Skyline packing. A step consists of boxes: its symbols, its level arrows and its label. It goes to the first position
// where each box is past all earlier boxes in its way, and of the possible labels it takes the one that costs least.
#include "tools/render/diagrams/lanes/row_packing.hpp"

#include <limits>
#include <map>

namespace orrery::diagrams::lane_engine {

namespace {

constexpr double row_pitch = 9;   // the least distance between two rows
constexpr double slant_min = 13;  // the least length of a slanted arrow along the time axis
constexpr double label_gap = 6;   // from a lifeline
constexpr double unbounded = std::numeric_limits<double>::infinity();

struct Box {
  Range across{}, along{};
  Index lane = none;  ///< of a symbol; symbols of one lane may coincide
};

struct LabelChoice {
  Box box{};
  TextBlock text{};
  double cost = 0;  ///< in points along the time axis
};

/// Lists the shapes and positions that the label of a step can have.
class LabelChoices {
 public:
  LabelChoices(const LanePanel& panel, const LanePlaces& places, const Step& step)
      : places_(places), is_down_(panel.direction == Direction::down) {
    bounds_ = {is_down_ ? places.across.low : 0, places.across.high};
    if (step.point != none) {
      const PointMark& point = panel.points[step.point];
      set_text(has_caption(panel, point.mark) ? "" : point.mark.text, look_of(point));
      if (point.symbol == Symbol::heading)
        add_heading(point);
      else
        add_for_point(point, places.points[step.point]);
    } else if (!step.sent.empty()) {
      const Mark mark = shared_mark(panel.arrows, step.sent);
      set_text(has_caption(panel, mark) ? "" : mark.text + loss_remark(panel.arrows, step.sent), look_of(mark));
      const auto is_lost = [&](Index arrow) { return panel.arrows[arrow].fate == Fate::lost; };
      const double gap = std::ranges::any_of(step.ended, is_lost) ? 3.5 : 2;  // for the cross
      const Bundle& labeled = step.ended.empty() ? step.sent : step.ended;  // level arrows, if there are any
      for (const Index arrow : {labeled.front(), labeled.back()})
        add_for_arrow(places.lanes[panel.arrows[arrow].from].line, places.lanes[panel.arrows[arrow].to].line, gap);
    }
    if (choices_.empty()) choices_.emplace_back();
  }

  [[nodiscard]] const std::vector<LabelChoice>& all() const { return choices_; }

 private:
  void set_text(const std::string& words, TextLook look) {
    const double gap = places_.across.size() / static_cast<double>(std::max<std::size_t>(places_.lanes.size(), 1));
    const std::vector<double> widths =
        is_down_ ? std::vector{bounds_.size() - 30, bounds_.size() / 2 - 10, 2 * gap - 12, gap - 12, gap / 2 - 8}
                 : std::vector{200.0, 110.0, 70.0, 45.0};
    for (const double width : widths) {
      TextBlock text = text_block(words, look, std::min(width, widths.front()));
      if (!text.lines.empty() && (texts_.empty() || text.lines != texts_.back().lines))
        texts_.push_back(std::move(text));
    }
  }

  [[nodiscard]] double size_across(const TextBlock& text) const { return is_down_ ? text.width : text.height; }
  [[nodiscard]] double size_along(const TextBlock& text) const { return is_down_ ? text.height : text.width; }

  [[nodiscard]] static Range beside(double line, double side, double gap, double size) {
    return Range::between(line + side * gap, line + side * (gap + size));
  }

  [[nodiscard]] Range moved_inside(Range across) const {
    across = across.shifted(std::min(0.0, bounds_.high - across.high));
    return across.shifted(std::max(0.0, bounds_.low - across.low));
  }

  /// `own_line` is the lifeline that the label may cover at no cost.
  void add(const TextBlock& text, Range across, Range along, double cost, double own_line = -1) {
    const double line_cost = is_down_ ? 5 : 14;
    const double crossing_cost = is_down_ ? 4 : 40;
    if (across.low < bounds_.low - 0.01 || across.high > bounds_.high + 0.01) cost += 1000;
    for (const LanePlace& lane : places_.lanes)
      if (lane.line != own_line && across.contains(lane.line)) cost += crossing_cost;
    choices_.push_back({{across, along}, text, cost + line_cost * static_cast<double>(text.lines.size())});
  }

  /// It hangs from its line, in the margin.
  void add_heading(const PointMark& point) {
    const double left = places_.across.high + margin_gap;
    const TextBlock text = text_block(point.mark.text, look_of(point), places_.extent - left + 0.5);
    choices_.push_back({{{left, left + text.width}, {2, 2 + text.height}}, text});
  }

  void add_for_point(const PointMark& point, double line) {
    const double gap = symbol_size(point.symbol) / 2 + 3;
    const bool is_symbol = point.symbol == Symbol::pill || point.symbol == Symbol::text || point.symbol == Symbol::log;
    for (const TextBlock& text : texts_) {
      const double size = size_across(text);
      const Range centered = Range::around(0, size_along(text));
      const Range after{gap, gap + size_along(text)};
      if (point.lane == none) {
        if (!is_down_) add(text, moved_inside(Range::around(line, size)), after, 0);
        if (is_down_ && !is_symbol) add(text, beside(line, 1, gap, size), centered, 0);
        if (is_down_) add(text, moved_inside(Range::around(places_.across.middle(), size)), centered, 1);
        for (std::size_t lane = 1; lane < places_.lanes.size() && is_down_; ++lane)
          add(text, moved_inside(Range::around(places_.lanes[lane].band.low, size)), centered, 2);
        continue;
      }
      if (is_symbol) add(text, moved_inside(Range::around(line, size)), centered, 0, line);
      if (is_symbol && point.symbol != Symbol::text && is_down_) continue;  // beside its lane, it may seem another's
      const Range along = is_down_ ? centered : Range{-4, size_along(text) - 4};
      add(text, beside(line, 1, gap, size), along, is_down_ ? 0.5 : 12);
      add(text, beside(line, -1, gap, size), along, 0.6);
      add(text, moved_inside(Range::around(line, size)), after, 6, line);
    }
  }

  void add_for_arrow(double from, double to, double gap) {
    const double side = to < from ? -1 : 1;
    for (const TextBlock& text : texts_) {
      const double size = size_across(text);
      const Range along = is_down_                     ? Range{-gap - text.height, -gap}
                          : text.lines.front().empty() ? Range::around(0, text.width) /* a number alone */
                                                       : Range{3, 3 + text.width};
      const double overhang = std::max(0.0, size + label_gap - std::abs(to - from));
      add(text, moved_inside(beside(from, side, label_gap, size)), along, overhang / 20);
    }
  }

  const LanePlaces& places_;
  bool is_down_;
  Range bounds_{};
  std::vector<TextBlock> texts_;
  std::vector<LabelChoice> choices_;
};

/// The last thing that happened on a lane, or that a step does there.
struct LaneUse {
  Index lane = none;
  TraceTime time = -1;
  bool is_arrow = false, is_arrival = false, has_symbol = false, is_fault = false;
  double at = -unbounded;
};

/// Events of equal time can share a row, unless that hides a symbol or an order that matters.
bool can_share_row(const LaneUse& last, const LaneUse& next) {
  return last.time == next.time && !next.is_arrival && !(last.is_arrival && next.is_arrow) &&
         !(last.has_symbol && next.has_symbol) && !last.is_fault && !next.is_fault;
}

class RowPacker {
 public:
  RowPacker(const LanePanel& panel, const LanePlaces& places)
      : panel_(panel), places_(places), delay_(median_delay(panel.arrows)), sends_(panel.arrows.size()) {
    start_page();
  }

  /// A step that does not fit into `length` starts a new page.
  void add(const Step& step, double length) {
    const std::vector<LaneUse> uses = uses_of(step);
    std::vector<Box> boxes = boxes_of(step, uses);
    const LabelChoices choices(panel_, places_, step);
    PackedStep packed = best_place(step, uses, boxes, choices);
    if (end_of(packed) > length && !boxes_.empty()) {
      start_page();
      packed = best_place(step, uses, boxes, choices);
    }
    if (!packed.label.lines.empty()) boxes.push_back({packed.across, {packed.along.low - 1, packed.along.high + 1}});
    for (const Box& box : boxes) boxes_.push_back({box.across, box.along.shifted(packed.at), box.lane});
    for (const LaneUse& use : uses) note_use(use, packed.at);
    for (const Index arrow : step.sent) {
      sends_[arrow] = {packed.page, packed.at};
      open_arrows_[arrow] = line_of(arrow);
    }
    for (const Index arrow : step.ended) open_arrows_.erase(arrow);
    if (packed.at > row_) row_time_ = step.at.time;
    row_ = packed.at;
    packing_.lengths.back() = std::max(packing_.lengths.back(), end_of(packed));
    packing_.steps.push_back(std::move(packed));
  }

  [[nodiscard]] std::size_t page() const { return packing_.lengths.size() - 1; }
  [[nodiscard]] Packing result() && { return std::move(packing_); }

 private:
  [[nodiscard]] static double end_of(const PackedStep& step) { return step.at + std::max(step.along.high + 1, 7.0); }

  [[nodiscard]] Range line_of(Index arrow) const {
    return Range::between(places_.lanes[panel_.arrows[arrow].from].line, places_.lanes[panel_.arrows[arrow].to].line);
  }

  void start_page() {
    packing_.lengths.push_back(0);
    boxes_.clear();
    lanes_.assign(panel_.lanes.size(), {});
    row_ = -unbounded;
  }

  void note_use(LaneUse use, double at) {
    LaneUse& last = lanes_[use.lane];
    use.is_arrival |= last.at == at && last.is_arrival;
    use.has_symbol |= last.at == at && last.has_symbol;
    use.at = at;
    last = use;
  }

  [[nodiscard]] std::vector<LaneUse> uses_of(const Step& step) const {
    std::vector<LaneUse> uses;
    if (step.point != none && panel_.points[step.point].lane != none) {
      const PointMark& point = panel_.points[step.point];
      const bool is_fault = point.symbol == Symbol::diamond || point.symbol == Symbol::cross;
      uses.push_back({point.lane, point.at.time, false, false,
                      point.symbol != Symbol::pill && point.symbol != Symbol::log, is_fault});
    }
    for (const Index arrow : step.sent)
      uses.push_back({panel_.arrows[arrow].from, panel_.arrows[arrow].sent.time, true});
    for (const Index arrow : step.ended)
      uses.push_back({panel_.arrows[arrow].to, panel_.arrows[arrow].ended.time, true, true});
    return uses;
  }

  [[nodiscard]] std::vector<Box> boxes_of(const Step& step, const std::vector<LaneUse>& uses) const {
    const double size = step.point == none ? 6 : symbol_size(panel_.points[step.point].symbol);
    const bool is_heading = step.point != none && panel_.points[step.point].symbol == Symbol::heading;
    if (is_heading) return {{{0, places_.extent}, Range::around(0, 3)}};
    if (uses.empty()) return {{{0, places_.across.high}, Range::around(0, size)}};
    std::vector<Box> boxes;
    boxes.reserve(uses.size() + step.ended.size() + 1);
    for (const LaneUse& use : uses)
      boxes.push_back({Range::around(places_.lanes[use.lane].line, size), Range::around(0, size), use.lane});
    for (const Index index : step.ended) {
      const Range line = line_of(index);
      if (!step.sent.empty()) boxes.push_back({{line.low + 7, line.high - 7}, Range::around(0, 4)});
    }
    // A slanted arrow needs the space beside its two ends.
    for (const Index index : step.sent.empty() ? step.ended : step.sent) {
      const ArrowMark& arrow = panel_.arrows[index];
      const double near = places_.lanes[step.sent.empty() ? arrow.to : arrow.from].line;
      const double side = places_.lanes[step.sent.empty() ? arrow.from : arrow.to].line < near ? -1 : 1;
      boxes.push_back({Range::between(near + side * 7, near + side * 14), Range::around(0, 4)});
    }
    return boxes;
  }

  /// The first position that keeps the order of events.
  [[nodiscard]] double earliest(const Step& step, const std::vector<LaneUse>& uses) const {
    double at = row_;
    bool is_simultaneous = step.at.time - row_time_ <= delay_;
    for (const LaneUse& use : uses) {
      const LaneUse& last = lanes_[use.lane];
      if (can_share_row(last, use))
        is_simultaneous |= last.at == row_;
      else
        at = std::max(at, last.at + row_pitch);
    }
    if (step.sent.empty() && !step.ended.empty())
      if (const auto& [sent_page, sent_at] = sends_[step.ended.front()]; sent_page == page())
        at = std::max(at, sent_at + slant_min);
    return is_simultaneous ? at : std::max(at, row_ + row_pitch);
  }

  [[nodiscard]] double past_others(const Box& box) const {
    double at = 2 - box.along.low;
    for (const Box& other : boxes_)
      if (box.across.overlaps(other.across) && (box.lane == none || box.lane != other.lane))
        at = std::max(at, other.along.high - box.along.low);
    return at;
  }

  /// A label would rather not lie where a slanted arrow that has not ended yet may pass.
  [[nodiscard]] double covering_cost(const Box& label) const {
    constexpr double cost_per_point = 0.08;
    double covered = 0;
    for (const auto& [arrow, across] : open_arrows_) covered = std::max(covered, label.across.within(across).size());
    return covered * cost_per_point;
  }

  [[nodiscard]] PackedStep best_place(const Step& step, const std::vector<LaneUse>& uses, const std::vector<Box>& boxes,
                                      const LabelChoices& choices) const {
    double first = earliest(step, uses);
    for (const Box& box : boxes) first = std::max(first, past_others(box));
    PackedStep best;
    double least = unbounded;
    for (const LabelChoice& choice : choices.all()) {
      double at = std::max(first, past_others(choice.box));
      if (at > row_) at = std::max(at, row_ + row_pitch);
      const double cost = at + choice.box.along.high + choice.cost + covering_cost(choice.box);
      if (cost >= least) continue;
      least = cost;
      best = {page(), at, choice.box.across, choice.box.along, choice.text};
    }
    return best;
  }

  const LanePanel& panel_;
  const LanePlaces& places_;
  TraceTime delay_;                                    // events that are at most this far apart can share a row
  std::vector<std::pair<std::size_t, double>> sends_;  // the page and position of each arrow's start
  std::map<Index, Range> open_arrows_;
  Packing packing_;
  std::vector<Box> boxes_;  // of this page
  std::vector<LaneUse> lanes_;
  double row_ = 0;
  TraceTime row_time_ = 0;
};

}  // namespace

Packing pack_rows(const LanePanel& panel, const LanePlaces& places, const std::vector<Step>& steps,
                  const PageLimits& limits) {
  RowPacker packer(panel, places);
  for (const Step& step : steps) {
    packer.add(step, packer.page() < limits.last_page ? limits.length : limits.last_length);
    if (packer.page() >= limits.pages) break;
  }
  return std::move(packer).result();
}

}  // namespace orrery::diagrams::lane_engine
