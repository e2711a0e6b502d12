// A scene has at most a few hundred items, so laying it out again for each group is cheap.
#include "tools/render/diagrams/sequence/fitting.hpp"

#include <algorithm>
#include <utility>

#include "tools/render/diagrams/sequence/lanes.hpp"
#include "tools/render/diagrams/sequence/scene_builder.hpp"

namespace orrery::diagrams::sequence {

Scene fitted_scene(const EventGraph& graph, const Subject& subject, const Area& area, std::size_t frames_wanted) {
  SceneBuilder builder(graph, subject, lanes_max(area));
  EventSet drawn = subject.events;
  std::size_t frames = lay_out(builder.build(drawn, drawn), area).frames.size();
  if (!subject.evidence.events.empty() && frames > 1) frames_wanted = std::max(frames_wanted, frames + 1);
  const auto try_to_add = [&](EventSet group, std::size_t frames_max) {
    group.insert(drawn.begin(), drawn.end());
    if (group.size() == drawn.size()) return true;
    const std::size_t needed = lay_out(builder.build(group, group), area).frames.size();
    if (needed > std::max(frames, frames_max)) return false;
    frames = needed;
    drawn = std::move(group);
    return true;
  };
  for (std::size_t i = 0; i < subject.explanations.size(); ++i)
    try_to_add(subject.explanations[i], i < subject.essential ? frames_wanted : 0);
  const EventSet foreground = drawn;
  // Background with holes in it would mislead, so it ends at the first group that does not fit.
  const Lanes lanes = lanes_for(graph, subject, drawn, lanes_max(area));
  for (const EventSet& group : subject.background) {
    const bool is_bystander = !subject.evidence.events.empty() && std::ranges::any_of(group, [&](Index event) {
      return !graph.is(event, Event::Kind::message) && !lanes.has_own(graph.events[event].node);
    });
    if (!is_bystander && !try_to_add(group, 0)) break;
  }
  return builder.build(drawn, foreground.empty() ? drawn : foreground);
}

}  // namespace orrery::diagrams::sequence
