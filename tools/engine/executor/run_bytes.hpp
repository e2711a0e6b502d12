// Serializes a run's result, to send it from the child process to its parent.
#pragma once

#include <string>
#include <string_view>

#include "sim/run/run.hpp"
#include "sim/search/strategy.hpp"

namespace orrery::tools {

/// Serializes the result and, for pct, the strategy's probability bound.
[[nodiscard]] std::string bytes_of(sim::Attempted made);
/// REQUIRES: `bytes` comes from bytes_of(), of this very program.
[[nodiscard]] sim::Attempted made_from(std::string_view bytes);

}  // namespace orrery::tools
