// Searches by random walks: on their own, or after a complete search, to sample what that could not enumerate.
#pragma once

#include <cstdint>

#include "tools/engine/explore/exploration.hpp"
#include "tools/engine/explore/search_timer.hpp"

namespace orrery::tools {

/// Walks until one fails, a limit is reached, or this many states have been visited. `known` is what an earlier search
/// has met. Throws Unlike.
[[nodiscard]] Exploration walks_from(const SearchStart& start, const SearchLimits& limits, SearchTimer& timer,
                                     std::uint64_t states, const explore::Sampled& known = {});

}  // namespace orrery::tools
