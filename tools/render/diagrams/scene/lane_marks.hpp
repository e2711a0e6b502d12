// The marks that all views with lanes share: messages, roles, faults and key events.
#pragma once

#include "tools/render/diagrams/scene/view_input.hpp"

namespace orrery::diagrams {

[[nodiscard]] ArrowMark arrow_of(const RunModel& model, const Flight& flight, Index from_lane, Index to_lane);

/// Adds the arrow or the point of an event. The result is valid until the next mark is added. REQUIRES: the sender and
/// the receiver of a message have lanes.
Mark& add_event(LanePanel& panel, const EventGraph& graph, Index event);

/// Whether the fault also appears as a change of its nodes' status.
[[nodiscard]] bool changes_status(const FaultPhase& fault);

/// Tints the lanes that the fault affects, and marks the sides of a partition that blocks both directions.
void add_fault_spans(LanePanel& panel, const Recording& run, const FaultSpan& fault);

/// A bar for each role that the lane's node had, until its next role or its crash.
void add_role_bars(LanePanel& panel, const RunModel& model, Index lane);
/// An overlay wherever the lane's node was down or paused.
void add_status_overlays(LanePanel& panel, const RunModel& model, Index lane);

/// Completes a view's panel: tints the lanes that faults affect, makes the mark of each key event required, and adds a
/// mark for each key event in the panel's window that has none. Implied key events are left to the view.
[[nodiscard]] Scene lane_scene(const ViewInput& input, LanePanel panel);
/// The same for only these key events.
[[nodiscard]] Scene lane_scene(const ViewInput& input, LanePanel panel, const std::vector<KeyEvent>& key_events);

}  // namespace orrery::diagrams
