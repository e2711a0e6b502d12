// Finds the points at which a run first satisfies each reachability property. They are good starting points for model
// checking, because fuzzing tries few interleavings of a rare state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/scenario/load.hpp"
#include "sim/trace/json_value.hpp"
#include "sim/world/world.hpp"

namespace orrery::tools {

using trace::Json;

struct RareMoment {
  std::string claim;
  sim::World world;       ///< as a timed step would find it: after the first event at that time
  std::size_t steps = 0;  ///< how many of the plan's steps are done
};

struct RareMoments {
  std::vector<RareMoment> moments;  ///< in time order, and before any failure of the run
  /// Steps that keep a copy of the first message of each type to each node in flight forever, on unordered links. These
  /// are the stalest possible duplicates.
  std::vector<Json> copies;
  std::uint64_t events = 0;
  bool fails = false;
};

/// Examines the run of the plan's seed up to `until`. Throws NoSuchMoment if its worlds can't be copied.
[[nodiscard]] RareMoments rare_moments_of(const sim::Plan& plan, Duration until);

}  // namespace orrery::tools
