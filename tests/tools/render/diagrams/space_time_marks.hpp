// The marks of a view with lanes, before any layout.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "tests/tools/render/diagrams/traces.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"

namespace orrery::diagrams::tests {

/// One panel for each scene.
[[nodiscard]] inline std::vector<LanePanel> lane_panels(TraceFile trace, const ViewOptions& options = {},
                                                        std::string_view view = "space-time") {
  const Recording recording = recording_of(std::move(trace));
  std::vector<LanePanel> panels;
  for (const Scene& scene : find_view(view)->scenes(ViewInput(recording, options)))
    panels.push_back(std::get<LanePanel>(scene.parts.front().panel));
  return panels;
}

[[nodiscard]] inline std::vector<std::string> lane_names(const LanePanel& panel) {
  std::vector<std::string> names;
  names.reserve(panel.lanes.size());
  for (const Lane& lane : panel.lanes) names.push_back(lane.name.text);
  return names;
}

/// How many of these points, arrows or spans have a text that starts like this.
[[nodiscard]] std::ptrdiff_t marks_starting(const auto& marks, std::string_view start) {
  return std::ranges::count_if(marks, [&](const auto& each) { return each.mark.text.starts_with(start); });
}

[[nodiscard]] inline std::ptrdiff_t lost_arrows(const LanePanel& panel) {
  return std::ranges::count(panel.arrows, Fate::lost, &ArrowMark::fate);
}

}  // namespace orrery::diagrams::tests
