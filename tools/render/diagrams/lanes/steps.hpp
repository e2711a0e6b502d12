// The order in which a sequence diagram shows its events.
#pragma once

#include <vector>

#include "tools/render/diagrams/lanes/content.hpp"

namespace orrery::diagrams::lane_engine {

/// What is drawn at one position along the time axis: a point, the start of a bundle of arrows, or the end of a slanted
/// arrow. A level arrow starts and ends in the same step.
struct Step {
  Instant at{};
  Index point = none;
  Bundle sent{};
  std::vector<Index> ended{};
};

/// The steps in order of time. On every lane, events at different times keep their order.
[[nodiscard]] std::vector<Step> steps_of(const LanePanel& panel);

}  // namespace orrery::diagrams::lane_engine
