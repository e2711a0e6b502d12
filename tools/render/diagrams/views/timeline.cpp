// Each node's state over time: its roles and failures, what it believed, and its operations, below a lane for each
// thing whose actual state is known. If two nodes believe that they hold the same thing, a lane at the end says so.
#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/views/bars.hpp"

namespace orrery::diagrams {

namespace {

std::string timeline_interval_text(const ViewInput& input, const Interval& interval) {
  const TraceInterval& kind = input.header.intervals[interval.kind];
  const std::string& node = input.name(interval.node);
  if (kind.ends.empty() && !interval.words.empty())
    return interval.node == interval.by ? interval.words : node + ": " + interval.words;
  if (kind.truth) return node + " " + kind.name;
  return kind.name + " " + (interval.node == interval.by ? interval.of : node);
}

void add_actual_state_lanes(LanePanel& panel, const ViewInput& input, const std::vector<Interval>& intervals) {
  std::map<std::pair<std::size_t, std::string>, Index> lanes;  // by kind and object
  for (const Interval& interval : intervals) {
    const TraceInterval& kind = input.header.intervals[interval.kind];
    // The role bars already say who serves.
    if (!kind.truth || (input.header.handover && kind.name == input.header.handover->role)) continue;
    const auto [lane, is_new] = lanes.try_emplace({interval.kind, interval.of});
    if (is_new) lane->second = add_required_lane(panel, interval.of.empty() ? kind.name : interval.of);
    Mark mark{.text = timeline_interval_text(input, interval), .style = {Tone::owner}, .legend = "actual state"};
    if (!kind.ends.empty()) mark.short_text = input.name(interval.node);
    panel.spans.push_back(interval_bar(input, interval, lane->second, std::move(mark)));
  }
}

/// For each moment, the worst outcome among the operations in progress.
void add_workload_bars(LanePanel& panel, Index lane, const std::vector<const Operation*>& operations) {
  constexpr std::array worst_first{OperationPhase::fail, OperationPhase::unknown, OperationPhase::ok,
                                   OperationPhase::invoke};
  const TimeBins bins{panel.window, 200};
  std::vector<std::size_t> worst(bins.count, worst_first.size());
  for (const Operation* operation : operations) {
    const auto rank =
        static_cast<std::size_t>(std::ranges::find(worst_first, operation->outcome) - worst_first.begin());
    const std::size_t last = bins.index_of(operation->to);
    for (std::size_t bin = bins.index_of(operation->from); bin <= last; ++bin) worst[bin] = std::min(worst[bin], rank);
  }
  for (std::size_t bin = 0; bin < bins.count; ++bin) {
    if (worst[bin] == worst_first.size()) continue;
    const TimeSpan time = bins.span_of(bin);
    if (bin == 0 || worst[bin] != worst[bin - 1])
      panel.spans.push_back({outcome_mark(worst_first.at(worst[bin])), lane, {time.from}});
    panel.spans.back().to = {time.to};
  }
}

void add_timeline_operations(LanePanel& panel, const ViewInput& input) {
  constexpr std::size_t labeled_max = 6;
  std::map<std::size_t, std::vector<const Operation*>> generated;  // by node
  for (const Operation& operation : input.model.operations) {
    if (!panel.window.meets(operation) || !std::ranges::binary_search(input.nodes, operation.node)) continue;
    if (operation.scripted)
      panel.spans.push_back(operation_bar(operation, panel.lane_of(operation.node)));
    else
      generated[operation.node].push_back(&operation);
  }
  for (const auto& [node, operations] : generated) {
    const Index lane = panel.lane_of(node);
    if (operations.size() > labeled_max || input.model.operations.size() >= distribution_min)
      add_workload_bars(panel, lane, operations);
    else
      for (const Operation* operation : operations) panel.spans.push_back(operation_bar(*operation, lane));
  }
}

void add_conflict_lane(LanePanel& panel, const ViewInput& input, const std::vector<Interval>& intervals) {
  std::map<std::pair<std::size_t, std::string>, const Interval*> longest;  // by kind and object: the last to end
  Index lane = none;
  for (const Interval& belief : intervals) {
    const TraceInterval& kind = input.header.intervals[belief.kind];
    if (kind.truth || kind.doubt || kind.ends.empty()) continue;
    const Interval*& other = longest[{belief.kind, belief.of}];
    if (other != nullptr && other->node != belief.node && other->to > belief.from) {
      if (lane == none) lane = add_required_lane(panel, "conflict");
      const Mark mark{.text = fmt::format("{} and {}", input.name(other->node), input.name(belief.node)),
                      .style = {Tone::harm},
                      .legend = "conflicting beliefs"};
      panel.spans.push_back({mark, lane, {belief.from}, {std::min(other->to, belief.to)}});
    }
    if (other == nullptr || other->to < belief.to) other = &belief;
  }
}

std::vector<Scene> timeline_scenes(const ViewInput& input) {
  LanePanel panel{.window = input.window};
  std::vector<Interval> intervals = intervals_of(input.run.trace);
  std::erase_if(intervals, [&](const Interval& each) {
    const TraceInterval& kind = input.header.intervals[each.kind];
    return kind.wants || !panel.window.meets(each) || !(kind.truth || std::ranges::binary_search(input.nodes, each.by));
  });
  add_actual_state_lanes(panel, input, intervals);
  for (const std::size_t node : input.nodes) {
    if (!input.model.is_client(node))
      add_role_lane(panel, input, node);
    else if (!input.has_entries || std::ranges::count(intervals, node, &Interval::by) > 0)
      add_status_overlays(panel, input.model, add_required_lane(panel, input.name(node), node));
  }
  for (const Interval& belief : intervals)
    if (!input.header.intervals[belief.kind].truth)
      panel.spans.push_back(interval_bar(input, belief, panel.lane_of(belief.by),
                                         {.text = timeline_interval_text(input, belief), .legend = "a node's belief"}));
  if (!input.has_entries) add_timeline_operations(panel, input);
  add_conflict_lane(panel, input, intervals);
  return {bar_scene(input, std::move(panel))};
}

}  // namespace

extern const View timeline_view{
    .name = "timeline",
    .help = "roles, failures, nodes' beliefs and operations as bars, with time running to the right",
    .takes = " from to nodes ",
    .scenes = timeline_scenes,
    .shows_consequences = true,
    .draws_only_state = true};

}  // namespace orrery::diagrams
