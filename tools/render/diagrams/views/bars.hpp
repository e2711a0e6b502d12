// What the views with time running to the right share: the choice of a window, and bars for intervals and operations.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "tools/render/diagrams/scene/lane_marks.hpp"
#include "tools/render/events/intervals.hpp"

namespace orrery::diagrams {

/// Fewer operations are better shown one by one than in a plot.
inline constexpr std::size_t distribution_min = 100;

/// Narrows the ends of the window that the options leave open to these times, the faults, the notes, any harm and the
/// violations, if that gains much.
[[nodiscard]] TimeSpan focused_window(const ViewInput& input, std::vector<TraceTime> times);

/// A part of the window with at most `count` of these times, around the first violation or else the first fault. The
/// ends that the options set stay, and it includes the entries of `show`.
[[nodiscard]] TimeSpan limited_window(const ViewInput& input, std::vector<TraceTime> times, std::size_t count);

/// When these intervals begin and end.
[[nodiscard]] std::vector<TraceTime> times_of_changes(const std::vector<Interval>& intervals);

/// Whether a bar is too short for any text. A label beside it is worth its space only if the bar is important.
[[nodiscard]] bool is_brief(const LanePanel& panel, TimeSpan time);

/// Adds a lane that layout never omits.
Index add_required_lane(LanePanel& panel, std::string name, std::size_t node = none);
/// Adds such a lane with the node's name, its roles, and the times when it was down or paused.
Index add_role_lane(LanePanel& panel, const ViewInput& input, std::size_t node);

/// If a lane from `first` on looks like the last lane, it takes over that lane's records, and the last lane is removed.
/// Returns the lane that now stands for it. REQUIRES: the last lane has only spans and points.
Index merge_last_lane(LanePanel& panel, Index first);

/// The records that one event added at this time.
[[nodiscard]] std::vector<Index> records_of_event(const ViewInput& input, TraceTime time, std::uint64_t event);
/// The fact that began or ended the interval; none if no fact did.
[[nodiscard]] Index opening_fact(const ViewInput& input, const Interval& interval);
[[nodiscard]] Index closing_fact(const ViewInput& input, const Interval& interval);

/// A bar that stands for the facts that began and ended the interval, in that order.
[[nodiscard]] SpanMark interval_bar(const ViewInput& input, const Interval& interval, Index lane, Mark mark);

/// A bar from the invocation to the result, colored by the outcome.
[[nodiscard]] SpanMark operation_bar(const Operation& operation, Index lane);
/// The style and legend of such a bar.
[[nodiscard]] Mark outcome_mark(OperationPhase outcome);

/// Lets a mark that sums up many events stand for these key events, except those that a violation cites.
void sum_up(Mark& mark, const ViewInput& input, const std::function<bool(const KeyEvent&)>& is_included);
/// Whether it is the workload, or a message that a fault hit.
[[nodiscard]] bool is_traffic(const KeyEvent& key);

/// "n1, n2", or "5 nodes".
[[nodiscard]] std::string node_list_text(const ViewInput& input, const std::vector<std::size_t>& nodes);

/// lane_scene() with a caption that names the window and what is omitted. Unless they are cited, it skips key events
/// that are implied, incidental decisions, and all decisions if only clients have lanes.
[[nodiscard]] Scene bar_scene(const ViewInput& input, LanePanel panel, const std::vector<std::string>& omitted = {});

/// Divides a window into equal parts, so that the number of marks does not grow with the length of a run.
struct TimeBins {
  TimeSpan window;
  std::size_t count = 1;

  /// A time outside the window belongs to the nearest bin.
  [[nodiscard]] std::size_t index_of(TraceTime time) const;
  [[nodiscard]] TimeSpan span_of(std::size_t bin) const;
  [[nodiscard]] double seconds() const;
};

/// Adds a column for each bin's value on top of `heights`, and raises those.
void stack_columns(LanePanel& panel, Index lane, Mark mark, std::span<const double> values,
                   std::vector<double>& heights);

}  // namespace orrery::diagrams
