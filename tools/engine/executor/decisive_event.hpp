// The search for the event that made a failure inevitable. It runs in this process, as run_here() does.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/search/futures.hpp"

namespace orrery::tools {

/// Reruns a failing run from many points in time; see sim/search/futures.hpp. Throws Nondeterminism.
[[nodiscard]] std::optional<sim::Decision> find_decisive_event(const sim::Plan& plan, std::uint64_t seed,
                                                               const sim::FutureLimits& limits);

}  // namespace orrery::tools
