// Which marks and lanes of a panel are drawn, and which messages share a label.
#pragma once

#include <cstddef>
#include <limits>
#include <span>
#include <vector>

#include "tools/render/diagrams/scene/lane_panel.hpp"

namespace orrery::diagrams::lane_engine {

/// The panel without what is hidden or lies outside its time axis. Where bars cannot hold their text, each bar that
/// stands for a record gets a pill at its start.
[[nodiscard]] LanePanel visible_part(const LanePanel& whole);

/// The panel with only the points and arrows of these details, and without the optional lanes that this leaves empty.
/// REQUIRES: `details` is sorted.
[[nodiscard]] LanePanel with_details(const LanePanel& whole, std::span<const std::size_t> details);

/// The panel with only these lanes. A required arrow that loses one of its lanes becomes a point on the other.
[[nodiscard]] LanePanel part_on_lanes(const LanePanel& whole, const std::vector<Index>& kept);

inline constexpr std::size_t empty_lane = std::numeric_limits<std::size_t>::max();
/// For each lane, the least detail of its marks, or `empty_lane`. In rows, only points and arrows count.
[[nodiscard]] std::vector<std::size_t> lane_details(const LanePanel& panel);

/// A point, a send or a delivery.
struct LaneEvent {
  Instant at{};
  Index delivered = none;  ///< the arrow
  bool is_send = false;
};
/// The events of each lane in order, and then those that concern all lanes.
[[nodiscard]] std::vector<std::vector<LaneEvent>> events_by_lane(const LanePanel& panel);
/// Excludes both ends.
[[nodiscard]] std::span<const LaneEvent> events_between(const std::vector<LaneEvent>& events, Instant from, Instant to);

/// Indices of arrows that share a label, in the order of their sends: the equal messages of a broadcast, or equal
/// messages to one receiver that are in flight at the same time.
using Bundle = std::vector<Index>;
/// Each arrow is in exactly one bundle.
[[nodiscard]] std::vector<Bundle> bundles_of(const LanePanel& panel);
/// The mark of the shared label. It has the records of all the arrows and the least of their details.
[[nodiscard]] Mark shared_mark(const std::vector<ArrowMark>& arrows, const Bundle& bundle);

/// What follows the shared label in rows: " (lost)", " (2 lost)" or nothing.
[[nodiscard]] std::string loss_remark(const std::vector<ArrowMark>& arrows, const Bundle& bundle);

/// Of the delivered messages, or 0.
[[nodiscard]] TraceTime median_delay(const std::vector<ArrowMark>& arrows);

/// Whether only the mark's number stands at its event, and its text in the margin. Rows that run down have room for
/// each label, and their captions are headings.
[[nodiscard]] inline bool has_caption(const LanePanel& panel, const Mark& mark) {
  return mark.is_numbered && !panel.is_in_rows_down();
}

[[nodiscard]] inline bool is_bar(const SpanMark& span) {
  return span.form == SpanMark::Form::bar || span.form == SpanMark::Form::overlay;
}

}  // namespace orrery::diagrams::lane_engine
