// A level arrow moves its delivery back to its send. That is safe only if it passes no other event on either lane, so
// any other arrow is slanted, and late or crossing messages look late or crossing.
#include "tools/render/diagrams/lanes/steps.hpp"

#include <algorithm>

#include "algorithms/process/sorting.hpp"

namespace orrery::diagrams::lane_engine {

namespace {

/// Whether the arrow can be level in a step at `step`. `is_level` holds for the arrows of this and earlier steps.
bool can_be_level(const ArrowMark& arrow, Instant step, const std::vector<std::vector<LaneEvent>>& events,
                  const std::vector<bool>& is_level) {
  const auto during = [&](const std::vector<LaneEvent>& lane) { return events_between(lane, arrow.sent, arrow.ended); };
  // The handler that sends a message may go on to send others, or to change the sender's state.
  const auto is_with_send = [&](const LaneEvent& event) {
    const bool follows = event.delivered == none && event.at > step && event.at.time < arrow.ended.time;
    return event.at.time == arrow.sent.time && step.time == arrow.sent.time && (event.is_send || follows);
  };
  const auto is_moved_back = [&](const LaneEvent& event) {
    return event.delivered != none && is_level[event.delivered];
  };
  return !arrow.is_late && arrow.from != arrow.to && std::ranges::all_of(during(events[arrow.from]), is_with_send) &&
         std::ranges::all_of(during(events[arrow.to]), is_moved_back) &&
         std::ranges::all_of(during(events.back()), is_with_send);
}

/// Whether the arrow is lost, and a delivered one of its broadcast would run on through its cross.
bool is_lost_under_longer(const ArrowMark& arrow, const Bundle& bundle, const std::vector<ArrowMark>& arrows) {
  return arrow.fate == Fate::lost && std::ranges::any_of(bundle, [&](Index index) {
           const auto [low, high] = std::minmax(arrows[index].from, arrows[index].to);
           return arrows[index].fate == Fate::delivered && low < arrow.to && arrow.to < high;
         });
}

}  // namespace

std::vector<Step> steps_of(const LanePanel& panel) {
  const std::vector<ArrowMark>& arrows = panel.arrows;
  const std::vector<std::vector<LaneEvent>> events = events_by_lane(panel);
  std::vector<Step> steps;
  steps.reserve(panel.points.size());
  for (Index point = 0; point < panel.points.size(); ++point) steps.push_back({panel.points[point].at, point});

  std::vector<Bundle> bundles = bundles_of(panel);
  sort_stably(bundles, {}, [&](const Bundle& bundle) { return arrows[bundle.back()].sent; });
  std::vector<bool> is_level(arrows.size());
  std::vector<Step> ends;
  for (Bundle& bundle : bundles) {
    Step shared{arrows[bundle.back()].sent};
    const bool is_broadcast = arrows[bundle.front()].from == arrows[bundle.back()].from;
    sort_stably(bundle, {}, [&](Index arrow) { return arrows[arrow].ended; });
    for (const Index index : bundle) {
      const ArrowMark& arrow = arrows[index];
      const bool can_end_here = can_be_level(arrow, shared.at, events, is_level);
      is_level[index] = can_end_here && !is_lost_under_longer(arrow, bundle, arrows);
      if (is_level[index])
        shared.ended.push_back(index);
      else
        ends.push_back({can_end_here ? shared.at : std::max(arrow.ended, shared.at), none, {}, {index}});
      if (is_level[index] || is_broadcast)
        shared.sent.push_back(index);
      else
        steps.push_back({arrow.sent, none, {index}});
    }
    if (!shared.sent.empty()) steps.push_back(std::move(shared));
  }
  steps.insert(steps.end(), ends.begin(), ends.end());
  sort_stably(steps, {}, &Step::at);
  return steps;
}

}  // namespace orrery::diagrams::lane_engine
