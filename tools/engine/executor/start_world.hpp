// Starts a world for a caller that drives it event by event: the model checker, the shrinker, `orrery show`. It has no
// source file, so that the web page's core can use it without the rest of the executor.
#pragma once

#include <cstdint>

#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"

namespace orrery::tools {

/// Boots the nodes in this process. Throws OptionError and EnsureFailure.
[[nodiscard]] inline sim::World start_world(const sim::Plan& plan, std::uint64_t seed,
                                            sim::Observer* observer = nullptr) {
  return sim::make_world(plan, seed, nullptr, observer);
}

}  // namespace orrery::tools
